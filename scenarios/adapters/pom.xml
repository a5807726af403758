<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.anachron</groupId>
    <artifactId>anachron</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>anachron-adapters</artifactId>
  <packaging>pom</packaging>
  <name>Anachron: adapters</name>
  <description>Other people's libraries as nodes. Each module builds its adapter, and a folder of jars for each release.</description>

  <modules>
    <module>microraft</module>
    <module>kraft</module>
    <module>hazelcast</module>
    <module>jgroups-raft</module>
    <!-- Last, since it runs what the others have packed. -->
    <module>tests</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>dev.anachron</groupId>
      <artifactId>anachron-scenarios</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <!-- The tests need the jars, so they run after those are packed. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.java} ${test.compiler}</argLine>
          <forkCount>1</forkCount>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
