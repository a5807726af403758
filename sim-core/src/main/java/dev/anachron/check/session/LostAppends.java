package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.search.Growth;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds violations of monotonic reads and read your writes in lists and texts whose reads do not
 * tell which appends they saw. If clients only append, no item or character can become rarer: after
 * [a, a], a read of [a] is wrong.
 */
final class LostAppends {
    private LostAppends() {}

    /** How often an element must occur, and the operation from which the session knows that. */
    private record Least(int count, int since) {
        Least plus(Least more) {
            return new Least(count + more.count, more.since);
        }

        Least greater(Least again) {
            return again.count < count ? this : again;
        }
    }

    /**
     * The first breach; null if there is none.
     *
     * @param ofOwnChanges whether a client knows its own appends; otherwise it knows what it has
     *     read
     */
    static @Nullable Verdict broken(Dependencies deps, boolean ofOwnChanges) {
        boolean[] judged = ambiguous(deps);
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            Map<Integer, Map<Object, Least>> byObject = new LinkedHashMap<>();
            for (SessionStep step : deps.steps(client)) {
                int index = step.place();
                if (!judged[deps.object(index)]) {
                    continue;
                }
                Map<Object, Least> known =
                        byObject.computeIfAbsent(deps.object(index), _ -> new LinkedHashMap<>());
                Operation operation = deps.operation(index);
                if (!step.answer()) {
                    Least lacking =
                            operation.isRead() ? lacking(known, counts(operation.value())) : null;
                    if (lacking != null) {
                        return breach(deps, lacking.since(), index);
                    }
                } else if (ofOwnChanges && operation.command() instanceof Command.Append append) {
                    learn(known, append.appliedTo(Value.NIL), index, Least::plus);
                } else if (!ofOwnChanges
                        && operation.isRead()
                        && !(operation.value() instanceof Value.Siblings)) {
                    learn(known, operation.value(), index, Least::greater);
                }
            }
        }
        return null;
    }

    private static void learn(
            Map<Object, Least> known, Value value, int operation, BinaryOperator<Least> merge) {
        counts(value)
                .forEach((element, count) ->
                        known.merge(element, new Least(count, operation), merge));
    }

    /**
     * By object, whether all changes append to the same type, and some read does not tell which it
     * saw.
     */
    private static boolean[] ambiguous(Dependencies deps) {
        boolean[] ambiguous = new boolean[deps.objects()];
        for (int i = 0; i < deps.size(); i++) {
            ambiguous[deps.object(i)] |= deps.source(i) == Source.UNKNOWN
                    && Growth.of(deps.kind(deps.object(i))).appends();
        }
        return ambiguous;
    }

    private static Map<Object, Integer> counts(Value value) {
        Map<Object, Integer> counts = new LinkedHashMap<>();
        for (Value sibling : Value.siblings(value)) {
            Growth.elements(sibling).forEach(element -> counts.merge(element, 1, Integer::sum));
        }
        return counts;
    }

    private static @Nullable Least lacking(Map<Object, Least> known, Map<Object, Integer> shown) {
        return known.entrySet().stream()
                .filter(entry ->
                        shown.getOrDefault(entry.getKey(), 0) < entry.getValue().count())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static Verdict breach(Dependencies deps, int since, int read) {
        boolean ofOwnChanges = deps.isChange(since);
        int[] named = IntStream.rangeClosed(0, read)
                .filter(i -> i == since
                        || i == read
                        || (ofOwnChanges
                                && deps.isChange(i)
                                && deps.object(i) == deps.object(read)
                                && deps.operation(i).precedesInSession(deps.operation(read))))
                .toArray();
        return Verdict.invalid(
                deps.operation(read).text() + " lacks a part of what its client had "
                        + (ofOwnChanges ? "appended" : "read") + " by "
                        + deps.history().words().moment(deps.operation(since).returnedNanos())
                        + ".",
                Witness.evidence(deps, named));
    }
}
