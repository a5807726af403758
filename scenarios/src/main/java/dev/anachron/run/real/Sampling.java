package dev.anachron.run.real;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measure;
import dev.anachron.check.Verdict;
import dev.anachron.check.measure.Aborts;
import dev.anachron.check.measure.LostWrites;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.Windows;
import dev.anachron.report.Judged;
import dev.anachron.report.real.Quantity;
import dev.anachron.report.real.RunSample;
import dev.anachron.run.ClientJudgement;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Response;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Extracts the verdicts and numbers by which real and simulated runs are compared, using only what
 * clients saw and who led.
 */
final class Sampling {
    private static final double PERCENT = 100;

    private final Setup setup;
    private final Run run;
    private final Judged clientView;
    private final RealDurability durability;
    /** The number of aborted attempts, by the name of their transaction. */
    private final Map<String, Integer> aborts = new TreeMap<>();

    Sampling(String name, Setup setup, Run run, Optional<List<Operation>> lostWrites) {
        this.run = run;
        this.setup = setup;
        this.durability = RealDurability.of(run, lostWrites);
        this.clientView = withDurability(ClientJudgement.of(
                name, run.history(), run.faults(), setup.cluster().nodes(), run.simulatedNanos()));
        if (setup.cluster().transactions()) {
            run.trace().of(TraceEvent.Sent.class).forEach(sent -> {
                if (sent.message() instanceof Response.Busy busy) {
                    aborts.merge(TransactionNames.of(sent.to(), busy.serial()), 1, Integer::sum);
                }
            });
        }
    }

    private Judged withDurability(Judged judged) {
        List<Judged.Finding> findings = new ArrayList<>(judged.findings());
        findings.add(new Judged.Finding(
                Promise.DURABILITY, Checkers.DURABILITY.definition(), durability.verdict()));
        return new Judged(
                        judged.variant(),
                        judged.run(),
                        judged.dossier(),
                        findings,
                        replaced(judged, new LostWrites(), durability.lostWrites()),
                        List.of())
                .with(judged.odds());
    }

    private static List<Judged.Measured> replaced(Judged judged, Measure measure, double value) {
        return judged.measures().stream()
                .map(measured -> measured.measure().equals(measure)
                        ? new Judged.Measured(measure, value)
                        : measured)
                .toList();
    }

    /** The verdicts and measures of the history, with the writes that the servers lost. */
    Judged seen() {
        return clientView;
    }

    /** The changes of leader, in their order. */
    static List<TraceEvent.Noted> elections(Run run) {
        List<TraceEvent.Noted> elections = new ArrayList<>();
        long epoch = -1;
        for (RoleSpan led : new ClusterTimeline(run.trace()).elections()) {
            if (led.epoch() > epoch) {
                epoch = led.epoch();
                elections.add(led.began());
            }
        }
        return elections;
    }

    /** The results of those expectations that the run can decide. */
    List<Judged.Met> compare(List<Expectation> expectations) {
        if (succeeded().findAny().isEmpty()) {
            return List.of();
        }
        Judged known = comparable();
        Set<Subject> decided = new TreeSet<>(Subject.BY_KEY);
        known.findings().stream()
                .filter(finding -> finding.verdict().status() != Verdict.Status.UNKNOWN)
                .forEach(finding -> decided.add(finding.subject()));
        known.measures().stream()
                .filter(measure -> !Double.isNaN(measure.value()))
                .forEach(measure -> decided.add(measure.measure()));
        return expectations.stream()
                .filter(expectation -> decided.contains(expectation.subject()))
                .map(expectation -> Judgement.compare(expectation, known))
                .toList();
    }

    /**
     * The verdicts and measures for the comparison: aborts count single attempts, and an untested
     * durability is left out.
     */
    private Judged comparable() {
        List<Judged.Finding> findings = clientView.findings().stream()
                .filter(finding ->
                        finding.verdict().tested() || !finding.subject().equals(Promise.DURABILITY))
                .toList();
        return new Judged(
                clientView.variant(),
                clientView.run(),
                findings,
                replaced(clientView, new Aborts(), abortedAttempts()),
                List.of());
    }

    /**
     * The run's sample. A script of transactions that ran one statement at a time (lockstep) gives
     * outcomes, but no times.
     */
    RunSample sample(boolean lockstep) {
        Map<Subject, Verdict.Status> verdicts = new LinkedHashMap<>();
        comparable()
                .findings()
                .forEach(finding ->
                        verdicts.put(finding.subject(), finding.verdict().status()));
        if (run.history().operations().stream()
                .anyMatch(
                        operation -> !operation.isRead() && operation.outcome() == Outcome.INFO)) {
            // A change without an answer overlaps all later reads, of which a safe register then
            // promises nothing.
            verdicts.replace(Promise.SAFE, Verdict.Status.VALID, Verdict.Status.UNKNOWN);
        }
        if (succeeded().findAny().isEmpty()) {
            verdicts.replaceAll((name, status) -> Verdict.Status.UNKNOWN);
        }
        boolean missed = faultMissed();
        return lockstep
                ? new RunSample(verdicts, Map.of(), script(), List.of(), missed)
                : new RunSample(verdicts, numbers(), new TreeMap<>(), windows(), missed);
    }

    private boolean faultMissed() {
        long planned = setup.faults().stream()
                .filter(fault -> fault.fault().type() != FaultType.TIMEOUT)
                .count();
        return planned
                > run.faults().stream()
                        .filter(fault -> fault.type() != FaultType.TIMEOUT
                                && fault.nobody().isEmpty())
                        .map(FaultReport::planned)
                        .distinct()
                        .count();
    }

    private SortedMap<String, RunSample.Scripted> script() {
        SortedMap<String, RunSample.Scripted> script = new TreeMap<>();
        TransactionNames.of(run.history()).forEach((name, operation) -> {
            List<Action> actions =
                    operation.value() instanceof Value.Actions done ? done.actions() : List.of();
            List<Action> reads = actions.stream()
                    .filter(action -> !action.kind().writes())
                    .map(read -> new Action(read.kind(), read.key(), read.value(), 0, ""))
                    .toList();
            script.put(
                    name,
                    new RunSample.Scripted(
                            operation.outcome(), aborts.getOrDefault(name, 0), reads));
        });
        return script;
    }

    private Map<Quantity, Double> numbers() {
        Map<Quantity, Double> numbers = new TreeMap<>();
        if (faultsNanos().findAny().isPresent()) {
            numbers.put(Quantity.FAILOVER, failoverMillis());
            numbers.put(Quantity.WRITE_PAUSE, writePauseMillis());
        }
        numbers.put(Quantity.LOST_WRITES, durability.lostWrites());
        numbers.put(Quantity.STALE_SHARE, stalePercent(Staleness.of(clientView.dossier())));
        double aborted = abortedAttempts();
        numbers.put(
                Quantity.ABORTED_SHARE,
                PERCENT * aborted / (aborted + (double) succeeded().count()));
        numbers.put(Quantity.READ_LATENCY, medianMillis(succeeded().filter(Operation::isRead)));
        numbers.put(
                Quantity.WRITE_LATENCY,
                medianMillis(succeeded().filter(operation -> !operation.isRead())));
        numbers.values().removeIf(value -> value.isNaN());
        return numbers;
    }

    private double abortedAttempts() {
        return IsolationChecker.judges(run.history())
                ? aborts.values().stream().mapToInt(count -> count).sum()
                : Double.NaN;
    }

    /**
     * The moments of the faults. Early timeouts are left out, since they only choose the first
     * leader.
     */
    private LongStream faultsNanos() {
        return run.faults().stream()
                .filter(fault -> fault.type() != FaultType.TIMEOUT)
                .mapToLong(FaultReport::atNanos);
    }

    private double failoverMillis() {
        return elections(run).stream()
                .skip(1)
                .flatMapToLong(election -> faultsNanos()
                        .map(atNanos -> election.atNanos() - atNanos)
                        .filter(nanos -> nanos >= 0)
                        .min()
                        .stream())
                .mapToDouble(SimTime::toMillis)
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
    }

    /**
     * The longest pause of writes. It counts from the first acknowledgement, since simulated nodes
     * begin without a leader.
     */
    private double writePauseMillis() {
        List<Operation> changes = run.history().operations().stream()
                .filter(operation -> !operation.isRead())
                .toList();
        long[] ends = changes.stream()
                .filter(Operation::ok)
                .mapToLong(Operation::returnedNanos)
                .sorted()
                .toArray();
        if (ends.length == 0) {
            return changes.isEmpty() ? Double.NaN : SimTime.toMillis(run.simulatedNanos());
        }
        // The pause also lasts while a writer waits in vain for a read.
        Set<NodeId> writers = changes.stream().map(Operation::client).collect(Collectors.toSet());
        long waitedNanos = run.history().operations().stream()
                .filter(operation -> !operation.ok() && writers.contains(operation.client()))
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElse(0);
        long longest =
                Math.max(0, Math.min(run.simulatedNanos(), waitedNanos) - ends[ends.length - 1]);
        for (int i = 1; i < ends.length; i++) {
            longest = Math.max(longest, ends[i] - ends[i - 1]);
        }
        return SimTime.toMillis(longest);
    }

    private List<RunSample.Window> windows() {
        Windows windows = Windows.of(run);
        Map<Integer, List<Operation>> ended = succeeded()
                .collect(Collectors.groupingBy(operation -> windows.at(operation.returnedNanos())));
        Map<Integer, List<ReadStaleness>> reads = Staleness.of(clientView.dossier()).stream()
                .collect(Collectors.groupingBy(read -> windows.at(read.read().returnedNanos())));
        List<RunSample.Window> all = new ArrayList<>();
        for (int i = 0; i < windows.count(); i++) {
            List<Operation> within = ended.getOrDefault(i, List.of());
            double from = OverTime.seconds(windows.fromNanos(i));
            double to = OverTime.seconds(windows.toNanos(i));
            long writes =
                    within.stream().filter(operation -> !operation.isRead()).count();
            all.add(new RunSample.Window(
                    (from + to) / 2,
                    (double) writes / (to - from),
                    medianMillis(within.stream()),
                    stalePercent(reads.getOrDefault(i, List.of()))));
        }
        return all;
    }

    private Stream<Operation> succeeded() {
        return run.history().operations().stream().filter(Operation::ok);
    }

    private static double stalePercent(List<ReadStaleness> reads) {
        return PERCENT
                * (double) reads.stream().filter(ReadStaleness::stale).count()
                / reads.size();
    }

    private static double medianMillis(Stream<Operation> operations) {
        long[] nanos = operations.mapToLong(Operation::latencyNanos).sorted().toArray();
        return nanos.length == 0 ? Double.NaN : SimTime.toMillis(nanos[(nanos.length - 1) / 2]);
    }
}
