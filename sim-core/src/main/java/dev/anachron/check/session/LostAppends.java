package dev.anachron.check.session;

import dev.anachron.check.order.Source;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Growth;
import dev.anachron.check.order.Witness;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds reads that lack something of a list or a text, although they do not tell which appends they
 * saw. If clients only append, no item or character can become rarer than the reader knew it.
 */
final class LostAppends {
    private LostAppends() {}

    /** How often an element must occur, and the operation from which the session knows that. */
    private record Least(int count, int since) {}

    /**
     * The first breach; null if there is none.
     *
     * @param own whether a client knows its own appends; otherwise it knows what it has read
     */
    static @Nullable Verdict broken(Dependencies on, boolean own) {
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
                } else if (own && operation.command() instanceof Command.Append append) {
                    counts(append.appliedTo(Value.NIL))
                            .forEach((element, count) -> known.merge(
                                    element,
                                    new Least(count, now),
                                    (before, more) ->
                                            new Least(before.count() + more.count(), now)));
                } else if (!own
                        && operation.isRead()
                        && !(operation.value() instanceof Value.Siblings)) {
                    counts(operation.value())
                            .forEach((element, count) -> known.merge(
                                    element,
                                    new Least(count, now),
                                    (before, again) ->
                                            again.count() < before.count() ? before : again));
                }
            }
        }
        return null;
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
        for (Value sibling :
                value instanceof Value.Siblings siblings ? siblings.values() : List.of(value)) {
            Growth.elements(sibling).forEach(element -> counts.merge(element, 1, Integer::sum));
        }
        return counts;
    }

    private static @Nullable Least lacking(Map<Object, Least> known, Map<Object, Integer> there) {
        return known.entrySet().stream()
                .filter(entry ->
                        there.getOrDefault(entry.getKey(), 0) < entry.getValue().count())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static Verdict breach(Dependencies on, int since, int read) {
        boolean own = on.isChange(since);
        int[] named = IntStream.rangeClosed(0, read)
                .filter(i -> i == since
                        || i == read
                        || (own
                                && on.isChange(i)
                                && on.object(i) == on.object(read)
                                && on.operation(i).precedesInSession(on.operation(read))))
                .toArray();
        return Verdict.invalid(
                on.operation(read).text() + " lacks a part of what its client had "
                        + (own ? "appended" : "read") + " by "
                        + on.history().words().moment(on.operation(since).returnedNanos()) + ".",
                Witness.evidence(on, named));
    }
}
