package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.Reason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gives each wait of a node its length: it lasts until the node gives another reason, answers, changes its role, crashes, or goes on with the transaction. */
final class WaitTimes {

    private record Key(NodeId node, NodeId party) {}

    private record Timed(Reason reason, Interval time) {}

    private final Map<Key, Reason> open = new LinkedHashMap<>();
    private final List<Timed> ended = new ArrayList<>();

    /** By a client and the input at which its transaction began to wait, the time of its next step at that node. */
    private final Map<List<Object>, Long> resumedNanos = new LinkedHashMap<>();

    WaitTimes(List<JournalEntry> journal, NodeId client) {
        Map<List<Object>, JournalEntry> latest = new LinkedHashMap<>();
        for (JournalEntry entry : journal) {
            JournalEntry before = entry.attempt().client().equals(client)
                    ? latest.put(List.of(entry.node(), entry.attempt()), entry)
                    : null;
            if (before != null
                    && (before.is(TransactionStep.Waited.class)
                            || before.is(TransactionStep.Inquired.class))) {
                resumedNanos.put(List.of(client, before.cause()), entry.atNanos());
            }
        }
    }

    void begin(Reason reason) {
        Reason before = open.put(new Key(reason.node(), reason.party()), reason);
        if (before != null) {
            close(before, reason.atNanos());
        }
    }

    void end(long atNanos, Predicate<Reason> isOver) {
        for (Reason reason : open.values().stream().filter(isOver).toList()) {
            close(reason, atNanos);
            open.remove(new Key(reason.node(), reason.party()));
        }
    }

    private void close(Reason reason, long atNanos) {
        long endNanos = Math.min(
                atNanos,
                resumedNanos.getOrDefault(List.of(reason.party(), reason.cause()), atNanos));
        ended.add(new Timed(reason, new Interval(reason.atNanos(), endNanos)));
    }

    /** The waits that filled a quarter of this time, the longest first. Each node appears with its longest one. */
    List<Path.Waited> lasting(Interval time, Predicate<Reason> wanted) {
        Map<List<Object>, List<Timed>> alike = ended.stream()
                .filter(one -> one.time.overlapNanos(time.fromNanos(), time.toNanos()) > 0
                        && wanted.test(one.reason))
                .collect(Collectors.groupingBy(
                        one -> List.of(one.reason.node(), one.reason.why()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Set<NodeId> told = new TreeSet<>();
        Map<String, Path.Waited> byReason = new LinkedHashMap<>();
        alike.values().stream()
                .map(same -> claim(same, time))
                .filter(one -> 4 * coveredNanos(List.of(one)) >= time.nanos())
                .sorted(Comparator.comparingLong(one -> -coveredNanos(List.of(one))))
                .forEach(waited -> {
                    if (told.addAll(waited.by())) {
                        byReason.merge(waited.what(), waited, Path.Waited::plus);
                    }
                });
        return List.copyOf(byReason.values());
    }

    /** For how long at least one of these waits went on. */
    static long coveredNanos(List<Path.Waited> waits) {
        return Interval.union(waits.stream()
                        .flatMap(one -> one.spells().stream())
                        .map(Path.Spell::time)
                        .toList())
                .stream()
                .mapToLong(Interval::nanos)
                .sum();
    }

    /** A node that only repeats its reason waits without a break. */
    private static Path.Waited claim(List<Timed> same, Interval time) {
        List<Path.Spell> spells = new ArrayList<>();
        for (Timed one : same) {
            long fromNanos = Math.max(time.fromNanos(), one.time.fromNanos());
            if (!spells.isEmpty() && spells.get(spells.size() - 1).time().toNanos() >= fromNanos) {
                fromNanos = spells.remove(spells.size() - 1).time().fromNanos();
            }
            spells.add(new Path.Spell(
                    one.reason.node(),
                    new Interval(fromNanos, Math.min(time.toNanos(), one.time.toNanos()))));
        }
        return new Path.Waited(
                same.stream()
                        .map(one -> Reasons.claim(one.reason, "").tally())
                        .reduce(Tally::plus)
                        .orElseThrow(),
                same.get(0).reason.why(),
                List.copyOf(spells));
    }
}
