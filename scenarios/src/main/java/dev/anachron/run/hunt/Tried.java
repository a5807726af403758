package dev.anachron.run.hunt;

import dev.anachron.engine.Run;
import dev.anachron.scenario.Setup;

import java.io.Serializable;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What some runs have tried and covered. */
public final class Tried implements Serializable {

    private static final long serialVersionUID = 1L;

    private long runs;
    private long undecided;
    private long events;
    private long operations;
    private final TreeSet<Integer> sizes = new TreeSet<>();
    private final TreeMap<String, Long> faults = new TreeMap<>();
    private final TreeMap<String, Long> tested = new TreeMap<>();
    private final HashSet<Long> states = new HashSet<>();

    /** Counts an experiment that the scenario could not take. */
    void addInvalid() {
        runs++;
        undecided++;
    }

    void add(Experiment experiment, Oracle.Outcome outcome) {
        runs++;
        undecided += outcome.undecided() ? 1 : 0;
        Setup.Cluster cluster = experiment.stage().calm().cluster();
        sizes.add(cluster.nodes().size() - cluster.shards().routers().size());
        outcome.tested().forEach(promise -> tested.merge(promise, 1L, Long::sum));
        Run run = outcome.run();
        if (run != null) {
            events += run.events();
            operations += run.history().operations().size();
            for (Run.FaultReport fault : run.faults()) {
                if (fault.hadEffect() && fault.planned() < experiment.faults().size()) {
                    faults.merge(
                            experiment.faults().get(fault.planned()).kind().text(), 1L, Long::sum);
                }
            }
        }
    }

    void reached(Set<Long> some) {
        states.addAll(some);
    }

    void add(Tried round) {
        runs += round.runs;
        undecided += round.undecided;
        events += round.events;
        operations += round.operations;
        sizes.addAll(round.sizes);
        round.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
        round.tested.forEach((promise, count) -> tested.merge(promise, count, Long::sum));
        states.addAll(round.states);
    }

    public long runs() {
        return runs;
    }

    /** The runs that were too long, or too hard for a checker. */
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
