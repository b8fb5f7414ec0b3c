<!-- Downloads the server and the Java driver for cassandra.yaml into ~/.cache/minos/cassandra/libs: mvn -f systems/cassandra.pom.xml -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.minos</groupId>
  <artifactId>cassandra-libraries</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <cassandra.version>5.0.9</cassandra.version>
    <cassandra.libs>${user.home}/.cache/minos/cassandra/libs</cassandra.libs>
  </properties>

  <!-- The versions and exclusions with which Cassandra is released. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.cassandra</groupId><artifactId>cassandra-parent</artifactId><version>${cassandra.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.apache.cassandra</groupId><artifactId>cassandra-all</artifactId><version>${cassandra.version}</version></dependency>
    <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId><version>4.19.0</version></dependency>
  </dependencies>

  <build>
    <defaultGoal>dependency:copy-dependencies</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.10.0</version>
        <configuration><outputDirectory>${cassandra.libs}</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>
</project>
