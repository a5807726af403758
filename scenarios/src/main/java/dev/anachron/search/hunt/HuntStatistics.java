package dev.anachron.search.hunt;

import dev.anachron.engine.Run;
import dev.anachron.fault.disk.DiskFault;
import dev.anachron.history.Operation;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.search.Doubt;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.subject.Subject;

import java.io.Serializable;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts what the runs of a hunt have tried: faults, tested promises and states. If nothing fails,
 * it says why the runs may prove too little.
 */
public final class HuntStatistics implements Serializable {

    private static final long serialVersionUID = 1L;

    private long runs;
    private long undecided;
    /** The runs that could have shown a failure. */
    private long meaningfulRuns;

    private long events;
    private long operations;
    private final TreeSet<Integer> sizes = new TreeSet<>();
    private final TreeMap<String, Long> faults = new TreeMap<>();
    private final TreeMap<String, Long> tested = new TreeMap<>();
    private final HashSet<Long> states = new HashSet<>();
    private final EnumSet<Situation> situations = EnumSet.noneOf(Situation.class);
    private final TreeSet<String> messages = new TreeSet<>();

    /** Counts an experiment that the scenario could not take. */
    void addInvalid() {
        runs++;
        undecided++;
    }

    /** Counts a run, whose set-up begins with the faults that the hunt has drawn. */
    void add(List<RandomFault> drawn, Setup setup, RunResult result) {
        runs++;
        undecided += result instanceof RunResult.OutOfBudget ? 1 : 0;
        Setup.Cluster cluster = setup.cluster();
        sizes.add(cluster.nodes().size() - cluster.shards().routers().size());
        Assessment ended = result.assessment();
        if (ended != null) {
            Run run = ended.run();
            List<String> promises = Subject.keys(ended.tested());
            promises.forEach(promise -> tested.merge(promise, 1L, Long::sum));
            meaningfulRuns += !promises.isEmpty() && hasWorked(run) ? 1 : 0;
            events += run.events();
            operations += run.history().operations().size();
            for (FaultReport fault : run.faults()) {
                if (fault.hadEffect() && fault.planned() < drawn.size()) {
                    faults.merge(drawn.get(fault.planned()).kind().text(), 1L, Long::sum);
                    if (setup.faults().get(fault.planned()).fault() instanceof DiskFault disk) {
                        situations.add(
                                disk.failureModes().contains(FailureMode.STORAGE_LOSS)
                                        ? Situation.DAMAGED_DISK
                                        : Situation.SLOW_DISK);
                    }
                }
            }
        }
    }

    /** Whether the cluster did any work. A run in which it did none tests little. */
    private static boolean hasWorked(Run run) {
        List<Operation> operations = run.history().operations();
        return operations.isEmpty()
                ? run.messages().sent() > 0
                : operations.stream().anyMatch(Operation::ok);
    }

    /** Why these runs prove too little, if the user named these promises. */
    List<Doubt> doubts(List<String> named) {
        return Stream.concat(
                        Doubt.of(runs, undecided, faults.isEmpty() ? 0 : meaningfulRuns).stream(),
                        named.stream()
                                .filter(promise -> !tested.containsKey(promise))
                                .map(Doubt.Untested::new))
                .toList();
    }

    void reached(Coverage coverage) {
        states.addAll(coverage.states());
        situations.addAll(coverage.situations);
        messages.addAll(coverage.vocabulary.types());
    }

    Set<Situation> situations() {
        return situations;
    }

    /** The types that were sent. */
    Set<String> messages() {
        return messages;
    }

    void add(HuntStatistics round) {
        runs += round.runs;
        undecided += round.undecided;
        meaningfulRuns += round.meaningfulRuns;
        events += round.events;
        operations += round.operations;
        sizes.addAll(round.sizes);
        round.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
        round.tested.forEach((promise, count) -> tested.merge(promise, count, Long::sum));
        states.addAll(round.states);
        situations.addAll(round.situations);
        messages.addAll(round.messages);
    }

    public long runs() {
        return runs;
    }

    /**
     * The runs that were too long, too hard for a checker, or ended by an exception that is not
     * judged.
     */
    public long undecided() {
        return undecided;
    }

    public long events() {
        return events;
    }

    public long operations() {
        return operations;
    }

    /** The numbers of nodes. */
    public Set<Integer> sizes() {
        return Collections.unmodifiableSet(sizes);
    }

    /** By kind, the faults that had an effect. */
    public SortedMap<String, Long> faults() {
        return Collections.unmodifiableSortedMap(faults);
    }

    /** By promise, the runs that could have broken it. */
    public SortedMap<String, Long> tested() {
        return Collections.unmodifiableSortedMap(tested);
    }

    /** The number of different states of the cluster. */
    public int states() {
        return states.size();
    }
}
