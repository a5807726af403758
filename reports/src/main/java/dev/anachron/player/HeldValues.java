package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;

import java.util.List;
import java.util.stream.Collectors;

/** The values of an object's versions at one node. */
public record HeldValues(List<Value> values) implements Described {
    /** Whether one of them is a set with this item. */
    public boolean has(Value item) {
        return values.stream().anyMatch(value -> Value.items(value).contains(item));
    }

    @Override
    public void describe(Description to) {
        to.value(values.stream().map(Value::text).distinct().collect(Collectors.joining(" | ")));
    }
}
