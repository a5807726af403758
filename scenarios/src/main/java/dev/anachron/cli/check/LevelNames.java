package dev.anachron.cli.check;

import dev.anachron.check.words.PromiseNouns;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates Elle's names for isolation levels into ours, for {@code check --level}. They are {@code canonical-model-names} and
 * {@code models} in github.com/jepsen-io/elle, {@code src/elle/consistency_model.clj} (commit 04d7400).
 */
final class LevelNames {
    /** Adya's name, perhaps with sessions or real time. */
    private static final Pattern ADYA = Pattern.compile("(strong-session-|strong-|)(pl-.*)");

    private static final Map<String, String> SAME = Map.of(
            "pl-1", "read-uncommitted",
            "pl-2", "read-committed",
            "pl-cs", "cursor-stability",
            "pl-2+", "parallel-snapshot-isolation",
            "pl-2.99", "repeatable-read",
            "pl-si", "snapshot-isolation",
            "pl-3", "serializable",
            "pl-ss", "strict-serializable");

    /** For each level that is not judged here, the weakest one that implies it in Elle's map. */
    private static final Map<String, String> STRONGER = Map.of(
            "monotonic-view", "parallel-snapshot-isolation",
            "pl-2l", "parallel-snapshot-isolation",
            "rola", "parallel-snapshot-isolation",
            "forward-consistent-view", "snapshot-isolation",
            "pl-fcv", "snapshot-isolation",
            "monotonic-snapshot-read", "snapshot-isolation",
            "pl-msr", "snapshot-isolation",
            "update-serializable", "serializable",
            "pl-3u", "serializable",
            "view-serializable", "serializable");

    private LevelNames() {}

    /** Our spelling of a name, which may be a keyword. */
    static String ours(String written) {
        String name =
                (written.startsWith(":") ? written.substring(1) : written).toLowerCase(Locale.ROOT);
        Matcher adya = ADYA.matcher(name);
        return adya.matches() && SAME.containsKey(adya.group(2))
                ? adya.group(1) + SAME.get(adya.group(2))
                : PromiseNouns.name(name);
    }

    /** A level that implies one of Elle's that is not judged here; null for any other name. */
    static @Nullable String stronger(String name) {
        return STRONGER.get(name);
    }
}
