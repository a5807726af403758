package dev.anachron.check.lost;

import dev.anachron.base.Value;

/** The items of a set. Siblings are one answer, so they count together. */
public final class SetItems {
    private SetItems() {}

    public static Value.Items of(Value held) {
        return Value.siblings(held).stream()
                .map(Value.Items::of)
                .reduce(Value.Items::union)
                .orElseThrow();
    }

    /**
     * Whether the set or one of its siblings has the item. This builds no union, so it suits loops
     * over items.
     */
    public static boolean has(Value held, Value item) {
        return Value.siblings(held).stream()
                .anyMatch(value -> Value.Items.of(value).has(item));
    }
}
