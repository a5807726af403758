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

  <artifactId>anachron-microraft</artifactId>
  <name>Anachron: MicroRaft as nodes</name>
  <description>An adapter that runs the released jars of MicroRaft under a seed.</description>

  <dependencies>
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
      <version>${microraft.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>release</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.microraft</groupId><artifactId>microraft</artifactId><version>${microraft.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/microraft-${microraft.version}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>earlier-release</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.microraft</groupId><artifactId>microraft</artifactId><version>${microraft-earlier.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/microraft-${microraft-earlier.version}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-release</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <classpathDependencyExcludes>
                <exclude>io.microraft:microraft</exclude>
              </classpathDependencyExcludes>
              <additionalClasspathElements>
                <element>${project.build.directory}/microraft-${microraft-earlier.version}/microraft-${microraft-earlier.version}.jar</element>
              </additionalClasspathElements>
              <systemPropertyVariables>
                <earlier-release>true</earlier-release>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
