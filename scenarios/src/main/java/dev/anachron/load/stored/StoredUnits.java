package dev.anachron.load.stored;

import dev.anachron.check.Measures;
import dev.anachron.load.section.LimitsInMinutes;
import dev.anachron.load.yaml.Scalars;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes out the units that a scenario stored before format 5 could leave in doubt. A bare number
 * for a measure in per cent counted per cent, and a limit in minutes could exceed the run.
 */
final class StoredUnits {
    /** A bound or published value whose first number has no unit. A tolerance may follow. */
    private static final Pattern BARE = Pattern.compile("(\\D*[\\d.]+)(\\s*(?:(?:±|\\+-).*)?)");

    private record Edit(Scalar value, String text) {}

    /** The changed values, in the order of the text. */
    private final List<Edit> edits = new ArrayList<>();

    /** The scenario with today's units. */
    final Mapping tree;

    StoredUnits(Mapping stored) {
        tree = Scalars.withTexts(stored, (keys, value) -> {
            String old = Tree.textOf(value);
            String text = isInPerCent(keys) ? withSign(old) : LimitsInMinutes.inSeconds(keys, old);
            if (!text.equals(old)) {
                edits.add(new Edit(value, text));
            }
            return text;
        });
    }

    private static boolean isInPerCent(List<String> keys) {
        int section = Math.max(keys.lastIndexOf("expect"), keys.lastIndexOf("published"));
        return section >= 0
                && Measures.named(String.join(".", keys.subList(section + 1, keys.size())))
                        .filter(measure -> measure.unit().equals("%"))
                        .isPresent();
    }

    /** Zero needs no sign, and keeps its text. */
    private static String withSign(String text) {
        Matcher bare = BARE.matcher(text);
        return bare.matches() && bare.group(1).matches(".*[1-9].*")
                ? bare.group(1) + "%" + bare.group(2)
                : text;
    }

    /** The stored text with today's units. */
    String edited(String text) {
        StringBuilder edited = new StringBuilder(text);
        for (int i = edits.size() - 1; i >= 0; i--) {
            Edit edit = edits.get(i);
            String old = Tree.textOf(edit.value);
            int start = edited.indexOf(old, StoredArrivals.offset(text, edit.value.place()));
            if (start >= 0) {
                edited.replace(start, start + old.length(), edit.text);
            }
        }
        return edited.toString();
    }
}
