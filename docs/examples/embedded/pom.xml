<?xml version="1.0" encoding="UTF-8"?>
<!-- Only names the library under test, for `mvn dependency:copy-dependencies`. It is not part of Minos' build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>embedded</artifactId>
  <version>1</version>
  <properties>
    <rheakv.version>1.3.15.bugfix</rheakv.version>
    <outputDirectory>${project.build.directory}/libs</outputDirectory>
  </properties>
  <dependencies>
    <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-rheakv-core</artifactId><version>${rheakv.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
