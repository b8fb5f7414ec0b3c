<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.minos</groupId>
  <artifactId>minos</artifactId>
  <version>0.10.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Minos</name>
  <description>A testbed and a judge for replicated key-value stores.</description>
  <inceptionYear>2026</inceptionYear>
  <!-- Maven Central also requires <url> and <scm>. Add them here when the project has a public address. -->
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer><name>The Minos project</name></developer>
  </developers>

  <modules>
    <module>checker</module>
    <module>fault-injector</module>
    <module>kv-client</module>
    <module>kv-node</module>
    <module>harness</module>
    <module>report</module>
    <module>search</module>
    <module>drivers</module>
    <module>scenarios</module>
    <module>junit</module>
    <module>packaging</module>
    <module>planted-bugs</module>
    <module>docs/examples/junit</module>
    <module>docs/examples/workload</module>
  </modules>

  <!-- Every version of a library or tool is pinned here and nowhere else. -->
  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <!-- The jar's name on the module path. A module with a hyphen in its name sets its own. -->
    <module.name>dev.minos.${project.artifactId}</module.name>

    <ratis.version>3.3.0</ratis.version>
    <undertow.version>2.4.4.Final</undertow.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <jackson.version>2.23.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <httpcore.version>5.5.1</httpcore.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jna.version>5.19.1</jna.version>
    <sshd.version>2.20.1</sshd.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jedis.version>7.5.3</jedis.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>3.5.11</mariadb.version>
    <zookeeper.version>3.9.7</zookeeper.version>
    <fastcsv.version>4.4.0</fastcsv.version>
    <commons-text.version>1.15.0</commons-text.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <jspecify.version>1.0.1</jspecify.version>
    <uplot.version>1.6.30</uplot.version>
    <byte-buddy.version>1.18.17</byte-buddy.version>

    <!-- Failsafe does not read skipTests itself. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- Test JVMs of a module. Each loads and compiles the same classes, and .mvn/maven.config already runs three modules. -->
    <test.forks>1</test.forks>
    <it.forks>1</it.forks>
    <!-- A test JVM ends before the optimizing compiler pays. .ci/nightly clears this for its long properties. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- Bytecode verification is a tenth of a test JVM's start. Nodes and commands that tests start keep it, as do long runs. -->
    <test.verifier>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.verifier>
    <!-- No full collections and short young ones: on a busy machine, a pause of a second deposes an embedded leader. -->
    <test.memory>-XX:+UseSerialGC -Xms1g -Xmx2g -Xmn96m -XX:MetaspaceSize=256m</test.memory>
    <!-- Newer JVMs would warn without these options, and older ones ignore them. -->
    <test.access>-XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-final-field-mutation=ALL-UNNAMED</test.access>
    <!-- The tag of @TakesLong, for Surefire and Failsafe. The profile "long" clears it. -->
    <excludedGroups>long</excludedGroups>
    <!-- Compiled into the tests of every module: Await, @TakesLong, and the seeds and trials of jqwik properties. -->
    <test.support>${maven.multiModuleProjectDirectory}/test-support</test.support>
    <!-- Browser needs Selenium. A module that has it sets this to "none". -->
    <test.support.excluded>**/testing/Browser.java</test.support.excluded>
    <!-- The same for the stores and builders for tests of the harness. -->
    <test.support.harness.excluded>**/testing/harness/*.java</test.support.harness.excluded>
    <junit.version>5.14.5</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <swagger-parser.version>2.1.49</swagger-parser.version>
    <jmh.version>1.37</jmh.version>
    <pitest.version>1.30.0</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
    <selenium.version>4.55.0</selenium.version>

    <knossos.version>0.3.15</knossos.version>
    <clojure.version>1.12.0</clojure.version>
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.minos</groupId><artifactId>checker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>fault-injector</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>kv-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>kv-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>harness</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>report</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>search</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>drivers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.minos</groupId><artifactId>scenarios</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <!-- The version that Ratis brings has a Netty with known vulnerabilities. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId><version>${undertow.version}</version></dependency>
      <!-- Undertow's own dependencies disagree on this one: the newest of the versions they ask for. -->
      <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>3.6.3.Final</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <!-- The clients of stores come without annotations for static analysis, and without native libraries for TLS. -->
      <dependency>
        <groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version>
        <exclusions>
          <exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version></dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId><version>${commons-text.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-sftp</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${byte-buddy.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency>
        <groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><version>${swagger-parser.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has. -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>src/main/filtered</directory><filtering>true</filtering></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <testResources>
      <testResource><directory>src/test/resources</directory></testResource>
      <testResource><directory>${test.support}/resources</directory></testResource>
    </testResources>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.10.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.15.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <!-- With invokedynamic, each new shape of concatenation generates classes in every process that reaches it. -->
            <compilerArgs><arg>-XDstringConcat=inline</arg></compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compileSourceRoots>
                  <root>${project.build.testSourceDirectory}</root>
                  <root>${test.support}/java</root>
                </compileSourceRoots>
                <testExcludes>
                  <testExclude>${test.support.excluded}</testExclude>
                  <testExclude>${test.support.harness.excluded}</testExclude>
                </testExcludes>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration>
            <skipIfEmpty>true</skipIfEmpty>
            <archive>
              <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
              <manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <!-- The sources and Javadoc jars are built in the install phase, so that `mvn verify` does not wait for them. -->
        <plugin>
          <artifactId>maven-source-plugin</artifactId><version>3.4.0</version>
          <executions><execution><id>sources</id><phase>install</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <sourceFileExcludes>
              <exclude>**/internal/**</exclude>
              <exclude>dev/minos/drivers/**</exclude>
              <exclude>dev/minos/testbed/**</exclude>
              <exclude>dev/minos/cli/*/**/*.java</exclude>
            </sourceFileExcludes>
            <!-- Excluded types come from class files. JDK 17's javadoc crashes on an excluded source type nested in a record. -->
            <disableSourcepathUsage>true</disableSourcepathUsage>
            <!-- Otherwise a jar's Automatic-Module-Name puts it on the module path. -->
            <legacyMode>true</legacyMode>
            <additionalDependencies>
              <additionalDependency><groupId>${project.groupId}</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version></additionalDependency>
            </additionalDependencies>
            <bottom>Licensed under the Apache License, Version 2.0.</bottom>
            <doclint>none</doclint>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <detectOfflineLinks>false</detectOfflineLinks>
            <additionalJOptions><option>-J-XX:+IgnoreUnrecognizedVMOptions</option><option>-J-XX:+UseSerialGC</option><option>-J-XX:TieredStopAtLevel=1</option></additionalJOptions>
          </configuration>
          <executions><execution><id>javadoc</id><phase>install</phase><goals><goal>jar</goal></goals></execution></executions>
        </plugin>
        <!-- The default execution would come first in its phase, before those two jars exist. -->
        <plugin>
          <artifactId>maven-install-plugin</artifactId><version>3.1.4</version>
          <executions>
            <execution><id>default-install</id><phase>none</phase></execution>
            <execution><id>install</id><phase>install</phase><goals><goal>install</goal></goals></execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <includes><include>**/*Test.java</include><include>**/*Properties.java</include></includes>
            <trimStackTrace>true</trimStackTrace>
            <forkCount>${test.forks}</forkCount>
            <runOrder>alphabetical</runOrder>
            <argLine>${test.access} ${test.memory} ${test.jit} ${test.verifier}</argLine>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <forkCount>${it.forks}</forkCount>
            <runOrder>alphabetical</runOrder>
            <argLine>${test.access} ${test.memory} ${test.jit} ${test.verifier}</argLine>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
          <configuration>
            <java>
              <includes><include>src/*/java/**/*.java</include><include>test-support/java/**/*.java</include><include>compat/programs/manual/**/*.java</include></includes>
              <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId><version>3.7.0</version>
          <executions>
            <execution>
              <goals><goal>enforce</goal></goals>
              <configuration>
                <rules>
                  <requireJavaVersion><version>[17,)</version></requireJavaVersion>
                  <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
                  <requirePluginVersions/>
                  <dependencyConvergence/>
                  <requireUpperBoundDeps/>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><artifactId>maven-enforcer-plugin</artifactId></plugin>
      <!-- Launchers and CI find jars and the archive by a pattern, so those of other versions must go. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>other-versions</id><phase>prepare-package</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes><include>*.jar</include><include>*.tar.gz</include></includes>
                  <excludes><exclude>*-${project.version}.*</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
      <!-- In this order. -->
      <plugin><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin><artifactId>maven-javadoc-plugin</artifactId></plugin>
      <plugin><artifactId>maven-install-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <activation><property><name>minos.long</name><value>true</value></property></activation>
      <properties><excludedGroups/><test.verifier/></properties>
    </profile>
    <!-- For .ci/test. It compiles only the changed files, and so misses the users of a changed constant or signature. Its own
         directory keeps such classes out of every other build. -->
    <profile>
      <id>quick</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
      </properties>
      <build><directory>${project.basedir}/target/quick</directory></build>
    </profile>
    <!-- `mvn -N -Pknossos` copies Knossos to where ./minos finds it. Without -N, the modules would inherit these dependencies. -->
    <profile>
      <id>knossos</id>
      <properties><knossos.repository>https://repo.clojars.org/</knossos.repository></properties>
      <repositories><repository><id>clojars</id><url>${knossos.repository}</url></repository></repositories>
      <dependencies>
        <dependency><groupId>knossos</groupId><artifactId>knossos</artifactId><version>${knossos.version}</version></dependency>
        <dependency><groupId>org.clojure</groupId><artifactId>clojure</artifactId><version>${clojure.version}</version></dependency>
      </dependencies>
      <build>
        <defaultGoal>org.apache.maven.plugins:maven-dependency-plugin:copy-dependencies</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <inherited>false</inherited>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/knossos</outputDirectory>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- etcd's Java client, for evidence/clients/run. -->
    <profile>
      <id>jetcd</id>
      <dependencies>
        <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.5</version></dependency>
      </dependencies>
    </profile>
    <!-- The launcher of JUnit, for compat/programs/run. -->
    <profile>
      <id>console</id>
      <dependencies>
        <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId></dependency>
      </dependencies>
    </profile>
    <!-- Error Prone and NullAway; .ci/lint runs them. They make compiling five times slower, so they have a profile, and a
         directory of their own in which no unchecked class counts as up to date. -->
    <profile>
      <id>lint</id>
      <!-- A regular expression for the files to check. -->
      <properties><lint.files>.*</lint.files></properties>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <failOnWarning>true</failOnWarning>
                <compilerArgs>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <!-- Switched off, and why:
                       ArrayRecordComponent, EnumOrdinal: columns of histories are arrays and small numbers; nobody compares them
                       FutureReturnValueIgnored: a timer's chores, and futures whose end has its own handler, go on by themselves
                       AddressSelection: only loopback addresses are written out
                       StringSplitter: what is split is never empty at its end, or that is wanted
                       MissingSummary, InvalidParam: what a parameter is may be all that there is to say
                       RedundantControlFlow: 'continue' in an empty catch says what happens next
                       UnnecessaryLambda, OperatorPrecedence, StringConcatToTextBlock, StatementSwitchToExpressionSwitch,
                       CanonicalDuration, InlineMeSuggester: a matter of taste -->
                  <arg>-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true -Xep:NullAway:ERROR -XepExcludedPaths:.*/generated-.*-sources/.*|(?!${lint.files}$).* -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:AddressSelection:OFF -Xep:StringSplitter:OFF -Xep:MissingSummary:OFF -Xep:InvalidParam:OFF -Xep:RedundantControlFlow:OFF -Xep:UnnecessaryLambda:OFF -Xep:OperatorPrecedence:OFF -Xep:StringConcatToTextBlock:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:CanonicalDuration:OFF -Xep:InlineMeSuggester:OFF</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <!-- Main code must not use the deprecated members of libraries. -->
                <execution><id>default-compile</id><configuration><showDeprecation>true</showDeprecation></configuration></execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
