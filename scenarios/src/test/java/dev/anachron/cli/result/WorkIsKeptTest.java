package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Main;
import dev.anachron.cli.Ran;
import dev.anachron.result.StoredSweep;
import dev.anachron.result.SweepFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** No command loses another experiment's result, or its own work. */
@Tag("long")
class WorkIsKeptTest {
    private static final String SCENARIO = """
        question: %s
        duration: 1s
        cluster: { protocol: quorum, nodes: 3 }
        clients: [{ name: ann }]
        script: [{ at: 200ms, client: ann, write: { x: 1 } }]
        """;
    private static final String SWEEP = "sweep week1/task.yaml --seeds 1..2";

    @TempDir
    Path folder;

    private Path project;

    @BeforeEach
    void writeScenarios() throws IOException {
        project = folder.resolve("project");
        write("week1", "First?");
        write("week2", "Second?");
    }

    @Test
    void theResultOfAnotherFileMovesAside() throws Exception {
        run("week1/task.yaml");
        assertThat(run("week2/task.yaml")).contains("now in " + Path.of("out/task/1-earlier"));
        assertThat(run("week1/task.yaml"))
                .contains(
                        "now in " + Path.of("out/task/1-earlier-2"),
                        Path.of("out/task/1-earlier") + " held the same result");
        assertThat(results()).containsExactly("1", "1-earlier-2");
        assertThat(stored("1/scenario.yaml")).contains("First?");
        assertThat(stored("1-earlier-2/scenario.yaml")).contains("Second?");
        assertThat(ran("replay @out/task/1-earlier-2").code()).isZero();
    }

    @Test
    void alternatingSweepsKeepTwoFoldersWithTheirOwnFiles() throws Exception {
        String quick = SWEEP + " --set network.latency=1ms,2ms";
        String slow = SWEEP + " --set network.latency=3ms,4ms";
        inProject(quick);
        put("seeds-1-2/charts/quick.txt");
        inProject(slow);
        put("seeds-1-2/charts/talk/slow.txt");
        inProject(quick);
        inProject(slow);
        assertThat(results()).containsExactly("seeds-1-2", "seeds-1-2-earlier");
        assertThat(userFiles())
                .containsExactlyInAnyOrder(
                        "seeds-1-2/charts/talk/slow.txt", "seeds-1-2-earlier/charts/quick.txt");
    }

    @Test
    void anEarlierFolderThatTheUserWorksInStaysTheOnlyOne() throws Exception {
        run("week1/task.yaml");
        run("week2/task.yaml");
        put("1-earlier/notes.txt");
        run("week1/task.yaml");
        assertThat(run("week2/task.yaml")).containsPattern("which is now in out.task.1-earlier\\R");
        assertThat(results()).containsExactly("1", "1-earlier");
        assertThat(userFiles()).containsExactly("1-earlier/notes.txt");
    }

    @Test
    void anEarlierResultStaysIfItDiffersOrIsRead() throws Exception {
        run("week1/task.yaml");
        run("week2/task.yaml");
        run("week1/task.yaml --set network.latency=7ms");
        run("out/task/1-earlier");
        assertThat(results()).contains("1-earlier", "1-earlier-2");
        assertThat(stored("1-earlier/scenario.yaml")).contains("First?").doesNotContain("7ms");
    }

    @Test
    void twoFilesOfTheUserWithOneNameBothStay() throws Exception {
        inProject(SWEEP);
        put("seeds-1-2/charts/notes.txt");
        inProject(SWEEP + " --set cluster.nodes=5");
        Path earlier = project.resolve("out/task/seeds-1-2-earlier");
        Path away = Files.move(earlier, project.resolve("away"));
        inProject(SWEEP);
        Files.writeString(project.resolve("out/task/seeds-1-2/charts/notes.txt"), "newer");
        Files.move(away, earlier.resolveSibling("seeds-1-2-earlier-2"));
        inProject(SWEEP);
        assertThat(stored("seeds-1-2/charts/notes.txt")).isEqualTo("newer");
        assertThat(stored("seeds-1-2-earlier-2/charts/notes.txt")).isEqualTo("mine");
    }

    private void put(String path) throws IOException {
        Path file = project.resolve("out/task").resolve(path);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "mine");
    }

    private List<String> userFiles() throws IOException {
        Path all = project.resolve("out/task");
        try (Stream<Path> files = Files.walk(all)) {
            return files.map(file -> all.relativize(file).toString().replace('\\', '/'))
                    .filter(path -> path.endsWith(".txt"))
                    .toList();
        }
    }

    @Test
    void anEditedRunReplacesItsResultAfterARepetitionAndAMove() throws Exception {
        run("week1/task.yaml");
        run("out/task/1");
        project = Files.move(project, folder.resolve("moved"));
        write("week1", "Edited?");
        run("./week2/../week1/task.yaml --set duration=2s");
        assertThat(results()).containsExactly("1");
        assertThat(stored("1/scenario.yaml")).contains("Edited?");
    }

    @Test
    void theCatalogueDoesNotReplaceTheResultOfAFile() throws Exception {
        Files.writeString(project.resolve("dethroned-leader.yaml"), SCENARIO.formatted("Mine?"));
        run("dethroned-leader.yaml --seed 7");
        assertThat(run("dethroned-leader --variant local")).contains("7-earlier");
    }

    /** A result has no origin if its folder was chosen, or if an earlier release wrote it. */
    @Test
    void aResultWithoutAnOriginMovesUnlessItIsRepeated() throws Exception {
        ran("run @week1/task.yaml --no-report --out @out/task/1");
        run("week1/task.yaml");
        ran("run @week2/task.yaml --no-report --out @out/task/1");
        assertThat(results()).containsExactly("1");
        run("week1/task.yaml");
        assertThat(stored("1-earlier/scenario.yaml")).contains("Second?");
    }

    @Test
    void aSweepWithOtherOptionsMovesAside() throws Exception {
        inProject(SWEEP + " --set cluster.nodes=3,5");
        String runs = stored("seeds-1-2/sweep.jsonl");
        inProject(SWEEP);
        write("week1", "Edited?");
        inProject(SWEEP + " --shard 1/2");
        inProject(SWEEP);
        assertThat(results()).hasSize(3).contains("seeds-1-2", "seeds-1-2-earlier");
        assertThat(stored("seeds-1-2-earlier/sweep.jsonl")).isEqualTo(runs);
        assertThat(project.resolve("out/task/seeds-1-2-earlier/unfinished")).doesNotExist();
        assertThat(stored("seeds-1-2/sweep.jsonl")).hasLineCount(2);
    }

    /**
     * A test cannot mount a disk. But no folder can be made beside one with so long a name either.
     */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the path is too long")
    void aFolderThatCannotBeRenamedIsFilledInPlace() throws IOException {
        String name = "v".repeat(250);
        Path volume = project.resolve(name);
        Files.createDirectories(volume.resolve("lost+found"));
        Files.createDirectories(volume.resolve(".anachron.9999999999.new/charts"));
        assertThat(ran("sweep @week1/task.yaml --seeds 1..2 --out @" + name).code())
                .isZero();
        Files.writeString(volume.resolve("charts/mine.txt"), "mine");
        for (String out : List.of(name, "usual")) {
            assertThat(ran("sweep @week1/task.yaml --seeds 1..3 --out @" + out).code())
                    .isZero();
        }
        assertThat(names(volume))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                names(project.resolve("usual")).stream(), Stream.of("lost+found"))
                        .toList());
        assertThat(volume.resolve("sweep.jsonl"))
                .hasSameBinaryContentAs(project.resolve("usual/sweep.jsonl"));
        assertThat(volume.resolve("charts/mine.txt")).hasContent("mine");
    }

    @Test
    void aKilledMergeCanBeRepeatedButReplacesNoOtherUnfinishedSweep() throws Exception {
        for (int part = 1; part <= 2; part++) {
            ran("sweep @week1/task.yaml --seeds 1..4 --shard " + part + "/2 --out @p" + part);
        }
        ran("merge @p1 @p2 --out @whole");
        leaveUnfinished("whole", "killed");
        assertThat(ran("merge @p1 @p2 --out @killed").code()).isZero();
        assertThat(project.resolve("killed/sweep.jsonl"))
                .hasSameBinaryContentAs(project.resolve("whole/sweep.jsonl"));
        assertThat(names(project.resolve("killed"))).isEqualTo(names(project.resolve("whole")));

        leaveUnfinished("p1", "other");
        assertThat(ran("merge @p1 @p2 --out @other").err()).contains("is another one");
        assertThat(project.resolve("other/unfinished/cell-1.jsonl")).isNotEmptyFile();
    }

    private void leaveUnfinished(String sweep, String out) throws Exception {
        StoredSweep stored = StoredSweep.read(project.resolve(sweep));
        try (SweepFolder begun = SweepFolder.begin(project.resolve(out), stored.design(), false);
                StoredSweep.Lines lines = stored.lines()) {
            begun.add(0, lines.next());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no ulimit")
    void aSweepNeedsNoOpenFilePerSetting() throws Exception {
        int files = 60 + System.getProperty("java.class.path").split(":", -1).length;
        start(
                List.of("sh", "-c", "ulimit -n " + files + " && exec \"$@\"", "sh"),
                "sweep week1/task.yaml --seeds 1..1 --set script.1.write.x="
                        + IntStream.rangeClosed(1, files)
                                .mapToObj(Integer::toString)
                                .collect(Collectors.joining(",")));
        assertThat(stored("seeds-1-1/sweep.jsonl")).hasLineCount(files);
    }

    private void write(String week, String question) throws IOException {
        Files.writeString(
                Files.createDirectories(project.resolve(week)).resolve("task.yaml"),
                SCENARIO.formatted(question));
    }

    private String stored(String path) throws IOException {
        return Files.readString(project.resolve("out/task").resolve(path));
    }

    private List<String> results() throws IOException {
        return names(project.resolve("out/task"));
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> all = Files.list(parent)) {
            return all.map(child -> String.valueOf(child.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    /** A word that begins with @ is a path in the project. */
    private Ran ran(String command) {
        return Ran.of(Stream.of(command.split(" ", -1))
                .map(word -> word.startsWith("@")
                        ? project.resolve(word.substring(1)).toString()
                        : word)
                .toArray(String[]::new));
    }

    private String run(String scenario) throws Exception {
        return inProject("run " + scenario + " --no-report");
    }

    /** The default folder is below the working directory, which only a new process can have. */
    private String inProject(String command) throws Exception {
        return start(List.of(), command);
    }

    private String start(List<String> shell, String command) throws Exception {
        List<String> words = new ArrayList<>(shell);
        words.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        words.addAll(List.of(command.split(" ", -1)));
        Process process = new ProcessBuilder(words)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
