package dev.anachron.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.report.search.SearchOutcome;
import dev.anachron.scenario.Expectation.Written;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.RunLine.Failed;
import dev.anachron.sweep.RunLine.How;
import dev.anachron.sweep.RunLine.Ran;
import dev.anachron.sweep.RunLine.Unmet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is counted of a cell's runs. */
class TallyTest {
    private static final Cell CELL = new Cell(
            "base",
            List.of(),
            List.of(
                    new Cell.Expected(Written.read("linearizable: holds"), false),
                    new Cell.Expected(Written.read("stale-reads: > 0"), true)));

    private final Tally tally = new Tally(CELL);

    private void run(long seed, RunLine.Ending ending) {
        tally.add(new RunLine("base", List.of(), seed, ending, "run " + seed));
    }

    private static Ran ran(List<String> violated, double latency, Unmet... unmet) {
        SortedMap<String, Double> measures = new TreeMap<>();
        measures.put("latency.read.p99", latency);
        return new Ran(
                "hash",
                10,
                false,
                List.of(),
                violated,
                List.of(),
                measures,
                List.of(unmet),
                List.of(),
                new TreeMap<>(),
                List.of(),
                new RunMarks(List.of(), new TreeMap<>()),
                new TableNumbers(List.of(), new TreeMap<>(), List.of(), null),
                null);
    }

    @Test
    void promisesNumbersAndFailures() {
        run(1, ran(List.of(), 1));
        run(
                2,
                ran(
                        List.of("linearizable"),
                        2,
                        new Unmet("linearizable: holds", "violated", false)));
        run(3, new Failed(How.HUNG, "it took too long"));
        run(4, ran(List.of(), Double.POSITIVE_INFINITY));

        assertThat(tally.runs()).isEqualTo(4);
        assertThat(tally.ended()).isEqualTo(3);
        assertThat(tally.violated(Promise.LINEARIZABLE)).isEqualTo(new Share(1, 3));
        assertThat(tally.violated(Promise.CAUSAL)).isEqualTo(new Share(0, 3));
        assertThat(of(tally.failed(), "hung").first())
                .containsExactly(new Tally.Example(3, "run 3"));
        Spread latency = of(tally.measures(), "latency.read.p99");
        assertThat(latency.count()).isEqualTo(2);
        assertThat(latency.endless()).isEqualTo(1);
        assertThat(latency.mean()).isEqualTo(1.5);
        assertThat(tally.expectations())
                .extracting(Tally.ExpectationResult::outcome)
                .containsExactly(SearchOutcome.NOT_MET, SearchOutcome.MET);
    }

    /** Of ten runs. */
    @ParameterizedTest(name = "unmet by {0}, undecided {1}: always {2}, sometimes {3}")
    @CsvSource({
        " 0,  0, MET,       MET",
        " 1,  0, NOT_MET,   MET",
        " 0,  1, UNDECIDED, MET",
        " 1,  1, NOT_MET,   MET",
        "10,  0, NOT_MET,   NOT_MET",
        " 9,  1, NOT_MET,   UNDECIDED",
        " 0, 10, UNDECIDED, UNDECIDED"
    })
    void alwaysAndSometimes(
            int unmet, int undecided, SearchOutcome always, SearchOutcome sometimes) {
        for (int seed = 1; seed <= 10; seed++) {
            boolean open = seed <= undecided;
            boolean not = seed > undecided && seed <= undecided + unmet;
            run(
                    seed,
                    open || not
                            ? ran(
                                    List.of(),
                                    1,
                                    new Unmet("linearizable: holds", "", open),
                                    new Unmet("stale-reads: > 0", "", open))
                            : ran(List.of(), 1));
        }
        assertThat(tally.expectations())
                .extracting(Tally.ExpectationResult::outcome)
                .containsExactly(always, sometimes);
    }

    @Test
    void noRunAtAllDecidesNothing() {
        assertThat(tally.expectations())
                .extracting(Tally.ExpectationResult::outcome)
                .containsOnly(SearchOutcome.UNDECIDED);
    }

    @Test
    void aHundredThousandRunsAreNoMoreThanTheirNumbers() {
        LongStream.rangeClosed(1, 100_000)
                .forEach(seed -> run(seed, ran(List.of("pram"), (double) seed)));
        assertThat(of(tally.violated(), Promise.PRAM).first()).hasSize(Tally.EXAMPLES);
        Spread spread = of(tally.measures(), "latency.read.p99");
        assertThat(spread.mean()).isCloseTo(50_000.5, within(1e-6));
        assertThat(spread.moments().deviation()).isCloseTo(28_867.66, within(0.01));
        assertThat(spread.percentile(95)).isCloseTo(95_000, within(95.0));
        assertThat(spread.least()).isEqualTo(1);
        assertThat(spread.most()).isEqualTo(100_000);
    }

    @Test
    void seedBySeed() {
        List<RunLine> base = List.of(line(1, "linearizable", 10), line(2, "linearizable", 12));
        List<RunLine> other = List.of(line(1, "", 7), line(2, "linearizable", 8));
        Paired paired = Paired.of(CELL, base.iterator(), CELL, other.iterator());
        assertThat(paired.pairs()).isEqualTo(2);
        assertThat(of(paired.measures(), "latency.read.p99").mean()).isEqualTo(-3.5);
        assertThat(of(paired.measures(), "latency.read.p99").half())
                .isCloseTo(12.706205 * 0.5, within(1e-6));
        assertThat(of(paired.promises(), Promise.LINEARIZABLE).baseAlone()).isEqualTo(1);
        assertThat(of(paired.promises(), Promise.LINEARIZABLE).otherAlone()).isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.POSITIVE_INFINITY, Double.NaN})
    void aRunWithoutANumberLeavesNoMeanOfTheOtherPairs(double latency) {
        List<RunLine> base = List.of(line(1, "", 10), line(2, "", latency), line(3, "", 12));
        List<RunLine> other = List.of(line(1, "", 7), line(2, "", 8), line(3, "", 9));

        Paired paired = Paired.of(CELL, base.iterator(), CELL, other.iterator());

        assertThat(of(paired.measures(), "latency.read.p99").mean()).isNaN();
        assertThat(of(paired.measures(), "latency.read.p99").half()).isNaN();
    }

    private static <K, V> V of(Map<K, V> map, K key) {
        return Objects.requireNonNull(map.get(key), key::toString);
    }

    private static RunLine line(long seed, String violated, double latency) {
        List<String> broken = violated.isEmpty() ? List.of() : List.of(violated);
        return new RunLine("base", List.of(), seed, ran(broken, latency), "");
    }

    @Test
    void theMedianOfCountsIsACount() {
        Spread elections = new Spread();
        List.of(1.0, 2.0, 3.0).forEach(elections::add);
        assertThat(elections.percentile(50)).isEqualTo(2);
    }
}
