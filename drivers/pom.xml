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

  <artifactId>drivers</artifactId>
  <name>drivers</name>
  <description>Runs and speaks to stores that a system file describes.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
    <!-- These tests mostly wait, and scenarios waits for them. -->
    <test.forks>2</test.forks>
    <!-- The verifier must find every class that a client needs, although some of their dependencies are excluded. -->
    <test.verifier/>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>harness</artifactId></dependency>
    <!-- Only for reading PEM files. -->
    <dependency><groupId>dev.minos</groupId><artifactId>kv-node</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/../systems</directory>
        <includes><include>*.yaml</include><include>system.schema.json</include></includes>
        <targetPath>dev/minos/systems</targetPath>
      </resource>
      <!-- A module's list of resources replaces the parent's. -->
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>
</project>
