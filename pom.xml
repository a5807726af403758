<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.anachron</groupId>
  <artifactId>anachron</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Anachron</name>
  <description>A deterministic discrete-event simulator for consistency experiments.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>sim-core</module>
    <module>reports</module>
    <module>scenarios/wasm</module>
    <module>scenarios</module>
  </modules>

  <!-- Every version in the house is written in this file, once. -->
  <properties>
    <!-- The version of all modules; .ci/release gives another one. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <flatten.phase>package</flatten.phase>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time for all archive entries: two clean builds give the same bytes. -->
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <build.folder>target</build.folder>
    <!-- When the jars with sources and Javadoc are made. -->
    <sources.phase>package</sources.phase>
    <javadoc.phase>install</javadoc.phase>
    <!-- Only the modules that set this to false go to a repository. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- When the format and the types of scripts are checked. -->
    <lint.phase>none</lint.phase>
    <!-- With Java's defaults its optimising compiler takes half of the tests' processor time; less inlining halves that. -->
    <test.java>-XX:+UseSerialGC -Xmn400m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -Djava.awt.headless=true</test.java>
    <!-- Short tests end before that compiler pays at all. -->
    <test.compiler>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m</test.compiler>
    <!-- `mvn test` runs the quick tags, and `verify` then those that are not omitted. CONTRIBUTING.md has the tags. -->
    <tags.quick>none() | brief</tags.quick>
    <!-- Whether the long tests among the quick ones take their smallest sample. -->
    <tests.brief>true</tests.brief>
    <tags.omitted>package,long</tags.omitted>

    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- From 3.3 on it uses VarHandle, which the compiler for web browsers lacks. -->
    <jackson.version>3.2.4</jackson.version>
    <!-- Jackson brings 3.0.1, which fails if an emoji lies across the end of its buffer. -->
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <jfreechart.version>1.5.6</jfreechart.version>
    <pngencoder.version>0.15.0</pngencoder.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jte.version>3.2.5</jte.version>
    <endive.version>1.3.1</endive.version>
    <commonmark.version>0.33.0</commonmark.version>
    <asm.version>9.11.1</asm.version>

    <junit.version>6.1.3</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.7</assertj.version>
    <jsoup.version>1.24.1</jsoup.version>
    <archunit.version>1.5.1</archunit.version>
    <playwright.version>1.66.1</playwright.version>
    <axe.version>4.11.3</axe.version>

    <!-- Benchmarks only, in the profile `bench`; the last SSJ that Maven Central has. -->
    <jmh.version>1.37</jmh.version>
    <ssj.version>3.3.2</ssj.version>

    <!-- Sweeps on a cluster only, in the profile `spark`. -->
    <spark.version>4.3.0</spark.version>
    <scala.version>2.13</scala.version>

    <!-- The clients of real servers, in the profile `real`. -->
    <jetcd.version>0.8.7</jetcd.version>
    <jedis.version>8.0.2</jedis.version>
    <postgresql.version>42.7.15</postgresql.version>
    <slf4j2.version>2.0.20</slf4j2.version>

    <!-- Libraries that run as nodes, in the profile `adapters`. The findings are about these releases. -->
    <microraft.version>0.9</microraft.version>
    <microraft-earlier.version>0.7</microraft-earlier.version>
    <kafka-earlier.version>4.1.1</kafka-earlier.version>
    <kafka.version>4.2.0</kafka.version>
    <kafka-newest.version>4.4.0</kafka-newest.version>
    <kafka-jackson.version>2.19.2</kafka-jackson.version>
    <!-- From 5.5.0 on, the jar on Maven Central lacks this Raft. -->
    <hazelcast.version>5.4.0</hazelcast.version>
    <jgroups-raft.version>1.1.4.Final</jgroups-raft.version>
    <jgroups.version>5.4.11.Final</jgroups.version>
    <slf4j.version>1.7.36</slf4j.version>

    <!-- The compiler for web browsers. -->
    <teavm.version>0.16.0</teavm.version>

    <!-- Mutation testing only, in the profile `mutation` of sim-core. -->
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>

    <!-- Checks the types in the page's scripts. -->
    <closure-compiler.version>v20261118</closure-compiler.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <forbiddenapis.version>3.11</forbiddenapis.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!--
      All of javac's lints, except: processing (no processor claims our annotations), serial (we
      serialise nothing), classfile (annotations of our dependencies that are not on the path) and
      this-escape (our open classes do not leak themselves across modules).
    -->
    <javac.lint>all,-processing,-serial,-classfile,-this-escape</javac.lint>
    <!--
      Error Prone checks that are off:
        StringSplitter      asks for Guava's Splitter; we have no Guava.
        MissingSummary      a javadoc of only an @return or @see line is fine here.
    -->
    <errorprone.off>-Xep:StringSplitter:OFF -Xep:MissingSummary:OFF</errorprone.off>
    <!-- Fields that picocli fills in count as initialised. -->
    <nullaway.filled>picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand,picocli.CommandLine.ArgGroup</nullaway.filled>
    <errorprone.plugin>-Xplugin:ErrorProne ${errorprone.off} -XepExcludedPaths:.*/target/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:HandleTestAssertionLibraries=true -XepOpt:NullAway:ExcludedFieldAnnotations=${nullaway.filled}</errorprone.plugin>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.anachron</groupId>
        <artifactId>anachron-sim-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.anachron</groupId>
        <artifactId>anachron-reports</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>dev.anachron</groupId>
        <artifactId>anachron-wasm</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>run.endive</groupId>
        <artifactId>runtime</artifactId>
        <version>${endive.version}</version>
      </dependency>

      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jfree</groupId>
        <artifactId>jfreechart</artifactId>
        <version>${jfreechart.version}</version>
      </dependency>
      <dependency>
        <groupId>com.pngencoder</groupId>
        <artifactId>pngencoder</artifactId>
        <version>${pngencoder.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>gg.jte</groupId>
        <artifactId>jte-runtime</artifactId>
        <version>${jte.version}</version>
      </dependency>

      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-heading-anchor</artifactId>
        <version>${commonmark.version}</version>
      </dependency>

      <!-- The modules of D3 7.9 that stand in every page. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-array</artifactId>
        <version>3.2.4</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-axis</artifactId>
        <version>3.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-color</artifactId>
        <version>3.1.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-dispatch</artifactId>
        <version>3.0.2</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-drag</artifactId>
        <version>3.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-ease</artifactId>
        <version>3.0.1</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-format</artifactId>
        <version>3.1.2</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-interpolate</artifactId>
        <version>3.0.1</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-scale</artifactId>
        <version>4.0.2</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-selection</artifactId>
        <version>3.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-timer</artifactId>
        <version>3.0.1</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-transition</artifactId>
        <version>3.0.1</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3-zoom</artifactId>
        <version>3.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>internmap</artifactId>
        <version>2.0.3</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>${forbiddenapis.version}</version>
      </dependency>
      <!--
        The tests of the page in a real browser. Without its bundle, 202 MB of drivers for all
        systems, they compile and are skipped; the profile `browser` of scenarios adds it.
      -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>driver-bundle</artifactId>
        <version>${playwright.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has: annotations while compiling, and the test libraries. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${build.folder}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <phase>${sources.phase}</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
              <configuration>
                <excludeResources>true</excludeResources>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <executions>
            <execution>
              <id>javadoc</id>
              <phase>${javadoc.phase}</phase>
              <goals>
                <goal>jar</goal>
              </goals>
              <configuration>
                <doclint>none</doclint>
                <quiet>true</quiet>
                <use>false</use>
                <legacyMode>true</legacyMode>
                <detectOfflineLinks>false</detectOfflineLinks>
                <javadocExecutable>${java.home}/bin</javadocExecutable>
                <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
          <!-- The default execution would come before Javadoc, which only an installed library needs. -->
          <executions>
            <execution>
              <id>default-install</id>
              <phase>none</phase>
            </execution>
            <execution>
              <id>after-javadoc</id>
              <phase>install</phase>
              <goals>
                <goal>install</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>

        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>

        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <compilerArgs>
              <arg>-Xlint:${javac.lint}</arg>
              <!-- By default each "a" + b is linked when it first runs (JEP 280), which delays short commands. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>

        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.java}</argLine>
            <runOrder>alphabetical</runOrder>
            <forkCount>2</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <!-- Tags select tests, so the name of a class does not matter. -->
            <includes>
              <include>**/*</include>
            </includes>
            <excludedGroups>${tags.omitted}</excludedGroups>
          </configuration>
          <executions>
            <execution>
              <id>default-test</id>
              <configuration>
                <groups>${tags.quick}</groups>
                <excludedGroups combine.self="override"/>
                <argLine>${test.java} ${test.compiler} -Danachron.brief=${tests.brief}</argLine>
              </configuration>
            </execution>
            <execution>
              <id>tagged</id>
              <phase>integration-test</phase>
              <goals>
                <goal>test</goal>
              </goals>
              <configuration>
                <groups>any()</groups>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>

        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>

        <plugin>
          <groupId>gg.jte</groupId>
          <artifactId>jte-maven-plugin</artifactId>
          <version>${jte.version}</version>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>

        <plugin>
          <groupId>de.thetaphi</groupId>
          <artifactId>forbiddenapis</artifactId>
          <version>${forbiddenapis.version}</version>
        </plugin>

        <!-- `mvn spotless:apply` formats; the profile `lint` only checks. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <lineEndings>UNIX</lineEndings>
            <java>
              <!-- Drops unused imports too. AOSP is its style of 100 columns and 4 spaces. -->
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
                <style>AOSP</style>
              </palantirJavaFormat>
              <!-- Static imports, an empty line, all others in alphabetical order. -->
              <importOrder>
                <order>\#,</order>
              </importOrder>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Maven 3 would install POMs that name the property in place of the version. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <id>version</id>
            <phase>${flatten.phase}</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The published modules need their parent. -->
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>false</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <dependencyConvergence/>
                <requirePluginVersions/>
                <banDuplicatePomDependencyVersions/>
                <bannedDependencies>
                  <excludes>
                    <!--
                      1.9.3 is the last jqwik under plain EPL-2.0; from 1.10 on a usage clause is
                      added to its licence, and unrelated text is printed at each test run.
                    -->
                    <exclude>net.jqwik:*:[1.10,)</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <phase>${lint.phase}</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- -Dtest runs the tests that it names, whatever their tags. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tags.quick>any() | none()</tags.quick>
        <tags.omitted/>
        <tests.brief>false</tests.brief>
      </properties>
    </profile>

    <!--
      `mvn -Plint test-compile`: Error Prone, NullAway, the format and the types of scripts. It takes three times as long as
      javac, and has folders of its own, so that tests can run beside it.
    -->
    <profile>
      <id>lint</id>
      <properties>
        <build.folder>target/lint</build.folder>
        <lint.phase>test-compile</lint.phase>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <!-- Forked, so that Error Prone gets its exports. -->
                <fork>true</fork>
                <!-- The javac of the JDK that Maven runs on, whatever else is installed. -->
                <executable>${java.home}/bin/javac</executable>
                <compilerArgs combine.children="append">
                  <arg>-J-XX:+UseSerialGC</arg>
                  <arg>-J-Xmn400m</arg>
                  <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
                  <arg>-J-XX:+UseTransparentHugePages</arg>
                  <arg>-J-XX:ReservedCodeCacheSize=200m</arg>
                  <arg>-J-XX:TieredStopAtLevel=1</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${errorprone.plugin}</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!--
      What ./anachron builds with: only the runnable jar, in folders of its own, on any JDK that
      may come. No checks and no tests: their libraries need not even be downloaded.
    -->
    <profile>
      <id>launcher</id>
      <properties>
        <build.folder>target/launcher</build.folder>
        <flatten.phase>none</flatten.phase>
        <sources.phase>none</sources.phase>
        <javadoc.phase>none</javadoc.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>enforce</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <!-- The jars of modules are only unpacked again. -->
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <archive>
                <compress>false</compress>
              </archive>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>false</showWarnings>
              <failOnWarning>false</failOnWarning>
              <compilerArgs combine.self="override">
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
              <proc>none</proc>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>script-types</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The benchmarks: a module that no other build sees or downloads anything for. -->
    <profile>
      <id>bench</id>
      <modules>
        <module>sim-core/bench</module>
      </modules>
    </profile>

    <!-- `mvn -Pspark,launcher package`: sweeps on Apache Spark, which no other build downloads. -->
    <profile>
      <id>spark</id>
      <modules>
        <module>scenarios/spark</module>
      </modules>
    </profile>

    <!-- `mvn -Preal package`: what `run` needs for real servers. `verify` also tests it, which needs the servers. -->
    <profile>
      <id>real</id>
      <modules>
        <module>scenarios/real</module>
      </modules>
    </profile>

    <!-- `mvn -Padapters package`: other people's libraries as nodes, which no other build downloads. -->
    <profile>
      <id>adapters</id>
      <modules>
        <module>scenarios/adapters</module>
      </modules>
    </profile>

    <!-- `mvn -Ppackages package -DskipTests`: scenarios/target/anachron-VERSION.zip and .tar.gz. -->
    <profile>
      <id>packages</id>
      <modules>
        <module>scenarios/real</module>
        <module>scenarios/browser</module>
        <module>scenarios/package</module>
      </modules>
    </profile>

    <!--
      `mvn -Pengine,launcher -pl scenarios/browser -am process-classes`: scenarios/target/engine.wasm.lzma,
      with which reports run scenarios themselves, and engine.js.lzma, which sites have for older browsers.
    -->
    <profile>
      <id>engine</id>
      <modules>
        <module>scenarios/browser</module>
      </modules>
    </profile>
  </profiles>
</project>
