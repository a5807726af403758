package dev.anachron.check.txn;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * An anomaly that is no cycle.
 *
 * @param transactions the transactions that show it, in the order in which the text counts them
 * @param text what happened, as a sentence with the name of the first, second … of them
 */
record Anomaly(
        Phenomenon what, List<Integer> transactions, Function<IntFunction<String>, String> text) {}
