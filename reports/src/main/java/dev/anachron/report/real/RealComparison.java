package dev.anachron.report.real;

import dev.anachron.check.Verdict;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.content.HistoryReport;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The results of a scenario on real servers and in the simulation (the two sides), with the rules
 * for when their verdicts, numbers and transactions disagree.
 *
 * @param version Anachron's version
 */
public record RealComparison(
        Scenario scenario, String version, String command, List<Variant> variants) {
    /**
     * A real median agrees if it is within this factor of the simulated one, or inside the range of
     * the seeds.
     */
    public static final double FACTOR = 1.5;

    /**
     * A run on real servers.
     *
     * @param expectations the expectations that the run's history can decide
     * @param errors how often the clients got each error
     * @param logs the output of each server
     * @param historyEdn the run's operations and faults in Jepsen's format
     * @param lateNanos the longest time by which the machine delayed an event
     */
    public record RealRun(
            HistoryReport report,
            RunSample sample,
            List<Judged.Met> expectations,
            SortedMap<String, Integer> errors,
            SortedMap<String, String> logs,
            String historyEdn,
            long lateNanos) {
        boolean leftUntested(Subject promise) {
            return report.judged().findings().stream()
                    .anyMatch(finding -> finding.subject().equals(promise)
                            && !finding.verdict().tested()
                            && !report.deciding().contains(finding));
        }
    }

    /** The verdicts on a promise, run by run. */
    public record Promise(
            Subject subject, List<Verdict.Status> real, List<Verdict.Status> simulated) {
        public boolean isDecided() {
            return Stream.of(real, simulated)
                    .allMatch(side ->
                            side.stream().anyMatch(status -> status != Verdict.Status.UNKNOWN));
        }

        /** Whether a real run got a verdict that no seed gets. */
        public boolean disagrees() {
            return isDecided()
                    && real.stream()
                            .anyMatch(status -> status != Verdict.Status.UNKNOWN
                                    && !simulated.contains(status));
        }
    }

    /** The values of some runs, in ascending order; at least one. */
    public record Range(List<Double> values) {
        public double least() {
            return values.getFirst();
        }

        public double most() {
            return values.getLast();
        }

        public double median() {
            return (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
        }
    }

    /** A number on both sides. */
    public record Measurement(Quantity quantity, Range real, Range simulated) {
        public boolean disagrees() {
            return real.median() < Math.min(simulated.least(), simulated.median() / FACTOR)
                    || real.median() > Math.max(simulated.most(), simulated.median() * FACTOR);
        }
    }

    /** The different ways in which a transaction of a script went. */
    public record Transaction(
            String name, List<RunSample.Scripted> real, List<RunSample.Scripted> simulated) {
        public boolean disagrees() {
            return !simulated.containsAll(real);
        }
    }

    /** An expectation with its result in each real run that can decide it. */
    public record Expected(Expectation expectation, List<Judged.Met> results) {
        /**
         * Whether a real run missed the expectation. A few runs cannot refute what is expected for
         * some seeds only.
         */
        public boolean isRefuted() {
            return expectation.sense() == Expectation.Sense.ALWAYS
                    && results.stream().anyMatch(met -> !met.met());
        }
    }

    /**
     * One variant on both sides.
     *
     * @param server the real server's name and version
     * @param leftOut what the model is known to leave out
     */
    public record Variant(
            Scenario.Variant written,
            String server,
            List<String> leftOut,
            List<RealRun> runs,
            List<RunSample> simulated) {
        public String name() {
            return written.name();
        }

        public List<RunSample> real() {
            return runs.stream().map(RealRun::sample).toList();
        }

        /** Whether any real operation succeeded. */
        public boolean wasServed() {
            return runs.stream()
                    .flatMap(run -> run.report().judged().operations().stream())
                    .anyMatch(Operation::ok);
        }

        /** The folder of a real run, by its index. */
        public String folder(int run) {
            return name() + "/" + (run + 1) + "/";
        }

        /** The promises of both sides, without the minor ones that no real run put to the test. */
        public List<Promise> promises() {
            return paired(RunSample::verdicts, Promise::new).stream()
                    .filter(promise ->
                            !runs.stream().allMatch(run -> run.leftUntested(promise.subject())))
                    .toList();
        }

        public List<Measurement> measurements() {
            return paired(
                            RunSample::numbers,
                            (quantity, real, seeds) ->
                                    new Measurement(quantity, range(real), range(seeds)))
                    .stream()
                    .filter(measurement -> Double.isFinite(Math.min(
                            measurement.real().least(), measurement.simulated().least())))
                    .toList();
        }

        public List<Transaction> script() {
            return paired(
                    RunSample::script,
                    (name, real, seeds) -> new Transaction(
                            name,
                            real.stream().distinct().toList(),
                            seeds.stream().distinct().toList()));
        }

        public List<Expected> expectations() {
            return written.expectations().stream()
                    .map(expectation -> new Expected(
                            expectation,
                            runs.stream()
                                    .flatMap(run -> run.expectations().stream())
                                    .filter(met -> met.expectation().equals(expectation))
                                    .toList()))
                    .toList();
        }

        /**
         * The names of the promises, transactions and numbers on which the sides disagree, without
         * latencies.
         */
        public List<String> disagreements() {
            return Stream.of(
                            promises().stream()
                                    .filter(Promise::disagrees)
                                    .map(promise -> promise.subject().key()),
                            script().stream().filter(Transaction::disagrees).map(Transaction::name),
                            measurements().stream()
                                    .filter(measurement -> measurement.disagrees()
                                            && !measurement.quantity().dependsOnMachine())
                                    .map(measurement -> measurement.quantity().words()))
                    .flatMap(names -> names)
                    .toList();
        }

        private interface Pairing<K, V, R> {
            R of(K key, List<V> real, List<V> simulated);
        }

        /** A row for each key that both sides have. */
        private <K, V, R> List<R> paired(
                Function<RunSample, Map<K, V>> part, Pairing<K, V, R> row) {
            BiFunction<List<RunSample>, K, List<V>> values = (side, key) -> side.stream()
                    .flatMap(sample -> Stream.ofNullable(part.apply(sample).get(key)))
                    .toList();
            return real().stream()
                    .flatMap(sample -> part.apply(sample).keySet().stream())
                    .distinct()
                    .filter(key -> !values.apply(simulated, key).isEmpty())
                    .map(key ->
                            row.of(key, values.apply(real(), key), values.apply(simulated, key)))
                    .toList();
        }

        private static Range range(List<Double> values) {
            return new Range(values.stream().sorted().toList());
        }
    }
}
