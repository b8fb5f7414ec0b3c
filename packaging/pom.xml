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

  <artifactId>packaging</artifactId>
  <description>Builds target/minos-VERSION.tar.gz. Its own classes are a build tool: they have no jar and are not published.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <commonmark.version>0.33.0</commonmark.version>
  </properties>

  <dependencies>
    <dependency><groupId>dev.minos</groupId><artifactId>scenarios</artifactId></dependency>
    <!-- Copies zip entries without compressing them again, and writes tar. -->
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version>
      <!-- A newer one comes with scenarios. -->
      <exclusions><exclusion><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The tests of the manual parse Markdown, and name headings as GitHub does. -->
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id><phase>package</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <!-- A JVM of its own: times in zip entries depend on the time zone, and picocli's order of options on the locale. -->
                <argument>-Duser.timezone=UTC</argument>
                <argument>-Duser.language=en</argument>
                <argument>-Duser.country=US</argument>
                <argument>-XX:+IgnoreUnrecognizedVMOptions</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.minos.packaging.internal.Distribution</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}</argument>
                <argument>${project.version}</argument>
                <argument>${project.build.outputTimestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
