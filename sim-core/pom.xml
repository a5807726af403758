<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.anachron</groupId>
    <artifactId>anachron</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>anachron-sim-core</artifactId>
  <name>Anachron: sim-core</name>
  <description>The simulation itself: needs the JDK and nothing else.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- The guard below, asked by its own test. -->
    <dependency>
      <groupId>de.thetaphi</groupId>
      <artifactId>forbiddenapis</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.anachron.core</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
      </plugin>
      <!-- No source of nondeterminism: the list says what is forbidden and what to use instead. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <executions>
          <execution>
            <id>determinism</id>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <!-- Everything else that takes the default locale, charset or time zone. -->
              <bundledSignatures>
                <bundledSignature>jdk-unsafe</bundledSignature>
              </bundledSignatures>
              <signaturesFiles>
                <signaturesFile>${project.basedir}/src/build/forbidden.txt</signaturesFile>
              </signaturesFiles>
              <suppressAnnotations>
                <suppressAnnotation>dev.anachron.base.LookupOnly</suppressAnnotation>
              </suppressAnnotations>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      `mvn -Pmutation -pl sim-core process-test-classes`: do the tests notice when a checker is
      wrong? See docs/testing.md. One package: -Danachron.mutate=dev.anachron.check.lock.*
    -->
    <profile>
      <id>mutation</id>
      <properties>
        <anachron.mutate>dev.anachron.check.*</anachron.mutate>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <!-- Runs what the JUnit platform finds, jqwik's properties among them. -->
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>mutate</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>${anachron.mutate}</targetClasses>
              <targetTests>
                <param>dev.anachron.check.*</param>
              </targetTests>
              <!--
                A mutant that survives has to pass every test that comes by: so the tests of all small
                histories try smaller ones, and the longest are left out. That can only lower the score.
              -->
              <excludedGroups>
                <param>not-for-mutants</param>
              </excludedGroups>
              <excludedTestClasses>
                <param>dev.anachron.check.SmallHistoriesAreAllTest</param>
              </excludedTestClasses>
              <jvmArgs>
                <jvmArg>-Danachron.small=3</jvmArg>
                <jvmArg>-Danachron.operations=4</jvmArg>
                <jvmArg>-Danachron.all=2</jvmArg>
                <jvmArg>-Danachron.tries=500</jvmArg>
              </jvmArgs>
              <!-- Otherwise it would omit the tags that `verify` omits. -->
              <parseSurefireConfig>false</parseSurefireConfig>
              <threads>2</threads>
              <timestampedReports>false</timestampedReports>
              <outputFormats>
                <param>HTML</param>
                <param>XML</param>
              </outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- What ./anachron builds with: no checks. -->
    <profile>
      <id>launcher</id>
      <build>
        <plugins>
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <executions>
              <execution>
                <id>determinism</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
