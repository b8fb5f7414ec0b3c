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

  <artifactId>scenarios</artifactId>
  <name>scenarios</name>
  <description>The minos command, the built-in scenarios and the adapter for Minos' own nodes.</description>

  <properties>
    <test.support.harness.excluded>none</test.support.harness.excluded>
    <!-- No other module runs beside this one. -->
    <test.forks>2</test.forks>
    <it.forks>3</it.forks>
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss.SSS'Z'</maven.build.timestamp.format>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>fault-injector</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>kv-client</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>kv-node</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>harness</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>report</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>search</artifactId></dependency>
    <dependency><groupId>dev.minos</groupId><artifactId>drivers</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>builtin</directory>
        <includes><include>*.yaml</include></includes>
        <targetPath>dev/minos/scenarios</targetPath>
      </resource>
      <!-- A module's list of resources replaces the parent's. -->
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- An earlier build may have left this file in target/classes, and it would configure a user's project. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><excludes><exclude>logback.xml</exclude></excludes></configuration>
      </plugin>
      <!-- Not beside the main jar: launchers put target/scenarios-*.jar on the class path. -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/attached</outputDirectory></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration><jarOutputDirectory>${project.build.directory}/attached</jarOutputDirectory></configuration>
      </plugin>
      <!-- A jar of an earlier build that is not a dependency any more must not stay on the class path. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id><phase>prepare-package</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/lib</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/lib: everything the launcher puts on the class path, as jars, because class-data sharing takes only jars. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
              <overWriteReleases>false</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Long tests start several processes each. -->
    <profile>
      <id>long</id>
      <activation><property><name>minos.long</name><value>true</value></property></activation>
      <properties><it.forks>2</it.forks></properties>
    </profile>
    <profile>
      <id>launcher</id>
      <activation><os><family>unix</family></os></activation>
      <build>
        <plugins>
          <!-- After target/lib is complete. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>mark-built</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <executable>sh</executable>
                  <workingDirectory>${project.build.directory}</workingDirectory>
                  <arguments>
                    <argument>${project.basedir}/mark-built</argument>
                    <argument>${maven.build.timestamp}</argument>
                    <classpath/>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
