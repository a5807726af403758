package dev.anachron.workload;

import dev.anachron.base.Value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Hands out values that are easy to follow in a report: 1, 2, 3 or milk, eggs, bread. All clients
 * of a run share one, so each value is used once.
 */
public final class Values {
    private static final List<String> GROCERIES = List.of(
            "milk", "eggs", "bread", "tea", "rice", "jam", "salt", "figs", "ham", "oil", "nuts",
            "soap", "peas", "corn", "fish", "honey", "beans", "pears", "cake", "oats", "kiwis",
            "flour", "leeks", "tofu", "plums", "pasta", "limes", "soup", "dates", "cream");

    private final Map<List<Long>, ActiveKeys> keys = new LinkedHashMap<>();
    private long numbers;
    private int groceries;

    /**
     * The keys that are in use, for workloads with the same number of keys and of writes to each.
     */
    public ActiveKeys keys(long count, long writesPerKey) {
        return keys.computeIfAbsent(
                List.of(count, writesPerKey), _ -> new ActiveKeys(count, writesPerKey));
    }

    /** 1, 2, 3, … */
    public long nextNumber() {
        return ++numbers;
    }

    /** The latest number was not written after all. */
    public void takeBackNumber() {
        numbers--;
    }

    /** {@code milk}, {@code eggs}, …, and after the last one {@code milk2}. */
    public Value nextGrocery() {
        int round = groceries / GROCERIES.size() + 1;
        String name = GROCERIES.get(groceries++ % GROCERIES.size());
        return new Value.Text(round == 1 ? name : name + round);
    }
}
