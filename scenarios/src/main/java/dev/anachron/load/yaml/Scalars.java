package dev.anachron.load.yaml;

import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Visits each single value of a tree with the keys that lead to it. A key with dots counts as
 * several keys, so a value has the same last keys in a scenario, a variant and a sweep.
 */
public final class Scalars {
    private Scalars() {}

    public static void forEach(Mapping root, BiConsumer<List<String>, Scalar> visitor) {
        withTexts(root, (keys, value) -> {
            visitor.accept(keys, value);
            return Tree.textOf(value);
        });
    }

    /** A copy of the tree in which each value has the text that the function returns. */
    public static Mapping withTexts(Mapping root, BiFunction<List<String>, Scalar, String> change) {
        return (Mapping) withTexts(root, List.of(), change);
    }

    private static Tree withTexts(
            Tree tree, List<String> keys, BiFunction<List<String>, Scalar, String> change) {
        return switch (tree) {
            case Scalar value -> {
                String text = change.apply(keys, value);
                yield text.equals(Tree.textOf(value)) ? value : new Scalar(value.place(), text);
            }
            case Items list -> list.withEach(item -> withTexts(item, keys, change));
            case Mapping map ->
                map.withEach(entry -> {
                    List<String> longer = new ArrayList<>(keys);
                    longer.addAll(List.of(entry.key().split("\\.", -1)));
                    return entry.withValue(withTexts(entry.value(), longer, change));
                });
        };
    }
}
