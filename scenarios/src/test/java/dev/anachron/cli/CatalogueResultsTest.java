package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Golden;
import dev.anachron.Sample;
import dev.anachron.base.Digits;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.run.LongTranscript;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.report.text.Texts;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.blame.Blaming;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.subject.Trait;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * The transcripts of the catalogue, and tables of its verdicts and numbers.
 * {@code -Danachron.golden=rewrite} leaves the tables alone, so that a new sentence cannot hide a
 * new result; {@code -Danachron.results=rewrite} writes them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("brief")
class CatalogueResultsTest {
    /** Of a distribution, the median, the 99th percentile and the maximum are enough. */
    private static final Pattern FURTHER_STATISTIC =
            Pattern.compile(".*\\.(mean|p10|p90|p95|p999|3|5|10)");

    /** The scenarios for the README's test command. */
    private static final List<String> BRIEF =
            List.of("async-failover", "dethroned-leader", "write-skew");

    private final List<String> verdicts =
            new ArrayList<>(List.of("scenario\tvariant\tviolated\tundecided\tholds, tested"));
    private final List<String> numbers = new ArrayList<>(List.of("scenario\tvariant\tnumbers"));
    private final List<String> shown =
            new ArrayList<>(List.of("scenario\tvariant\theadline\tfirst picture\tits captions"));
    private final Map<String, String> transcripts = new TreeMap<>();
    private final Map<String, List<String>> slides = new TreeMap<>();
    private final List<String> withoutCause = new ArrayList<>();
    private final List<String> warning = new ArrayList<>();
    private final List<String> missingHarms = new ArrayList<>();

    private final List<String> names =
            Sample.namedOr(Sample.isBrief() ? BRIEF : new Library().names());

    @BeforeAll
    void simulateEachVariantOnce() throws Exception {
        Library library = new Library();
        for (String name : names) {
            Scenario scenario = ScenarioLoader.load(
                            library.find(name),
                            new Overrides(List.of(), null, WholeCatalogue.variants(name)))
                    .scenario();
            Report report = Runs.report(
                    scenario,
                    Simulation::run,
                    Progress.NONE,
                    judged -> judged,
                    new Runs.Maker("", ""));
            List<Judged> variants = report.variants();
            transcripts.put(name, transcript(report));
            Screen.missingHarms(report).forEach(harm -> missingHarms.add(name + ": " + harm));
            Report watched = Runs.shown(report);
            shown.addAll(firstScreens(name, watched));
            SlideContent.of(watched)
                    .forEach(slide -> slides.put(name + " " + slide.file(), slide.notices()));
            if (SelfWarnings.areIn(report)) {
                warning.add(name);
            }
            for (Judged judged : variants) {
                String row = name + "\t" + judged.variant().name() + "\t";
                verdicts.add(row + verdicts(judged));
                numbers.add(row + numbers(judged));
            }
            // FaultsMatterTest covers the faults that are there for an outage.
            if (!scenario.told().about().has(Trait.OF_WAITS) && needsNoFault(variants)) {
                withoutCause.add(name);
            }
        }
    }

    @Test
    void verdictsAndNumbersAreAsTheyWere() throws IOException {
        boolean rewrites = "rewrite".equals(System.getProperty("anachron.results"));
        compare("verdicts.tsv", verdicts, rewrites);
        compare("numbers.tsv", numbers, rewrites);
    }

    @Test
    void headlinesAndFirstPicturesAreAsTheyWere() throws IOException {
        compare("shown.tsv", shown, Golden.isRewritten());
    }

    @Test
    void everyHarmOfTheFullTableIsOnTheScreen() {
        assertThat(missingHarms).isEmpty();
    }

    /** A name that finds nothing, an unknown field and too many arrows each give a notice. */
    @Test
    void everyAimedSlideFindsItsRequestsWithoutANotice() {
        assertThat(slides)
                .containsKey("dethroned-leader slide-1")
                .allSatisfy((slide, notices) -> assertThat(notices).as(slide).isEmpty());
    }

    /**
     * A diagram has no captions of its own, so the beginning of its description takes their place.
     */
    private static List<String> firstScreens(String name, Report report) {
        PageView page = PageView.of(report, film -> "");
        List<String> rows = new ArrayList<>(
                List.of(name + "\t(answer)\t" + page.bareAnswer().replace('\n', ' ')));
        for (VariantView variant : page.variants()) {
            SummaryPicture picture = variant.glance();
            String captions = picture.captions().isEmpty()
                    ? Texts.opening(picture.drawing().description().replace('\n', ' '), 200)
                    : picture.captions().stream()
                            .map(one -> (one.text() + " " + one.wrong()).strip())
                            .collect(Collectors.joining("; "));
            rows.add(String.join(
                    "\t",
                    name,
                    variant.row().name(),
                    variant.row().mark().text(),
                    picture.kind().name(),
                    captions));
        }
        return rows;
    }

    @TestFactory
    Stream<DynamicTest> transcriptsAreAsTheyWere() {
        return transcripts.entrySet().stream()
                .map(one -> DynamicTest.dynamicTest(
                        one.getKey(),
                        () -> Transcripts.compare("run/" + one.getKey() + ".txt", one.getValue())));
    }

    @Test
    void aScenarioWarnsAboutItselfOnlyIfThatIsItsLesson() {
        assertThat(warning).isSubsetOf(SelfWarnings.LESSONS.keySet());
        assertThat(SelfWarnings.LESSONS.keySet())
                .filteredOn(name -> names.contains(name) && !WholeCatalogue.isInPart(name))
                .isSubsetOf(warning);
    }

    /** What {@code run --details} prints, without its heading and paths. */
    private static String transcript(Report report) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        new LongTranscript(new Terminal(out, out, false), report).print();
        return text.toString().replace(System.lineSeparator(), "\n");
    }

    /**
     * A newcomer takes the faults of a scenario for the cause. So {@code blame} must name one for a
     * violation that it shows.
     */
    @Test
    void anExpectedViolationNeedsAFault() {
        assertThat(withoutCause)
                .as("violations that happen without any fault, too")
                .isEmpty();
    }

    private static boolean needsNoFault(List<Judged> variants) {
        boolean violated = false;
        for (Judged judged : variants) {
            Variant variant = judged.variant();
            if (!variant.setup().faults().isEmpty()
                    && variant.expectations().stream()
                            .anyMatch(one -> one.demand() instanceof Expectation.Violated)) {
                Blame blame = Blaming.of(judged).blame();
                if (blame != null && !blame.needsNone()) {
                    return false;
                }
                violated |= blame != null;
            }
        }
        return violated;
    }

    private static String verdicts(Judged judged) {
        return String.join(
                "\t",
                promises(judged, verdict -> verdict.status() == Status.INVALID),
                promises(judged, verdict -> verdict.status() == Status.UNKNOWN),
                promises(judged, verdict -> verdict.status() == Status.VALID && verdict.tested()));
    }

    private static String promises(Judged judged, Predicate<Verdict> which) {
        String names = judged.findings().stream()
                .filter(finding -> which.test(finding.verdict()))
                .map(finding -> finding.subject().key())
                .collect(Collectors.joining(" "));
        return names.isEmpty() ? "-" : names;
    }

    private static String numbers(Judged judged) {
        return judged.measures().stream()
                .filter(one -> !Double.isNaN(one.value())
                        && !FURTHER_STATISTIC.matcher(one.measure().key()).matches())
                .map(one -> one.measure().key() + "="
                        + (Double.isFinite(one.value())
                                ? Digits.text(one.value(), 3)
                                : one.value()))
                .collect(Collectors.joining(" "));
    }

    /** Compares the heading, and the rows of the scenarios that ran. */
    private void compare(String table, List<String> rows, boolean rewrites) throws IOException {
        Path file = Transcripts.FOLDER.resolve(table);
        List<String> catalogue = new Library().names();
        Predicate<String> ran =
                row -> names.contains(scenarioOf(row)) || !catalogue.contains(scenarioOf(row));
        if (rewrites) {
            Files.writeString(
                    file,
                    Stream.concat(
                                    rows.stream(),
                                    Files.readAllLines(file).stream().filter(ran.negate()))
                            .sorted(Comparator.comparingInt(
                                    row -> catalogue.indexOf(scenarioOf(row))))
                            .collect(Collectors.joining("\n", "", "\n")));
        }
        List<String> kept = Files.readAllLines(file).stream().filter(ran).toList();
        assertThat(rows)
                .filteredOn(row -> !kept.contains(row))
                .as("rows that %s lacks", table)
                .isEmpty();
        assertThat(rows).hasSameSizeAs(kept);
    }

    private static String scenarioOf(String row) {
        return row.split("\t", -1)[0];
    }
}
