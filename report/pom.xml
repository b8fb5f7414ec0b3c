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

  <artifactId>report</artifactId>
  <name>report</name>
  <description>Turns the files of a run into HTML pages, and serves them.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
    <test.support.excluded>none</test.support.excluded>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>fault-injector</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>harness</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- Serves the pages of minos serve. -->
    <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId></dependency>
    <!-- Draws the charts of the report; its one script is copied into the page. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
