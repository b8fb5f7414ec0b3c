<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.minos</groupId>
    <artifactId>minos</artifactId>
    <version>0.10.0-SNAPSHOT</version>
  </parent>

  <artifactId>junit</artifactId>
  <name>junit</name>
  <description>Scenarios as JUnit 5 tests, and operations of one's own that must be linearizable.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency>
      <groupId>dev.minos</groupId><artifactId>scenarios</artifactId>
      <exclusions>
        <!-- It would redirect the Commons Logging of the user's project. -->
        <exclusion><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- It brings the text formats. Older BOMs know only this artifact, and would otherwise mix two versions of Prometheus. -->
    <dependency>
      <groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId>
      <version>${prometheus.version}</version><scope>runtime</scope>
    </dependency>
    <!-- What extensions are made of; whoever uses them has it anyway. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <!-- Runs tests that are to fail, and looks at how they fail. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
