package dev.anachron.histories.transaction;

import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the missing writes in a history of registers to which clients only add one. A client may
 * not know which value its increment made: it got no answer, or did not read the register. If 3 is
 * read and no answer made 3, such an increment is taken to have written it.
 */
final class Increments {
    private final MicroOperations micro;
    private final @Nullable Edn initial;
    /** By key, how many increments may have taken effect. */
    private final Map<Integer, Integer> attempts = new HashMap<>();
    /** By key, how many increments have a known result. */
    private final Map<Integer, Integer> answered = new HashMap<>();

    private final Map<Integer, SortedSet<Long>> valuesRead = new TreeMap<>();
    private final Map<Integer, SortedSet<Long>> valuesMade = new TreeMap<>();
    /** Whether registers begin without a value, so that the first increment makes a zero. */
    private boolean beginEmpty;

    Increments(List<Event> events, MicroOperations micro, @Nullable Edn initial) {
        this.micro = micro;
        this.initial = initial;
        events.forEach(this::see);
    }

    private void see(Event event) {
        Edn value = event.value();
        boolean reads = event.functionName().equals("read");
        switch (event.typeKeyword()) {
            case ":invoke" -> countAttempts(reads ? null : value, 1);
            case ":fail" -> countAttempts(reads ? null : value, -1);
            case ":ok" ->
                each(value, (key, number) -> {
                    (reads ? valuesRead : valuesMade)
                            .computeIfAbsent(key, newKey -> new TreeSet<>())
                            .add(number);
                    answered.merge(key, reads ? 0 : 1, Integer::sum);
                    beginEmpty |= number < 0 || (number == 0 && !reads);
                });
            default -> {}
        }
    }

    private void countAttempts(@Nullable Edn key, int number) {
        if (key instanceof Edn.Fields) { // a result without an invocation
            each(key, (counter, _) -> attempts.merge(counter, number, Integer::sum));
        } else if (key != null) {
            attempts.merge(micro.keyOf(key), number, Integer::sum);
        }
    }

    private void each(@Nullable Edn value, BiConsumer<Integer, Long> action) {
        if (value instanceof Edn.Fields map) {
            for (int i = 0; i < map.size(); i++) {
                if (map.value(i) instanceof Edn.Num number) {
                    action.accept(micro.keyOf(map.key(i)), number.number());
                }
            }
        }
    }

    /** The value of a register. In Jepsen's test of TiDB, -1 means that it has none. */
    int valueOf(Edn value) {
        boolean first = value instanceof Edn.Num number
                && initial == null
                && number.number() <= (beginEmpty ? -1 : 0);
        return first ? Transactions.NOTHING : micro.valueOf(value);
    }

    /**
     * Adds a write for each value that was read but not made by an answered increment, as far as
     * there are increments with an unknown result. Any further value stays unwritten, which
     * checkers report.
     */
    void addUnknown(TransactionsBuilder builder) {
        if (initial == null) {
            builder.values().callNothing(beginEmpty ? "nil" : "0");
        }
        long first = initial instanceof Edn.Num number ? number.number() : 0;
        long process = -1;
        for (int key : valuesRead.keySet()) {
            int all = attempts.getOrDefault(key, 0);
            SortedSet<Long> unexplained = new TreeSet<>(valuesRead.get(key));
            unexplained.removeAll(valuesMade.getOrDefault(key, new TreeSet<>()));
            List<Long> possible = unexplained.stream()
                    .filter(value -> value <= first + all)
                    .filter(value -> value >= first + (beginEmpty ? 0 : 1))
                    .limit(Math.max(0, all - answered.getOrDefault(key, 0)))
                    .toList();
            for (long value : possible) {
                int unknown = builder.call(process--, "an increment without a result", 0);
                builder.operationsOf(unknown);
                builder.add(Kind.WRITE, key, builder.values().of(value));
            }
        }
    }
}
