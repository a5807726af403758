package dev.anachron.cli.check;

import dev.anachron.subject.Promise;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates Elle's names for isolation levels into ours, for {@code check --level}. They are
 * {@code canonical-model-names} and {@code models} in github.com/jepsen-io/elle,
 * {@code src/elle/consistency_model.clj} (commit 04d7400).
 */
final class LevelNames {
    /** Adya's name, perhaps with sessions or real time. */
    private static final Pattern ADYA = Pattern.compile("(strong-session-|strong-|)(pl-.*)");

    private static final Map<String, Promise> SAME = Map.of(
            "pl-1", Promise.READ_UNCOMMITTED,
            "pl-2", Promise.READ_COMMITTED,
            "pl-cs", Promise.CURSOR_STABILITY,
            "pl-2+", Promise.PARALLEL_SNAPSHOT_ISOLATION,
            "pl-2.99", Promise.REPEATABLE_READ,
            "pl-si", Promise.SNAPSHOT_ISOLATION,
            "pl-3", Promise.SERIALIZABLE,
            "pl-ss", Promise.STRICT_SERIALIZABLE);

    /** For each level that is not judged here, the weakest one that implies it in Elle's map. */
    private static final Map<String, Promise> STRONGER = Map.of(
            "monotonic-view", Promise.PARALLEL_SNAPSHOT_ISOLATION,
            "pl-2l", Promise.PARALLEL_SNAPSHOT_ISOLATION,
            "rola", Promise.PARALLEL_SNAPSHOT_ISOLATION,
            "forward-consistent-view", Promise.SNAPSHOT_ISOLATION,
            "pl-fcv", Promise.SNAPSHOT_ISOLATION,
            "monotonic-snapshot-read", Promise.SNAPSHOT_ISOLATION,
            "pl-msr", Promise.SNAPSHOT_ISOLATION,
            "update-serializable", Promise.SERIALIZABLE,
            "pl-3u", Promise.SERIALIZABLE,
            "view-serializable", Promise.SERIALIZABLE);

    private LevelNames() {}

    /** Our spelling of a name, which may be a keyword. */
    static String ours(String written) {
        String name =
                (written.startsWith(":") ? written.substring(1) : written).toLowerCase(Locale.ROOT);
        Matcher adya = ADYA.matcher(name);
        return adya.matches() && SAME.containsKey(adya.group(2))
                ? adya.group(1) + SAME.get(adya.group(2)).key()
                : Promise.keyFor(name);
    }

    /** A level that implies one of Elle's that is not judged here; null for any other name. */
    static @Nullable Promise stronger(String name) {
        return STRONGER.get(name);
    }
}
