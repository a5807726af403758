<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.anachron</groupId>
    <artifactId>anachron-adapters</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>anachron-jgroups-raft</artifactId>
  <name>Anachron: JGroups-raft as nodes</name>
  <description>An adapter that runs the released jars of JGroups-raft under a seed.</description>

  <dependencies>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
      <version>${jgroups-raft.version}</version>
      <scope>provided</scope>
      <!-- Its POM names another repository, which Maven would ask for these. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups</artifactId>
      <version>${jgroups.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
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
                  <groupId>org.jgroups</groupId>
                  <artifactId>jgroups-raft</artifactId>
                  <version>${jgroups-raft.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.jgroups</groupId>
                  <artifactId>jgroups</artifactId>
                  <version>${jgroups.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/jgroups-raft-1.1.4</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
