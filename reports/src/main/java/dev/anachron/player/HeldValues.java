package dev.anachron.player;

import dev.anachron.base.BriefText;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;

import java.util.List;
import java.util.stream.Collectors;

/** The values of an object's versions at one node. */
public record HeldValues(List<Value> values) implements Described {
    /** Whether one of the values has this item. */
    public boolean has(Value item) {
        return values.stream().anyMatch(value -> has(value, item));
    }

    static boolean has(Value held, Value item) {
        return held instanceof Value.Text
                ? Value.hasAppended(held, item)
                : Value.items(held).contains(item);
    }

    @Override
    public void describe(Description to) {
        String all =
                values.stream().map(BriefText::shown).distinct().collect(Collectors.joining(" | "));
        to.value(BriefText.cut(all));
    }
}
