package dev.anachron.histories.transaction;

import dev.anachron.histories.Workload;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.TransactionSyntax;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognises from single events whether a history has transactions, and of which {@link Workload}:
 * a {@code :transfer} shows a bank, for example.
 */
final class Workloads {
    private boolean sawMapRead;
    private boolean sawIncrement;
    private boolean sawWrite;
    /** Whether a read returned a value several times: balances, or rows written together. */
    private boolean sawRepeatedValue;

    private int rows;

    /** The workload that an event shows; null if it fits any. */
    @Nullable
    Workload shownBy(Event event) {
        Edn value = event.value();
        String function = event.functionName();
        if (function.equals("txn") ? value instanceof Edn.Vec : TransactionSyntax.matches(value)) {
            return Workload.REGISTERS;
        }
        if (function.equals("transfer")) {
            return Workload.BANK;
        }
        if (function.equals("insert") && isPair(value)) {
            return Workload.PAIRS;
        }
        sawIncrement |= function.startsWith("inc");
        sawWrite |= function.equals("write");
        if (function.equals("read") && value instanceof Edn.Vec all && rows == 0) {
            sawRepeatedValue |= hasDuplicate(all);
            rows = all.size();
        }
        if (sawWrite && sawRepeatedValue) {
            return Workload.DIRTY_READS;
        }
        if (!isOk(event)) {
            return null;
        }
        if (value instanceof Edn.Fields && function.startsWith("inc")) {
            return Workload.MONOTONIC;
        }
        if (value instanceof Edn.Fields map && hasOnlyNumbers(map)) {
            sawMapRead |= function.equals("read");
        }
        return null;
    }

    /** Whether a value is {@code [key [id nil]]} or {@code [key [nil id]]}. */
    static boolean isPair(@Nullable Edn value) {
        return value instanceof Edn.Vec tuple
                && tuple.size() == 2
                && tuple.get(1) instanceof Edn.Vec rows
                && rows.size() == 2
                && rows.items().stream().filter(Edn.Nil.class::isInstance).count() == 1;
    }

    /** Whether an event that shows no workload leaves the question open. */
    boolean mayBeAny(Event event) {
        Edn value = event.value();
        boolean nothing = value == null || value instanceof Edn.Nil;
        return switch (event.functionName()) {
            case "txn" -> true;
            case "read" ->
                nothing
                        || value instanceof Edn.Fields
                        || (!sawWrite
                                && value instanceof Edn.Vec all
                                && all.items().stream().allMatch(Edn.Num.class::isInstance));
            case "write" -> nothing || value instanceof Edn.Num;
            case "inc", "increment" -> !isOk(event) || value instanceof Edn.Fields;
            default -> false;
        };
    }

    /**
     * The workload if no event showed one. Maps of numbers are the balances of a bank, unless
     * something was incremented.
     */
    @Nullable
    Workload remaining() {
        if (sawRepeatedValue) {
            return Workload.DIRTY_READS;
        }
        return !sawMapRead ? null : sawIncrement ? Workload.MONOTONIC : Workload.BANK;
    }

    /** The number of rows in the first read that found any. */
    int rows() {
        return rows;
    }

    private static boolean isOk(Event event) {
        return event.typeKeyword().equals(":ok");
    }

    private static boolean hasOnlyNumbers(Edn.Fields map) {
        for (int i = 0; i < map.size(); i++) {
            if (!isWhole(map.value(i))) {
                return false;
            }
        }
        return !map.entries().isEmpty();
    }

    /** Whether a value is a whole number, even one that is too large to be judged. */
    private static boolean isWhole(Edn value) {
        return value instanceof Edn.Num
                || (value instanceof Edn.Word word && word.text().matches("-?\\d+"));
    }

    /** Whether a value occurs twice, which is impossible in a set or in registers. */
    private static boolean hasDuplicate(Edn.Vec all) {
        Set<String> seen = new HashSet<>();
        return all.items().stream()
                .anyMatch(item -> item instanceof Edn.Num && !seen.add(item.text()));
    }
}
