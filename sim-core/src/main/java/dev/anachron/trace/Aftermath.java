package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the engine knows at the end of a run that no event of the trace shows. Checkers and reports
 * read it beside the events.
 *
 * @param onDisks the data on the disks of nodes that were down at the end: for each of these nodes
 *     a restart, and the facts that it would note if it started then
 * @param liars the nodes that were traitors at some time, whose data does not count
 * @param finalState what the nodes of all shards hold together; null if their protocol does not say
 * @param notesEveryCopy whether the facts and the final state are known to show every copy of a
 *     write
 * @param underWay by their ids, the disturbed messages that no receiver has taken up
 * @param exceptions the exceptions that crashed nodes, in the order of time
 * @param localMessages the number of messages of nodes that did not use the network
 * @param endNanos when the run ended, which may be long after its last event; 0 if unknown
 * @param storm the flood of messages or timers in which the run ended; null for none
 * @param steps the results of the checks after each step, of all shards together
 * @param load the counts of requests, work and messages, of all shards together
 * @param wallClockReaders the parties that ever read their wall clock
 * @param idleFaults the numbers of the faults that had no effect
 * @param prefixHashes the run's hash up to some of its events, in the order of time
 * @param crashesLoseWrites whether nodes kept the writes that were not flushed in their processes
 * @param longestTimeoutNanos the longest time that a node waits before it tries again; 0 if unknown
 * @param cutLinks the pairs of nodes with a link that was cut at the end, each in its shard's order
 */
public record Aftermath(
        List<Insight> onDisks,
        SortedSet<NodeId> liars,
        @Nullable FinalState finalState,
        boolean notesEveryCopy,
        SortedMap<Long, Disturbance> underWay,
        List<NodeException> exceptions,
        long localMessages,
        long endNanos,
        @Nullable Storm storm,
        CheckedSteps steps,
        LoadCounts load,
        List<NodeId> wallClockReaders,
        SortedSet<Integer> idleFaults,
        List<PrefixHash> prefixHashes,
        boolean crashesLoseWrites,
        long longestTimeoutNanos,
        List<List<NodeId>> cutLinks) {
    /** For a run without traitors, in which all nodes were up at the end. */
    public static final Aftermath NONE = new Aftermath(List.of(), Collections.emptySortedSet());

    public Aftermath {
        onDisks = List.copyOf(onDisks);
        exceptions = List.copyOf(exceptions);
    }

    /** With nothing but disks and traitors. */
    public Aftermath(List<Insight> onDisks, SortedSet<NodeId> liars) {
        this(
                onDisks,
                liars,
                null,
                false,
                new TreeMap<>(),
                List.of(),
                0,
                0,
                null,
                CheckedSteps.NONE,
                LoadCounts.NONE,
                List.of(),
                Collections.emptySortedSet(),
                List.of(),
                false,
                0,
                List.of());
    }

    /** The part that concerns these nodes. */
    Aftermath of(Predicate<NodeId> concerned) {
        return new Aftermath(
                onDisks.stream()
                        .filter(event -> concerned.test(new NodeId(event.place())))
                        .toList(),
                liars.stream().filter(concerned).collect(Collectors.toCollection(TreeSet::new)),
                finalState,
                notesEveryCopy,
                underWay,
                exceptions.stream()
                        .filter(exception -> concerned.test(exception.node()))
                        .toList(),
                localMessages,
                endNanos,
                storm,
                steps,
                load,
                wallClockReaders,
                idleFaults,
                prefixHashes,
                crashesLoseWrites,
                longestTimeoutNanos,
                cutLinks);
    }

    /**
     * A copy whose facts have the form in which these events are stored, so that they can be
     * compared.
     */
    Aftermath asKeptIn(Events events) {
        return new Aftermath(
                onDisks.stream()
                        .map(event -> event instanceof Noted noted ? events.asKept(noted) : event)
                        .toList(),
                liars,
                finalState,
                notesEveryCopy,
                underWay,
                exceptions,
                localMessages,
                endNanos,
                storm,
                steps.asKeptIn(events),
                load,
                wallClockReaders,
                idleFaults,
                prefixHashes,
                crashesLoseWrites,
                longestTimeoutNanos,
                cutLinks);
    }

    public boolean hadEffect(int fault) {
        return !idleFaults.contains(fault);
    }
}
