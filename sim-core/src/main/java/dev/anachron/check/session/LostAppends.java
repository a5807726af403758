package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Growth;
import dev.anachron.check.order.Source;
import dev.anachron.check.order.Witness;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds reads that lack something of a list or a text, although they do not tell which appends they
 * saw. If clients only append, no item or character can become rarer than the reader knew it.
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
     * @param ofOwnChanges whether a client knows its own appends; otherwise it knows what it has read
     */
    static @Nullable Verdict broken(Dependencies on, boolean ofOwnChanges) {
        boolean[] judged = ambiguous(on);
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            Map<Integer, Map<Object, Least>> byObject = new LinkedHashMap<>();
            for (SessionStep step : on.steps(client)) {
                int now = step.place();
                if (!judged[on.object(now)]) {
                    continue;
                }
                Map<Object, Least> known =
                        byObject.computeIfAbsent(on.object(now), _ -> new LinkedHashMap<>());
                Operation operation = on.operation(now);
                if (!step.answer()) {
                    Least lacking =
                            operation.isRead() ? lacking(known, counts(operation.value())) : null;
                    if (lacking != null) {
                        return breach(on, lacking.since(), now);
                    }
                } else if (ofOwnChanges && operation.command() instanceof Command.Append append) {
                    learn(known, append.appliedTo(Value.NIL), now, Least::plus);
                } else if (!ofOwnChanges
                        && operation.isRead()
                        && !(operation.value() instanceof Value.Siblings)) {
                    learn(known, operation.value(), now, Least::greater);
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

    /** By object, whether all changes append to the same type, and some read does not tell which it saw. */
    private static boolean[] ambiguous(Dependencies on) {
        boolean[] ambiguous = new boolean[on.objects()];
        for (int i = 0; i < on.size(); i++) {
            ambiguous[on.object(i)] |= on.source(i) == Source.UNKNOWN
                    && Growth.of(on.kind(on.object(i))).appends();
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

    private static Verdict breach(Dependencies on, int since, int read) {
        boolean ofOwnChanges = on.isChange(since);
        int[] named = IntStream.rangeClosed(0, read)
                .filter(i -> i == since
                        || i == read
                        || (ofOwnChanges
                                && on.isChange(i)
                                && on.object(i) == on.object(read)
                                && on.operation(i).precedesInSession(on.operation(read))))
                .toArray();
        return Verdict.invalid(
                on.operation(read).text() + " lacks a part of what its client had "
                        + (ofOwnChanges ? "appended" : "read") + " by "
                        + on.history().words().moment(on.operation(since).returnedNanos()) + ".",
                Witness.evidence(on, named));
    }
}
