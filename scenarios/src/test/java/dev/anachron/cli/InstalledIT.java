package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What people do first: unpack a package or clone the sources, and start the script. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Sample.OneTestIn(4)
class InstalledIT {
    private static final Path PACKAGE = Path.of(System.getProperty("anachron.package", ""));

    private static final Path JAR = Path.of(System.getProperty("anachron.jar", ""));

    @TempDir
    private Path folder;

    @Tag("package")
    @Test
    void aPackageWorksReadOnlyWithoutMavenAndInAnyFolder() throws Exception {
        Path root = unpack(Files.createDirectories(folder.resolve("a place/it's here")));
        Path script = root.resolve("bin/anachron");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        readOnly(root);
        Path scenario = Files.writeString(folder.resolve("small.yaml"), """
                name: small
                question: Does a small cluster work?
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c1, workload: { register: { keys: 1 } }, rate: 20/s }]
                expect: { linearizable: holds }
                """);
        assertThat(run(script).err()).contains("missing command", "anachron run dethroned-leader");
        assertThat(run(script, "run", scenario.toString(), "--no-report").code())
                .isZero();
        assertThat(archives(1)).as("the first run shortens the next start").hasSize(1);
        Ran first = run(script, "run", scenario.toString());
        assertThat(first.err()).doesNotContain("Maven", "building", "anachron:");
        assertThat(first.code()).isZero();
        assertThat(folder.resolve("out/small/1/report.html")).isNotEmptyFile();
        assertThat(run(script, "replay", "out/small/1").out()).contains("base: same");
        assertThat(run(script, "check", "out/small/1").out()).contains("linearizable");
        assertThat(archives(2)).as("the first check does so, too").hasSize(2);
    }

    @Tag("package")
    @Test
    void aPackageNeedsNoCompilerAndHasTheManualAndBothEngines() throws Exception {
        Path root = unpack(folder);
        String java =
                "ANACHRON_JAVA_HOME=jre ANACHRON_JAVA_OPTS=-Xshare:off sh anachron-*/bin/anachron ";
        Path jlink = Path.of(System.getProperty("java.home"), "bin", "jlink");
        assertThat(run(
                                jlink,
                                "--add-modules",
                                "java.se,jdk.zipfs,jdk.management",
                                "--output",
                                "jre")
                        .code())
                .isZero();

        for (String command : List.of(
                "run dethroned-leader --variant read-index --charts latency --out r",
                "check r",
                "hunt dethroned-leader --variant read-index --runs 20",
                "site small-election --out site")) {
            Ran ran = start(List.of("sh", "-c", java + command));
            assertThat(ran.code()).as(command + "\n" + ran.err()).isZero();
        }

        assertThat(List.of("simulator-javascript.js", "simulator.js", "manual/index.html"))
                .allSatisfy(
                        file -> assertThat(folder.resolve("site").resolve(file)).isNotEmptyFile());
        assertThat(root.resolve("manual/index.html")).content().contains("dethroned-leader");
        assertThat(root.resolve("docs/labs/backup-store/answers.yaml")).isNotEmptyFile();
        assertThat(folder.resolve("site/manual/labs/backup-store/step-4")).doesNotExist();
        assertThat(root.resolve("lib/real/anachron-real.jar")).isNotEmptyFile();
        writesResultsWithoutFontLibraries(java);
    }

    private void writesResultsWithoutFontLibraries(String java) throws Exception {
        Files.delete(folder.resolve("jre/lib").resolve(System.mapLibraryName("fontmanager")));
        for (String command :
                List.of("run small-election --out slim", "site small-election --out slim-site")) {
            Ran ran = start(List.of("sh", "-c", java + command));
            assertThat(ran.code()).as(ran.err()).isZero();
            assertThat(ran.err()).contains("no PNG files", "fontmanager").doesNotContain("\tat ");
        }
        assertThat(folder.resolve("slim/report.html")).isNotEmptyFile();
        assertThat(folder.resolve("slim")).isDirectoryRecursivelyContaining("glob:**.svg");
    }

    /**
     * The archives of classes, as soon as Java has written so many, but after a minute in any case.
     */
    private List<String> archives(int awaited) throws IOException, InterruptedException {
        List<String> names = List.of();
        for (int tries = 0; tries < 3_000; tries++) {
            try (Stream<Path> files = Files.list(folder.resolve("home/.cache/anachron"))) {
                names = files.map(file -> file.getFileName().toString()).toList();
            }
            if (names.size() == awaited && names.stream().allMatch(name -> name.endsWith(".aot"))) {
                break;
            }
            Thread.sleep(200);
        }
        return names;
    }

    @Tag("package")
    @Test
    void aPackageHasLicencesAManPageAndCompletion() throws Exception {
        Path root = unpack(folder);
        assertThat(root.resolve("LICENSE")).isNotEmptyFile();
        assertThat(root.resolve("licences/LGPL-2.1.txt")).isNotEmptyFile();
        assertThat(root.resolve("share/man/man1/anachron.1"))
                .content()
                .contains(".SS shrink", "\\-\\-seeds");
        assertThat(root.resolve("share/bash-completion/completions/anachron"))
                .content()
                .contains("--no-report", "power-cut", "complete -F");
        try (Stream<Path> sources = Files.list(root.resolve("licences/sources"))) {
            assertThat(sources.map(path -> path.getFileName().toString()))
                    .singleElement()
                    .asString()
                    .startsWith("jfreechart-");
        }
    }

    @AfterEach
    void awaitTheWriterOfTheArchive() throws IOException, InterruptedException {
        BackgroundProcesses.await(folder);
    }

    /** With the jar of this build, since a build of its own takes a minute. */
    @Test
    void theReadmesCommandsWorkInAFreshClone() throws Exception {
        Path sources = Path.of("..").toRealPath();
        Assumptions.assumeTrue(Files.exists(sources.resolve(".git")), "no clone without git");
        Path clone = folder.resolve("anachron");
        Ran cloned = start(
                List.of("git", "clone", "-q", "--shared", sources.toString(), clone.toString()));
        assertThat(cloned.code()).as(cloned.err()).isZero();
        Path jar = clone.resolve("scenarios/target/anachron.jar");
        Files.createDirectories(jar.getParent());
        Files.copy(JAR, jar);
        List<String> commands = commands(Files.readString(sources.resolve("README.md")));
        assertThat(commands).hasSizeGreaterThan(3).anyMatch(line -> line.startsWith("run "));
        for (String command : commands) {
            Ran ran = start(List.of("sh", "-c", "cd anachron && ./anachron " + command));
            assertThat(ran.code()).as(command + "\n" + ran.err()).isIn(0, 1);
            assertThat(ran.err()).as(command).doesNotContain("building");
        }
        assertThat(archives(2)).hasSize(2);
    }

    /** What stands after {@code ./anachron} in blocks of shell commands, without comments. */
    private static List<String> commands(String readme) {
        List<String> commands = new ArrayList<>();
        Matcher blocks = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL).matcher(readme);
        while (blocks.find()) {
            blocks.group(1)
                    .lines()
                    .filter(line -> line.startsWith("./anachron "))
                    .map(line -> line.replaceFirst("\\./anachron +", "").replaceFirst(" +#.*", ""))
                    .forEach(commands::add);
        }
        return commands;
    }

    private static Path unpack(Path into) throws IOException {
        Assumptions.assumeTrue(
                System.getProperty("anachron.package") != null,
                "-Danachron.package names no package");
        try (ZipFile zip = new ZipFile(PACKAGE.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Path file = into.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    try (InputStream in = zip.getInputStream(entry)) {
                        Files.copy(in, file);
                    }
                }
            }
        }
        try (Stream<Path> inside = Files.list(into)) {
            return inside.filter(path -> path.getFileName().toString().startsWith("anachron-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void readOnly(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            assertThat(all.filter(Files::isRegularFile))
                    .allMatch(file -> file.toFile().setWritable(false));
        }
    }

    private Ran run(Path script, String... arguments) throws Exception {
        return start(Stream.concat(Stream.of(script.toString()), Stream.of(arguments))
                .toList());
    }

    /** Without Maven, and with a home of its own. */
    private Ran start(List<String> command) throws Exception {
        Path err = folder.resolve("err");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectError(err.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeAll(List.of("MAVEN_HOME", "XDG_CACHE_HOME"));
        environment.put("HOME", folder.resolve("home").toString());
        environment.put("ANACHRON_JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", withoutMaven());
        Process process = builder.start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ran(process.waitFor(), out, Files.readString(err));
    }

    /**
     * The usual folders hold the tools of the script, and often Maven, too: so a Maven that fails
     * comes first.
     */
    private String withoutMaven() throws IOException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Path maven = tools.resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\necho Maven was looked for >&2\nexit 1\n");
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        return tools + ":" + System.getenv("PATH");
    }
}
