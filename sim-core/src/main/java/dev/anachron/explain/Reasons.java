package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Sums up the reasons that nodes gave for refusing or waiting. */
final class Reasons {
    private final Map<List<Object>, Tally> tallies = new LinkedHashMap<>();

    private static final class Tally {
        final Reason first;
        final String type;
        final SortedSet<NodeId> askers = new TreeSet<>();
        final Map<String, Long> clauses = new LinkedHashMap<>();
        long lastNanos;
        long count;

        Tally(Reason first, String type) {
            this.first = first;
            this.type = type;
        }

        /** The most frequent one; of equally frequent ones, the last. */
        String clause() {
            return clauses.entrySet().stream()
                    .reduce((one, later) -> later.getValue() >= one.getValue() ? later : one)
                    .orElseThrow()
                    .getKey();
        }
    }

    /** The reasons that were given from one moment to another. */
    static List<Reason> between(Trace trace, long fromNanos, long toNanos) {
        return trace.reasons().stream()
                .dropWhile(reason -> reason.atNanos() < fromNanos)
                .takeWhile(reason -> reason.atNanos() <= toNanos)
                .toList();
    }

    /** Adds a reason that was given for a message of this type; empty for none. */
    void add(Reason reason, String type) {
        boolean refuses = reason.kind() == Reason.Kind.REFUSES;
        Tally tally = tallies.computeIfAbsent(
                List.of(reason.kind(), reason.node(), refuses ? type : reason.why()),
                unused -> new Tally(reason, type));
        tally.askers.add(reason.party());
        tally.clauses.merge(reason.why(), 1L, Long::sum);
        tally.lastNanos = reason.atNanos();
        tally.count++;
    }

    /** The most frequent first. Nodes that gave the same reason are named together. */
    List<Path.Refused> refusals() {
        Map<List<String>, Path.Refused> alike = new LinkedHashMap<>();
        of(Reason.Kind.REFUSES)
                .forEach(tally -> alike.merge(
                        List.of(tally.type, tally.clause()),
                        new Path.Refused(
                                tally.first.atNanos(),
                                tally.lastNanos,
                                List.of(tally.first.node()),
                                List.copyOf(tally.askers),
                                tally.type,
                                tally.count,
                                tally.clause(),
                                tally.clauses.size() == 1),
                        (one, other) -> new Path.Refused(
                                Math.min(one.atNanos(), other.atNanos()),
                                Math.max(one.untilNanos(), other.untilNanos()),
                                MessageEnds.union(one.nodes(), other.nodes()),
                                MessageEnds.union(one.askers(), other.askers()),
                                one.type(),
                                one.count() + other.count(),
                                one.why(),
                                one.always() && other.always())));
        return List.copyOf(alike.values());
    }

    /** The most frequent first. */
    List<Path.Waited> waits() {
        Map<String, Path.Waited> alike = new LinkedHashMap<>();
        of(Reason.Kind.WAITS)
                .forEach(tally -> alike.merge(
                        tally.clause(),
                        new Path.Waited(
                                tally.first.atNanos(),
                                tally.lastNanos,
                                List.of(tally.first.node()),
                                tally.clause()),
                        (one, other) -> new Path.Waited(
                                Math.min(one.atNanos(), other.atNanos()),
                                Math.max(one.untilNanos(), other.untilNanos()),
                                MessageEnds.union(one.nodes(), other.nodes()),
                                one.what())));
        return List.copyOf(alike.values());
    }

    private Stream<Tally> of(Reason.Kind kind) {
        return tallies.values().stream()
                .filter(tally -> tally.first.kind() == kind)
                .sorted(Comparator.comparingLong(tally -> -tally.count));
    }
}
