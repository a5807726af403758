package dev.anachron.scenario;

import dev.anachron.base.ControlCharacters;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;

/** Puts into words what a reader has changed with {@code --set} or a knob. */
public final class ReadersChange {
    private static final String VARIANTS = "variants.";

    private ReadersChange() {}

    /** The changes that reach a variant; empty if they outdate no text of the author there. */
    public static String text(Told told, Variant variant, List<String> sets) {
        boolean outdated = told.changed().contains(variant.name())
                || (told.changed().contains("") && variant.changes().isEmpty());
        return outdated ? String.join(", ", in(variant, sets)) : "";
    }

    /**
     * The changes that reach a variant, such as {@code election-timeout: 1s–2s}.
     *
     * @param sets each as {@code path=value}
     */
    public static List<String> in(Variant variant, List<String> sets) {
        String own = VARIANTS + variant.name() + ".";
        return sets.stream()
                .filter(set -> set.startsWith(own) || reaches(set, variant))
                .map(set -> set.startsWith(own) ? set.substring(own.length()) : set)
                .map(set -> words(effective(set, variant)))
                .toList();
    }

    /** Zero may be a code, and the variant's values say what it stands for. */
    private static String effective(String set, Variant variant) {
        String path = set.replaceFirst("\\s*=\\s*0[a-z]*$", "");
        return variant.values().stream()
                .filter(value -> value.party().isEmpty())
                .filter(value -> path.equals("cluster.settings." + value.key()))
                .map(value -> path + "=" + value.value())
                .findFirst()
                .orElse(set);
    }

    /** A variant's own value for a path, or for a section around it, replaces the reader's. */
    private static boolean reaches(String set, Variant variant) {
        String path = set.substring(0, Math.max(0, set.indexOf('='))).strip();
        return !set.startsWith(VARIANTS)
                && variant.changes().stream()
                        .map(change -> change.substring(0, change.indexOf(": ")))
                        .noneMatch(own -> (path + ".").startsWith(own + "."));
    }

    private static String words(String set) {
        return ControlCharacters.escaped(set.replaceFirst("^cluster\\.(settings\\.)?", "")
                .replaceFirst("^clients\\.([^.=]+)\\.([^=]+)", "$2 of $1")
                .replaceFirst("\\s*=\\s*", ": ")
                .replace("..", "–"));
    }
}
