package dev.anachron.explain;

import dev.anachron.base.NodeId;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts a repeated action, such as refusals or lost messages, so that a story can tell all
 * repetitions in one sentence.
 *
 * @param by the parties that did it
 * @param to the parties to whom they did it
 */
public record Tally(long firstNanos, long lastNanos, long count, List<NodeId> by, List<NodeId> to) {
    public static Tally once(long atNanos, NodeId by, NodeId to) {
        return new Tally(atNanos, atNanos, 1, List.of(by), List.of(to));
    }

    public Tally plus(Tally other) {
        return new Tally(
                Math.min(firstNanos, other.firstNanos),
                Math.max(lastNanos, other.lastNanos),
                count + other.count,
                union(by, other.by),
                union(to, other.to));
    }

    /** Adds up the claims that have the same key. The most frequent ones come first. */
    public static <P extends Path.Repeated> List<P> sum(
            Collection<P> claims, Function<P, Object> key, BinaryOperator<P> plus) {
        Map<Object, P> sums = new LinkedHashMap<>();
        claims.forEach(claim -> sums.merge(key.apply(claim), claim, plus));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(claim -> -claim.count()))
                .toList();
    }

    public static <T extends Comparable<T>> List<T> union(List<T> first, List<T> second) {
        return first.containsAll(second)
                ? first
                : Stream.concat(first.stream(), second.stream())
                        .distinct()
                        .sorted()
                        .toList();
    }
}
