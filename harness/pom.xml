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

  <artifactId>harness</artifactId>
  <name>harness</name>
  <description>The contracts for systems and workloads; fault schedules, the runner and verdicts.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
    <!-- These tests often wait, and most modules wait for them. -->
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>fault-injector</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
  </dependencies>
</project>
