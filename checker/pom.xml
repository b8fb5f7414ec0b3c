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

  <artifactId>checker</artifactId>
  <name>checker</name>
  <description>Operations, histories and file formats; models, engines, verdicts and counterexamples. Usable alone as a library.</description>

  <dependencies>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><scope>test</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <!-- The benchmarks; README.md says how to run them. -->
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- Generates the JMH harness of the benchmarks, which the default build only compiles. -->
    <profile>
      <id>jmh</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Mutation testing of the classes that decide, by hand; README.md says how. -->
    <profile>
      <id>pitest</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>${pitest-junit5.version}</version></dependency>
            </dependencies>
            <configuration>
              <threads>1</threads>
              <!-- Plain loops of -Dminos.rounds histories; jqwik's properties would take hours. -->
              <targetTests><param>dev.minos.checker.*Test</param></targetTests>
              <!-- Too slow for every mutant, or run in a JVM that has none. A * also matches sub-packages. -->
              <excludedTestClasses>
                <param>dev.minos.checker.internal.search.ExhaustiveTest</param>
                <param>dev.minos.checker.measure.EverySmallHistoryTest</param>
                <param>dev.minos.checker.SearchMemoryTest</param>
              </excludedTestClasses>
              <timeoutConstant>20000</timeoutConstant>
              <timestampedReports>false</timestampedReports>
              <outputFormats><format>HTML</format><format>CSV</format></outputFormats>
              <jvmArgs><jvmArg>-Dminos.rounds=600</jvmArg></jvmArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
