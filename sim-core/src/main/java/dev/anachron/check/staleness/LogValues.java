package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.Effect;
import dev.anachron.check.staleness.CommitTimes.Commit;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values of an object along one log. A read misses the committed changes after the last place that has its value. */
final class LogValues implements ObjectCommits.Comparison {
    /** The entries that changed the value. */
    private final List<Commit> changes = new ArrayList<>();

    /** By value, the entries that left it, ranked by their places in {@link #changes}. */
    private final Map<Value, Executions> places = new LinkedHashMap<>();

    private final boolean counts;

    /** For a value that the log never had. */
    private final ObjectCommits.Comparison otherwise;

    LogValues(ObjectKind kind, List<Execution> log, ObjectCommits.Comparison otherwise) {
        this.otherwise = otherwise;
        counts = kind instanceof ObjectKind.Counter;
        Map<Value, List<Execution>> byValue = new LinkedHashMap<>();
        Value held = Value.NIL;
        for (Execution entry : log) {
            Value before = shown(held);
            held = entry.command().appliedTo(held);
            if (!shown(held).equals(before)) {
                byValue.computeIfAbsent(shown(held), unused -> new ArrayList<>())
                        .add(new Execution(entry.commit(), entry.beganNanos(), changes.size()));
                changes.add(entry.commit());
            }
        }
        byValue.forEach((value, entries) -> places.put(value, new Executions(entries)));
    }

    /** A missing counter is 0. */
    private Value shown(Value value) {
        return counts && value.equals(Value.of(0)) ? Value.NIL : Effect.found(value);
    }

    @Override
    public Missed by(Operation read) {
        Value value = shown(read.value());
        Execution place =
                places.getOrDefault(value, Executions.NONE).lastBegunBy(read.returnedNanos());
        if (place == null && !value.equals(Value.NIL)) {
            return otherwise.by(read);
        }
        int from = place == null ? 0 : place.rank() + 1;
        int due = firstIndex(changes, commit -> commit.atNanos() >= read.invokedNanos());
        return Missed.inOrder(changes.subList(Math.min(from, due), due));
    }
}
