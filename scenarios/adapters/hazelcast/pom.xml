<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.anachron</groupId>
    <artifactId>anachron</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>anachron-hazelcast</artifactId>
  <name>Anachron: Hazelcast's Raft as nodes</name>
  <description>An adapter that runs the Raft of Hazelcast's CP subsystem under a seed.</description>

  <properties>
    <!-- From 5.5.0 on, the jar on Maven Central lacks this Raft. -->
    <hazelcast.version>5.4.0</hazelcast.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.anachron</groupId>
      <artifactId>anachron-scenarios</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <version>${hazelcast.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>anachron-hazelcast</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>releases</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.hazelcast</groupId>
                  <artifactId>hazelcast</artifactId>
                  <version>${hazelcast.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/hazelcast-${hazelcast.version}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- The tests show faults of the release, so they run with the integration tests. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>releases</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*IT.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
