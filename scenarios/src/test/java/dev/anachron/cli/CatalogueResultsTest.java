package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Digits;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Waits;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Blame;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.Blaming;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The verdicts and numbers of the catalogue, without any wording. {@code -Danachron.golden=rewrite} leaves these tables
 * alone, so that a new sentence cannot hide a new result; {@code -Danachron.results=rewrite} writes them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class CatalogueResultsTest {
    /** Of a distribution, the median, the 99th percentile and the maximum are enough. */
    private static final Pattern FURTHER_STATISTIC =
            Pattern.compile(".*\\.(mean|p10|p90|p95|p999|3|5|10)");

    private final List<String> verdicts =
            new ArrayList<>(List.of("scenario\tvariant\tviolated\tundecided\tholds, tested"));
    private final List<String> numbers = new ArrayList<>(List.of("scenario\tvariant\tnumbers"));
    private final List<String> otherHashes = new ArrayList<>();
    private final List<String> withoutCause = new ArrayList<>();

    @BeforeAll
    void simulateEachVariantOnce() throws Exception {
        Library library = new Library();
        for (String name : library.names()) {
            Scenario scenario =
                    ScenarioLoader.load(library.find(name), Overrides.NONE).scenario();
            List<Judged> variants = Judgement.check(scenario.variants().stream()
                    .filter(variant -> WholeCatalogue.runs(name, variant.name()))
                    .map(variant -> new Simulated(
                            variant, Simulation.run(variant.setup(), scenario.seed())))
                    .toList());
            String transcript = Transcripts.read("run/" + name + ".txt");
            for (Judged judged : variants) {
                String row = name + "\t" + judged.variant().name() + "\t";
                verdicts.add(row + verdicts(judged));
                numbers.add(row + numbers(judged));
                if (!transcript.contains(judged.run().trace().hash())) {
                    otherHashes.add(row);
                }
            }
            // FaultsMatterTest covers the faults that are there for an outage.
            if (!Waits.isAbout(scenario.told().about()) && needsNoFault(variants)) {
                withoutCause.add(name);
            }
        }
    }

    @Test
    void verdictsAndNumbersAreAsTheyWere() throws IOException {
        compare("verdicts.tsv", verdicts);
        compare("numbers.tsv", numbers);
    }

    @Test
    void hashesAreThoseOfTheTranscripts() {
        assertThat(otherHashes).isEmpty();
    }

    /** A newcomer takes the faults of a scenario for the cause. So {@code blame} must name one for a violation that it shows. */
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
                .map(Judged.Finding::checker)
                .collect(Collectors.joining(" "));
        return names.isEmpty() ? "-" : names;
    }

    private static String numbers(Judged judged) {
        return judged.measures().stream()
                .filter(one -> !Double.isNaN(one.value())
                        && !FURTHER_STATISTIC.matcher(one.measure()).matches())
                .map(one -> one.measure() + "="
                        + (Double.isFinite(one.value())
                                ? Digits.text(one.value(), 3)
                                : one.value()))
                .collect(Collectors.joining(" "));
    }

    private static void compare(String table, List<String> rows) throws IOException {
        Path file = Transcripts.FOLDER.resolve(table);
        if ("rewrite".equals(System.getProperty("anachron.results"))) {
            Files.writeString(file, String.join("\n", rows) + "\n");
        }
        List<String> kept = Files.readAllLines(file);
        assertThat(rows)
                .filteredOn(row -> !kept.contains(row))
                .as("rows that %s lacks", table)
                .isEmpty();
        assertThat(rows).hasSameSizeAs(kept);
    }
}
