package dev.anachron.explain.outage;

import dev.anachron.explain.Path;
import dev.anachron.explain.evidence.Reasons;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.trace.Reason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Gives each wait of a node its length: it lasts until the node gives another reason, answers, changes its role or crashes. */
final class WaitTimes {

    private record Key(NodeId node, NodeId party) {}

    private record Timed(Reason reason, Interval time) {}

    private final Map<Key, Reason> open = new LinkedHashMap<>();
    private final List<Timed> ended = new ArrayList<>();

    void begin(Reason reason) {
        Reason before = open.put(new Key(reason.node(), reason.party()), reason);
        if (before != null) {
            ended.add(new Timed(before, new Interval(before.atNanos(), reason.atNanos())));
        }
    }

    void end(long atNanos, Predicate<Reason> isOver) {
        for (Reason reason : open.values().stream().filter(isOver).toList()) {
            ended.add(new Timed(reason, new Interval(reason.atNanos(), atNanos)));
            open.remove(new Key(reason.node(), reason.party()));
        }
    }

    /** The waits that filled a quarter of this time, the longest first. Each node appears with its longest one. */
    List<Path.Waited> lasting(Interval time, Predicate<Reason> wanted) {
        Map<List<Object>, Long> nanos = new LinkedHashMap<>();
        Map<List<Object>, Path.Waited> claims = new LinkedHashMap<>();
        for (Timed one : ended) {
            long overlap = one.time.overlapNanos(time.fromNanos(), time.toNanos());
            if (overlap > 0 && wanted.test(one.reason)) {
                List<Object> key = List.of(one.reason.node(), one.reason.why());
                nanos.merge(key, overlap, Long::sum);
                claims.merge(key, (Path.Waited) Reasons.claim(one.reason, ""), Path.Waited::plus);
            }
        }
        Set<NodeId> told = new TreeSet<>();
        Map<String, Path.Waited> byReason = new LinkedHashMap<>();
        nanos.entrySet().stream()
                .filter(one -> 4 * one.getValue() >= time.nanos())
                .sorted(Comparator.comparingLong(one -> -one.getValue()))
                .map(one -> Objects.requireNonNull(claims.get(one.getKey())))
                .forEach(waited -> {
                    if (told.addAll(waited.by())) {
                        byReason.merge(waited.what(), waited, Path.Waited::plus);
                    }
                });
        return List.copyOf(byReason.values());
    }
}
