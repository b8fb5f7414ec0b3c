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

  <artifactId>search</artifactId>
  <name>search</name>
  <description>Searches a store for bugs with generated episodes of faults.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
    <!-- It has no API. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>fault-injector</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>harness</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>report</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
