package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command replaces only what Anachron wrote and nobody has changed. */
@Tag("long")
class UsersFilesStayTest {
    private static final String RUN = "run @miss.yaml --no-report --out @r";
    private static final String SWEEP = "sweep @miss.yaml --seeds 1..2 --out @s";
    private static final String GRADE = "grade ../docs/labs/backup-store/lab.yaml --student ann"
            + " --task 1 --with ../docs/labs/backup-store/step-1/BackupStore.java";

    /** Each ends with its option for a single file. */
    static final List<String> WRITE_A_FILE = List.of(
            "export @r --format csv --out",
            "report @page --out",
            "compare @page @page --out",
            "odds @miss.yaml --futures 2 --out",
            "test @tests --junit",
            SWEEP + " --junit",
            "merge @s --out @whole --junit");

    /** Each ends with its option for a folder. */
    static final List<String> WRITE_A_FOLDER = List.of(
            "run @miss.yaml --out",
            "sweep @miss.yaml --seeds 1..2 --out",
            "merge @s --out",
            "hunt @miss.yaml --runs 5 --out",
            "shrink @miss.yaml --out",
            "explore @miss.yaml --out",
            "check @r --out",
            "export-test @r --out",
            "maelstrom test -w broadcast --bin ../docs/examples/broadcast.py --out",
            "site @miss.yaml --out",
            "new miss --out",
            GRADE + " --out");

    @TempDir
    Path top;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(top.resolve("miss.yaml"), """
                name: miss
                duration: 1s
                cluster: { protocol: quorum, nodes: 2, settings: { read-quorum: 1, write-quorum: 1 } }
                clients: [{ name: ann }]
                script:
                  - { at: 200ms, client: ann, write: { x: 1 }, asks: n1 }
                  - { at: 400ms, client: ann, read: x, asks: n2 }
                faults: [{ at: 100ms, partition: [[n1], [n2]] }]
                """);
    }

    /** A word that begins with @ is a path in the folder of the test. */
    private Ran ran(String command) {
        return Ran.of(Stream.of(command.split(" ", -1))
                .map(word ->
                        word.startsWith("@") ? top.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    private void makeInputsOf(String command) {
        ran(RUN);
        if (command.contains("@page")) {
            ran("run @miss.yaml --charts none --out @page");
        } else if (command.startsWith("merge")) {
            ran(SWEEP);
        } else if (command.startsWith("test")) {
            ran("export-test @r --out @tests/miss");
        }
    }

    private Path write(String path, String text) throws IOException {
        Path file = top.resolve(path);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(top)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return contents;
    }

    private Ran assertRefused(String command, String named) throws IOException {
        Map<Path, String> before = contents();
        Ran refused = ran(command);
        assertThat(refused.code()).as("%s: %s", command, refused).isEqualTo(2);
        assertThat(refused.err()).contains(named);
        assertThat(contents()).isEqualTo(before);
        return refused;
    }

    @Test
    void everyOptionForAnOutputIsTried() {
        List<String> tried = Stream.concat(WRITE_A_FILE.stream(), WRITE_A_FOLDER.stream())
                .map(command -> command.replaceFirst(" .* ", " "))
                .toList();
        assertThat(Main.commandLine().getSubcommands().values().stream()
                        .flatMap(command -> Stream.of("--out", "--junit")
                                .filter(command.getCommandSpec().optionsMap()::containsKey)
                                .map(option -> command.getCommandName() + " " + option)))
                .containsExactlyInAnyOrderElementsOf(tried);
    }

    @ParameterizedTest
    @FieldSource("WRITE_A_FILE")
    void aSingleFileIsReplacedOnlyByTheSameContentOrByForce(String command) throws IOException {
        makeInputsOf(command);
        Path mine = write("mine.svg", "my thesis");
        Ran refused =
                assertRefused(command + " @mine.svg", "mine.svg exists and has other content");
        assertThat(refused.out()).as("it is refused before the work").isEmpty();

        int code = ran(command + " @mine.svg --force").code();
        assertThat(code).isIn(0, 1);
        assertThat(ran(command + " @mine.svg").code()).isEqualTo(code);
        String edited = Files.readString(write("mine.svg", "my remark"));
        assertThat(edited).doesNotContain("thesis");
        assertThat(ran(command + " @mine.svg").err()).contains("--force");
        assertThat(mine).hasContent(edited);
    }

    @ParameterizedTest
    @FieldSource("WRITE_A_FOLDER")
    void aUsersFileOrFolderIsNoPlaceForAFolder(String command) throws IOException {
        makeInputsOf(command);
        write("mine.txt", "my thesis");
        assertRefused(command + " @mine.txt", "mine.txt");
        for (String name : List.of("scenario.yaml", "report.html", "junit.xml", "miss.yaml")) {
            write("mine/" + name, "my thesis");
        }
        assertRefused(command + " @mine", "mine");
    }

    @ParameterizedTest
    @CsvSource({
        RUN + ", r/scenario.yaml",
        RUN + ", r/result.json",
        RUN + ", r/trace.jsonl",
        SWEEP + ", s/scenario.yaml",
        SWEEP + " --resume, s/sweep.csv",
        "check @r --out @c, c/report.html",
        "report @page, page/report.html",
        "shrink @miss.yaml --out @small, small/scenario.yaml",
        "export-test @r --out @kept, kept/scenario.yaml",
        GRADE + " --out @g, g/results.json"
    })
    void anEditedFileStaysAndItsFolderCanBeWrittenAgainWithoutIt(String command, String path)
            throws IOException {
        makeInputsOf(command);
        int code = ran(command).code();
        assertThat(ran(command).code()).isEqualTo(code).isIn(0, 1);
        byte[] original = Files.readAllBytes(top.resolve(path));
        write(path, "# my remark\n");
        assertThat(assertRefused(command, top.resolve(path).toString()).out()).isEmpty();
        Files.write(top.resolve(path), original);
        assertThat(ran(command).code()).isEqualTo(code);
    }

    @Test
    void whatAUserDeletedOrEmptiedIsNotInTheWay() throws IOException {
        ran(RUN);
        write("empty.csv", "");
        assertThat(ran("export @r --format csv --out @empty.csv").code()).isZero();
        Files.delete(top.resolve("r/result.json"));
        assertThat(ran(RUN).code()).isZero();
        try (Stream<Path> files = Files.list(top.resolve("r"))) {
            for (Path file :
                    files.filter(one -> !one.endsWith(".anachron-files")).toList()) {
                Files.delete(file);
            }
        }
        assertThat(ran("sweep @miss.yaml --seeds 1..2 --out @r").code()).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileIsNoDeviceBecauseOfItsPath() throws IOException {
        ran(RUN);
        assertRefused(
                "export @r --format csv --out /proc/self/root" + top.resolve("miss.yaml"),
                "--force");
    }

    @Test
    void anEditedScenarioStaysProtectedAfterItHasRun() throws IOException {
        ran(RUN);
        write("r/scenario.yaml", "# my remark\n");
        assertThat(ran("run @r --no-report --out @r").code()).isZero();
        assertRefused(RUN, "scenario.yaml has been changed");
    }

    @Test
    void aDifferentTestNeedsForce() throws IOException {
        ran(RUN);
        ran("export-test @r --out @kept");
        ran(RUN + " --seed 2");
        assertRefused("export-test @r --out @kept", "--force");
        assertThat(ran("export-test @r --out @kept --force").code()).isZero();
        assertThat(top.resolve("kept/scenario.yaml")).content().contains("seed: 2");
    }

    @Test
    void forceNeverReplacesAnInput() throws IOException {
        assertRefused(SWEEP + " --force --junit @miss.yaml", "which this command reads");
        Files.copy(Path.of("../docs/examples/store.py"), top.resolve("store.py"));
        assertRefused(
                SWEEP + " --with @store.py --force --junit @store.py", "which this command reads");
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no such permissions")
    @ValueSource(strings = {"r", "r/trace.jsonl"})
    void aWriteProtectedResultStays(String path) throws IOException {
        ran(RUN);
        Files.setPosixFilePermissions(
                top.resolve(path), PosixFilePermissions.fromString("r-x------"));
        assertThat(assertRefused(RUN, path + " is write-protected").out()).isEmpty();
        Files.setPosixFilePermissions(
                top.resolve(path), PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void withoutChecksumsAScenarioThatDiffersIsKept() throws IOException {
        ran(RUN);
        Files.delete(top.resolve("r/.anachron-files"));
        ran(RUN);
        assertThat(top.resolve("r/scenario.earlier.yaml")).doesNotExist();

        Files.delete(top.resolve("r/.anachron-files"));
        write("r/scenario.yaml", "# my remark\n");
        assertThat(ran(RUN).err()).contains("kept as " + top.resolve("r/scenario.earlier.yaml"));
        Ran again = ran(RUN);
        assertThat(again.code()).isZero();
        assertThat(again.err()).doesNotContain("notice");
        assertThat(top.resolve("r/scenario.earlier.yaml")).content().endsWith("# my remark\n");
    }

    @Test
    void anEditedTableOfGradesStays() throws IOException {
        Path lab = Path.of("../docs/labs/backup-store");
        write("lab/answers.yaml", Files.readString(lab.resolve("answers.yaml")));
        write(
                "lab/lab.yaml",
                "lab: L\nsecret: mine\ntasks: [{ title: one, scenario: answers.yaml, seeds: 1 }]\n");
        write("class/ann.java", Files.readString(lab.resolve("step-1/BackupStore.java")));
        String grade = "grade @lab/lab.yaml --submissions @class --out @g";
        assertThat(ran(grade).code()).isZero();
        write("g/grades.csv", "bob,5,handed in late\n");
        assertRefused(grade, "grades.csv has been changed");

        Files.delete(top.resolve("g/.anachron-files"));
        Files.delete(top.resolve("g/ann/.anachron-files"));
        assertThat(ran(grade).err()).contains("kept as " + top.resolve("g/grades.earlier.csv"));
        assertThat(top.resolve("g/grades.earlier.csv")).content().contains("handed in late");
    }

    @Test
    void reportAddsPicturesAndDeletesNone() throws IOException {
        ran("run @miss.yaml --charts all --out @r");
        Files.delete(top.resolve("r/charts/latency.png"));
        Path sheet = top.resolve("r/charts/contact-sheet.png");
        byte[] ofAll = Files.readAllBytes(sheet);
        assertThat(ran("report @r --charts latency,staleness").code()).isZero();
        assertThat(top.resolve("r/charts/why.png")).exists();
        assertThat(top.resolve("r/charts/latency.png")).exists();
        assertThat(sheet).hasBinaryContent(ofAll);
        assertThat(ran(RUN).code()).as("the added pictures are Anachron's own").isZero();
    }

    @Test
    void aUsersPictureWithTheNameOfAChartStays() throws IOException {
        ran("run @miss.yaml --charts none --out @r");
        write("r/charts/latency.png", "my drawing");
        assertRefused("report @r", "latency.png is in the way");
        assertRefused("run @miss.yaml --out @r", "latency.png is in the way");
    }

    @Test
    void newKeepsAnotherSchema() throws IOException {
        Path schema = write("anachron.schema.json", "my schema");
        assertThat(ran("new other --out @").code()).isZero();
        assertThat(schema).hasContent("my schema");
        assertThat(top.resolve("other.yaml")).content().contains("=anachron.schema-2.json\n");
        assertThat(top.resolve("anachron.schema-2.json")).isNotEmptyFile();
    }

    @Test
    void leftoversOfEndedProcessesAreRemoved() throws IOException {
        long ended = 9_999_999; // above the highest process number of Linux
        long running = ProcessHandle.current().parent().orElseThrow().pid();
        ran(RUN);
        write("r/charts/mine.png", "my drawing");
        Files.move(top.resolve("r"), top.resolve(".r." + ended + ".old"));
        write(".r." + ended + ".new/trace.jsonl", "half");
        write(".x.csv." + ended + ".new", "half");
        write(".r.20260104.old/notes.txt", "my backup");
        write(".r." + running + ".new/trace.jsonl", "half");
        ran(RUN);
        ran("export @r --format csv --out @x.csv");
        assertThat(top.toFile().list())
                .containsExactlyInAnyOrder(
                        "miss.yaml", "r", "x.csv", ".r.20260104.old", ".r." + running + ".new");
        assertThat(top.resolve("r/charts/mine.png")).hasContent("my drawing");
    }

    @Test
    void runsWithoutTheirDesignAreNotResumed() throws IOException {
        ran(SWEEP);
        write("other/unfinished/cell-1.jsonl", Files.readString(top.resolve("s/sweep.jsonl")));
        String healthy = "sweep @miss.yaml --seeds 1..2 --set faults=none --out ";
        assertThat(ran(healthy + "@other --resume").err()).contains("its runs are made again");
        ran(healthy + "@whole");
        assertThat(top.resolve("other/sweep.jsonl"))
                .hasSameBinaryContentAs(top.resolve("whole/sweep.jsonl"));
    }
}
