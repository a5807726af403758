package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.cli.Ran;
import dev.anachron.cli.Transcripts;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the README and the guides show is what the program does. */
class ReadmeTest {
    private final String readme = read(Path.of("../README.md"));
    private final String firstScenario = read(Path.of("../docs/guide/first-scenario.md"));

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** The pages that people read: the README and those that it leads to. */
    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
            return Stream.concat(Stream.of(Path.of("../README.md")), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
    }

    private static String block(String page, String language, String from) {
        Matcher matcher = Pattern.compile(
                        "```" + language + "\n(" + Pattern.quote(from) + ".*?)```", Pattern.DOTALL)
                .matcher(page);
        assertThat(matcher.find())
                .as("a %s block that begins with %s", language, from)
                .isTrue();
        return matcher.group(1);
    }

    private String myFirst() {
        return block(firstScenario, "yaml", "name: my-first");
    }

    @Test
    void theFirstScenarioMeetsItsExpectations() throws InvalidScenarioException {
        assertMet(new Source("my-first.yaml", myFirst()));
    }

    @Test
    void theTicketsAreSoldAsIsShown(@TempDir Path folder) throws Exception {
        String guide = read(Path.of("../docs/guide/transactions.md"));
        Source tickets = new Source("tickets.yaml", block(guide, "yaml", "name: tickets"));
        assertMet(tickets);
        Path file = Files.writeString(folder.resolve("tickets.yaml"), tickets.text());
        String out = folder.resolve("out").toString();
        assertThat(Ran.of("run", file.toString(), "--details", "--no-report", "--out", out)
                        .out())
                .contains(block(guide, "text", "$ ./anachron run tickets.yaml --details\n")
                        .lines()
                        .skip(1)
                        .collect(Collectors.joining("\n")));
    }

    private static void assertMet(Source source) throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(source, Overrides.NONE).scenario();
        List<Simulated> runs = scenario.variants().stream()
                .map(variant ->
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed())))
                .toList();
        for (Judged judged : Judgement.check(runs)) {
            assertThat(judged.expectations()).isNotEmpty();
            assertThat(judged.met()).as(judged.variant().name()).isTrue();
        }
    }

    @Test
    void theMessageForAMisspeltTargetIsTheOneShown() {
        String misspelt = myFirst().replace("crash: leader", "crash: laeder");
        assertThatThrownBy(() ->
                        ScenarioLoader.load(new Source("my-first.yaml", misspelt), Overrides.NONE))
                .isInstanceOfSatisfying(
                        InvalidScenarioException.class,
                        e -> assertThat(e.problems())
                                .singleElement()
                                .satisfies(problem -> assertThat(
                                                block(firstScenario, "text", "my-first.yaml:"))
                                        .isEqualTo(problem + "\n")));
    }

    @Test
    void theTranscriptIsTheOneTheProgramPrints() throws IOException {
        String golden = Transcripts.read("commands/summary.txt");
        block(readme, "text", "$ ./anachron run")
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst("Anachron [0-9.]+$", "Anachron VERSION"))
                .filter(line -> !line.startsWith("…"))
                .filter(line -> !line.startsWith("Result: ") && !line.startsWith("Report: "))
                .forEach(line -> assertThat(golden).contains(line));
    }

    @Test
    void theSweepSaysHowOftenAsItIsShown(@TempDir Path folder) {
        String out = Ran.of(
                        "sweep",
                        "dethroned-leader",
                        "--seeds",
                        "1..50",
                        "--out",
                        folder.resolve("out").toString())
                .out();
        String guide = read(Path.of("../docs/guide/sweeps.md"));
        assertThat(guide).contains("./anachron sweep dethroned-leader --seeds 1..50 ");
        assertThat(out).contains(block(guide, "text", "variant "));
    }

    @Test
    void theExplorationFindsWhatIsShown() throws IOException {
        String guide = read(Path.of("../docs/guide/explore.md"));
        assertThat(Transcripts.read("commands/explore.txt"))
                .contains(block(guide, "text", "raft, everything"))
                .contains(block(guide, "text", "forget-vote, everything"));
    }

    @Test
    void linksLeadSomewhere() throws IOException {
        for (Path page : pages()) {
            Matcher links = Pattern.compile("\\]\\((?!http)([^)#]+)").matcher(read(page));
            while (links.find()) {
                assertThat(page.resolveSibling(links.group(1)))
                        .as("a link of %s", page)
                        .exists();
            }
        }
    }
}
