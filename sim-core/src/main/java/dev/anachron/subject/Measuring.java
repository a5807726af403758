package dev.anachron.subject;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How a run is measured. It changes neither the run nor the verdicts on its promises.
 *
 * @param window the time that counts for latency, load, staleness and availability
 * @param deadlineNanos a request that waits this long counts against availability; 0 for the
 *     default
 * @param groups the clients of each group and region
 * @param about the measure or promise that the scenario's question is about; {@link Subject#NONE}
 *     if it names none
 * @param skipsElection whether the window begins after an ordinary first election, since the
 *     scenario gives no start
 * @param omitted the measures and promises that the model of a system would get wrong, by their
 *     keys, each with the reason
 */
public record Measuring(
        Interval window,
        long deadlineNanos,
        SortedMap<String, List<NodeId>> groups,
        Subject about,
        boolean skipsElection,
        SortedMap<String, String> omitted) {
    public static final Measuring WHOLE_RUN = new Measuring(
            new Interval(0, SimTime.NEVER),
            0,
            Collections.unmodifiableSortedMap(new TreeMap<>()),
            Subject.NONE,
            false,
            Collections.unmodifiableSortedMap(new TreeMap<>()));

    /** Copies the window with a later start. */
    public Measuring from(long nanos) {
        return new Measuring(
                new Interval(nanos, window.toNanos()),
                deadlineNanos,
                groups,
                about,
                skipsElection,
                omitted);
    }

    /** A copy that omits these measures and promises. */
    public Measuring omitting(SortedMap<String, String> reasons) {
        return new Measuring(window, deadlineNanos, groups, about, skipsElection, reasons);
    }

    /** Whether no result may show this measure or promise. */
    public boolean omits(Subject subject) {
        return omitted.containsKey(subject.key());
    }

    /** The window as the scenario gave it, with the first election. */
    public Interval givenWindow() {
        return skipsElection ? new Interval(0, window.toNanos()) : window;
    }

    public boolean hasWindow() {
        return !window.equals(WHOLE_RUN.window);
    }

    /**
     * Tests for the client, group or region of this name, and its connections. The empty name means
     * all.
     */
    public Predicate<NodeId> clients(String name) {
        Set<NodeId> members =
                new LinkedHashSet<>(groups.getOrDefault(name, List.of(new NodeId(name))));
        return client -> name.isEmpty() || members.contains(client.owner());
    }
}
