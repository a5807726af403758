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

  <artifactId>anachron-scenarios</artifactId>
  <name>Anachron: scenarios</name>
  <description>The library for tests, the scenario catalogue, its loader and the command line.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.anachron</groupId>
      <artifactId>anachron-sim-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anachron</groupId>
      <artifactId>anachron-reports</artifactId>
    </dependency>
    <!-- Found by its service, and loaded only for programs in WebAssembly. -->
    <dependency>
      <groupId>dev.anachron</groupId>
      <artifactId>anachron-wasm</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <!-- Only the runnable jar has the command line. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <!-- Named here, so that users of this library also get our version instead of Jackson's. -->
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
    </dependency>
    <!-- Only the command line renders the manual. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jsoup</groupId>
      <artifactId>jsoup</artifactId>
      <version>${jsoup.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only for its copy of axe-core. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <version>${axe.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/launcher/lib</directory>
        <targetPath>dev/anachron/cli</targetPath>
        <includes>
          <include>java-options.txt</include>
        </includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>dev/anachron/run/version.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>dev/anachron/run/version.properties</include>
        </includes>
      </resource>
      <resource>
        <directory>catalogue</directory>
        <targetPath>catalogue</targetPath>
      </resource>
      <!-- For the index of a site. -->
      <resource>
        <directory>../docs/reference</directory>
        <targetPath>dev/anachron/teach/course</targetPath>
        <includes>
          <include>textbooks.md</include>
        </includes>
      </resource>
      <!-- The manual, and the examples outside docs to which it links. -->
      <resource>
        <directory>..</directory>
        <targetPath>dev/anachron/manual</targetPath>
        <includes>
          <include>README.md</include>
          <include>CHANGELOG.md</include>
          <include>LICENSE</include>
          <include>docs/**</include>
          <include>scenarios/adapters/microraft/scenarios/upgrade.yaml</include>
          <include>scenarios/adapters/microraft/src/main/java/dev/anachron/adapter/microraft/MicroRaftNode.java</include>
          <include>scenarios/src/main/resources/dev/anachron/run/course/syllabus.yaml</include>
          <include>scenarios/src/test/java/dev/anachron/compat/Pair.java</include>
          <include>sim-core/bench/large-cluster.yaml</include>
        </includes>
        <!-- Sites are published to students, so they lack the solutions. -->
        <excludes>
          <exclude>docs/labs/*/answers.yaml</exclude>
          <exclude>docs/labs/*/step-1/**</exclude>
          <exclude>docs/labs/*/step-2/**</exclude>
          <exclude>docs/labs/*/step-3/**</exclude>
          <exclude>docs/labs/*/step-4/**</exclude>
          <!-- Left behind by running the examples. -->
          <exclude>docs/*/**/out/**</exclude>
          <exclude>docs/*/**/target/**</exclude>
          <exclude>**/__pycache__/**</exclude>
        </excludes>
      </resource>
    </resources>

    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.anachron.scenarios</Automatic-Module-Name>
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
      <!-- Everything in one runnable file, beside the plain jar: target/anachron.jar. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/anachron.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>module-info.class</exclude>
                    <!-- One set of classes for every JDK: no multi-release variants. -->
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.anachron.cli.Jar</mainClass>
                  <manifestEntries>
                    <Implementation-Title>Anachron</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <!-- docs/licences.md says which text covers what. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>THIRD-PARTY.txt</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences.md</resource>
                  <file>${project.basedir}/../docs/licences.md</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/LGPL-2.1.txt</resource>
                  <file>${project.basedir}/../docs/licences/LGPL-2.1.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/D3.txt</resource>
                  <file>${project.basedir}/../docs/licences/D3.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/ASM.txt</resource>
                  <file>${project.basedir}/../docs/licences/ASM.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/commonmark.txt</resource>
                  <file>${project.basedir}/../docs/licences/commonmark.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/PngEncoder.txt</resource>
                  <file>${project.basedir}/../docs/licences/PngEncoder.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licences/HdrHistogram.txt</resource>
                  <file>${project.basedir}/../docs/licences/HdrHistogram.txt</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- The commit, for results. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <executable>${java.home}/bin/java</executable>
        </configuration>
        <executions>
          <execution>
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>src/build/Commit.java</argument>
                <argument>${project.build.outputDirectory}/dev/anachron/run/commit.txt</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Tests named *IT need the runnable jar, so they have a tag. Such tests run after it is packed. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>tagged</id>
            <configuration>
              <systemPropertyVariables>
                <anachron.jar>${project.build.directory}/anachron.jar</anachron.jar>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- picocli's processor reports wrong annotations. -->
    <profile>
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <annotationProcessorPaths combine.children="append">
                    <path>
                      <groupId>info.picocli</groupId>
                      <artifactId>picocli-codegen</artifactId>
                      <version>${picocli.version}</version>
                    </path>
                  </annotationProcessorPaths>
                  <compilerArgs combine.children="append">
                    <!-- No configuration files for native images: we do not build any. -->
                    <arg>-Adisable.proxy.config</arg>
                    <arg>-Adisable.reflect.config</arg>
                    <arg>-Adisable.resource.config</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- `mvn -Pimage,launcher package`: target/launcher/image/anachron, with its own Java. -->
    <profile>
      <id>image</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <arguments>
                    <argument>src/build/Image.java</argument>
                    <argument>${project.build.directory}/anachron.jar</argument>
                    <argument>${project.build.directory}/image</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The driver with which tests open the report's page in the Chromium that is installed. -->
    <profile>
      <id>browser</id>
      <dependencies>
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>driver-bundle</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
