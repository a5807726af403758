package dev.anachron.scenario;

import dev.anachron.base.ControlCharacters;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;

/**
 * Words the changes that a user made with {@code --set} or a control on the page, so that a report
 * can show them beside the author's text.
 */
public final class ReadersChange {
    private static final String VARIANTS = "variants.";

    private ReadersChange() {}

    /**
     * The changes that apply to a variant, as one line; empty if the author's texts about that
     * variant are still valid.
     */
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
        String variantPrefix = VARIANTS + variant.name() + ".";
        return sets.stream()
                .filter(set -> set.startsWith(variantPrefix) || reaches(set, variant))
                .map(set ->
                        set.startsWith(variantPrefix) ? set.substring(variantPrefix.length()) : set)
                .map(set -> words(effective(set, variant)))
                .toList();
    }

    /**
     * Replaces a setting's 0, which may mean "all" or "never", by the value that the variant shows
     * for it.
     */
    private static String effective(String set, Variant variant) {
        String path = set.replaceFirst("\\s*=\\s*0[a-z]*$", "");
        return variant.values().stream()
                .filter(value -> value.party().isEmpty())
                .filter(value -> path.equals("cluster.settings." + value.key()))
                .map(value -> path + "=" + value.value())
                .findFirst()
                .orElse(set);
    }

    /**
     * Whether a change applies to a variant. It does not if the variant sets that path itself, or a
     * section around it.
     */
    private static boolean reaches(String set, Variant variant) {
        String path = set.substring(0, Math.max(0, set.indexOf('='))).strip();
        return !set.startsWith(VARIANTS)
                && variant.changes().stream()
                        .map(change -> change.substring(0, change.indexOf(": ")))
                        .noneMatch(changedPath -> (path + ".").startsWith(changedPath + "."));
    }

    private static String words(String set) {
        return ControlCharacters.escaped(set.replaceFirst("^cluster\\.(settings\\.)?", "")
                .replaceFirst("^clients\\.([^.=]+)\\.([^=]+)", "$2 of $1")
                .replaceFirst("\\s*=\\s*", ": ")
                .replace("..", "–"));
    }
}
