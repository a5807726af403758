package dev.anachron.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The options with which the script starts Java. A stand-in for Java prints them. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class JavaOptionsTest {
    /** Gives the archive of a run the name that the script looks for. */
    private static final String PREPARE = """
            chmod +x java/bin/java
            (
                jar=$(pwd -P)/lib/anachron.jar
                . lib/find-java.sh
                . lib/class-archive.sh
                find_java ''
                find_archive
                touch "$cache/classes-$place"
                mkdir "$cache/checks-$place.new" # so that a check writes none
            )
            """;

    @TempDir
    Path folder;

    /** With the profiles of a short run, Java would never optimise a long one. */
    @ParameterizedTest
    @CsvSource({
        "25, run,            '',                      true,  true",
        "25, run,            -Xmx1g,                  true,  true",
        "25, run,            -XX:TieredStopAtLevel=4, true,  false",
        "25, run --with a.wasm, '',                   true,  false",
        "25, sweep,          '',                      true,  false",
        "25, site,           '',                      true,  false",
        "25, explore,        '',                      true,  false",
        "25, bench,          '',                      true,  false",
        "26, run,            '',                      true,  true",
        "26, sweep,          '',                      false, false",
    })
    void onlyCommandsThatAreNotOptimisedUseTheProfilesOfARun(
            String java, String command, String own, boolean classes, boolean profiles)
            throws IOException {
        List<String> options = options(java, command, own);
        boolean archive = options.stream().anyMatch(option -> option.startsWith("-XX:AOTCache="));
        assertThat(archive).as("classes").isEqualTo(classes);
        assertThat(archive && !options.contains("-XX:-AOTReplayTraining"))
                .as("profiles")
                .isEqualTo(profiles);
    }

    @Test
    void aScenarioInAFileRunsLikeOneOfTheCatalogue() {
        assertThat(JavaOptions.of(List.of("run", "chaos.yaml")))
                .isEqualTo(JavaOptions.of(List.of("run", "chaos")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run",
                "run sweep --with a.wasm --on=real",
                "shrink",
                "odds",
                "sweep",
                "hunt",
                "explore",
                "test",
                "site"
            })
    void theJarAloneUsesTheSameOptions(String command) throws IOException {
        List<String> all = options("25", command, "");

        assertThat(all.subList(0, all.indexOf("-jar")))
                .filteredOn(option ->
                        !option.matches(".*(encoding|PrintWarnings|Xlog|AOT|UnlockDiagnostic).*"))
                .hasSizeGreaterThan(1)
                .isEqualTo(JavaOptions.of(List.of(command.split(" "))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep", "check"})
    void theUsersCollectorIsTheOnlyOne(String command) throws IOException {
        assertThat(options("25", command, "-XX:+UseG1GC"))
                .filteredOn(option -> option.endsWith("GC"))
                .containsExactly("-XX:+UseG1GC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void optionsInJavasOwnVariablesAreRespected(String variable) throws IOException {
        String script = variable + "='-Xshare:off -XX:+UseG1GC' exec sh bin/anachron $2";
        assertThat(printed(started("25", "run", "", script)))
                .contains("-jar")
                .noneMatch(option -> option.endsWith("GC") || option.startsWith("-XX:AOTCache"));
    }

    /**
     * All packages have the same date, so a new jar is older than the archive of its predecessor.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "touch -r lib/anachron.jar date; echo new >lib/anachron.jar; touch -r date lib/anachron.jar",
                "touch -t 200001010000 lib/anachron.jar",
                "mkdir java/lib; echo new >java/lib/modules"
            })
    void anArchiveThatJavaWouldRejectIsRenewed(String replacement) throws Exception {
        String script = """
                echo 'for word; do case $word in -XX:AOTCache=*.new/*) : >"${word#*=}" ;; esac; done' >>java/bin/java
                ls cache/anachron/classes-* >stale
                %s
                exec sh bin/anachron $2
                """.formatted(replacement);
        assertThat(printed(started("25", "run", "", script)))
                .contains("-jar")
                .noneMatch(option -> option.startsWith("-XX:AOTCache"));
        BackgroundProcesses.await(folder);
        assertThat(folder.resolve(Files.readString(folder.resolve("stale")).strip()))
                .doesNotExist();
        assertThat(folder.resolve("cache/anachron")).isDirectoryContaining("glob:**/classes-*.aot");
    }

    @Test
    void aDamagedArchiveIsNotUsed() throws Exception {
        String script = """
                touch -t 200001010000 cache/anachron
                for archive in cache/anachron/classes-*; do echo junk >$archive; done
                exec sh bin/anachron $2
                """;
        assertThat(printed(started("25", "sweep", "", script)))
                .contains("-jar")
                .noneMatch(option -> option.startsWith("-XX:AOTCache"));
        assertThat(folder.resolve("cache/anachron")).isDirectoryNotContaining("glob:**/classes-*");
    }

    /**
     * The writer of an archive waits for Java's end, which such a caller notices only after the end
     * of the output.
     */
    @Test
    void aCallerCanReadTheWholeOutputOfTheFirstCheck() throws Exception {
        Process caller = started("25", "check", "", """
                mkfifo pipe
                sh bin/anachron $2 >pipe &
                exec cat pipe
                """);
        boolean ended = caller.waitFor(10, TimeUnit.MINUTES);
        caller.destroy();
        assertThat(ended).isTrue();
        assertThat(caller.exitValue()).isZero();
    }

    @AfterEach
    void awaitTheWriterOfTheArchive() throws IOException, InterruptedException {
        BackgroundProcesses.await(folder);
    }

    private List<String> options(String java, String command, String own) throws IOException {
        return printed(started(java, command, own, "exec sh bin/anachron $2"));
    }

    private static List<String> printed(Process script) throws IOException {
        return new String(script.getInputStream().readAllBytes(), UTF_8).lines().toList();
    }

    private Process started(String java, String command, String own, String last)
            throws IOException {
        Path root = folder.toRealPath();
        for (String file : List.of(
                "bin/anachron",
                "lib/find-java.sh",
                "lib/class-archive.sh",
                "lib/java-options.txt")) {
            write(file, Files.readString(Path.of("src/launcher", file)));
        }
        Files.setLastModifiedTime(write("lib/anachron.jar", ""), FileTime.fromMillis(0));
        write("java/release", "JAVA_VERSION=\"" + java + "\"\n");
        write("java/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        Files.createDirectories(root.resolve("cache/anachron"));
        ProcessBuilder start = new ProcessBuilder("sh", "-c", PREPARE + last, "sh", java, command)
                .directory(root.toFile())
                .redirectErrorStream(true);
        start.environment().keySet().retainAll(List.of("PATH"));
        start.environment().put("ANACHRON_JAVA_HOME", root.resolve("java").toString());
        start.environment().put("ANACHRON_JAVA_OPTS", own);
        start.environment().put("XDG_CACHE_HOME", root.resolve("cache").toString());
        return start.start();
    }

    private Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
