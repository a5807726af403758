package dev.anachron.histories.event;

import dev.anachron.text.Nearest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds misspelt fields. Tools add fields of their own, so a name only counts as misspelt if it is
 * similar to a field that the same event lacks, or begins like it. Each name is reported once.
 */
public final class FieldNames {
    /**
     * The limit of the cache of similar names, so that events with ever new names cannot fill the
     * memory.
     */
    private static final int MAX_CACHED = 1 << 10;

    private static final String NONE = "";

    /**
     * A missing one of these is an error even if a name only begins like it, as "proc" does:
     * nothing can be read without it.
     */
    private static final List<String> REQUIRED =
            List.of("type", "process", "outcome", "invokedNanos");

    /**
     * A misspelling of one of these is an error, since the history would be misread; of other
     * fields, it gets a note.
     */
    private final List<String> essential;

    private final List<String> all;
    private final Findings findings;
    private final Map<String, String> nearestByName = new HashMap<>();
    private final Set<String> reported = new HashSet<>();

    private FieldNames(List<String> essential, List<String> others, Findings findings) {
        this.essential = essential;
        this.all = Stream.concat(essential.stream(), others.stream()).toList();
        this.findings = findings;
    }

    /** For Jepsen's events. */
    public static FieldNames ofEvents(Findings findings) {
        return new FieldNames(
                List.of("process", "type", "f", "value", "key", "index"),
                List.of("time", "error", "final?", "token", "returned"),
                findings);
    }

    /** For {@code history.jsonl}. */
    public static FieldNames ofOperations(Findings findings) {
        return new FieldNames(
                List.of(
                        "client",
                        "process",
                        "f",
                        "key",
                        "argument",
                        "invokedNanos",
                        "returnedNanos",
                        "outcome",
                        "value",
                        "token"),
                List.of("version", "position", "servedBy", "leaderless", "lastFaultNanos"),
                findings);
    }

    /**
     * Checks a field's name, and reports it if it is misspelt. Returns the essential field that was
     * meant; null if the name is no error.
     *
     * @param has whether the event has a field
     * @param mark what the file has before a name: a colon in EDN
     */
    public @Nullable String meant(
            String name, Predicate<String> has, String mark, int line, IntSupplier column) {
        String meant = nearestByName.get(name);
        if (meant == null) {
            meant = similar(name);
            if (nearestByName.size() < MAX_CACHED) {
                nearestByName.put(name, meant);
            }
        }
        boolean byPrefix = meant.equals(NONE) || has.test(meant);
        if (byPrefix) {
            meant = missingWithSameBeginning(name, has);
        }
        if (meant == null) {
            return null;
        }
        String question = "; did you mean '" + mark + meant + "'?";
        boolean refused = byPrefix
                ? REQUIRED.contains(meant)
                : essential.contains(meant) && !isOwnField(name, meant);
        if (reported.add(name)) {
            if (refused) {
                findings.add(
                        line, column.getAsInt(), "unknown field '" + mark + name + "'" + question);
            } else {
                findings.note("The field '" + mark + name + "' in line " + line + " is ignored"
                        + question);
            }
        }
        return refused ? meant : null;
    }

    private @Nullable String missingWithSameBeginning(String name, Predicate<String> has) {
        if (all.contains(name) || name.equals("keys")) {
            return null;
        }
        for (String field : all) {
            if (beginAlike(name, field) && !has.test(field)) {
                return field;
            }
        }
        return null;
    }

    /**
     * Whether a name is the beginning of a field, or begins with it. Too many words begin with
     * {@code f}.
     */
    static boolean beginAlike(String name, String field) {
        if (field.equals("f")) {
            return Stream.of("fn", "fun", "f-", "f_").anyMatch(name::startsWith);
        }
        int common = Math.min(name.length(), field.length());
        return common > 0 && name.regionMatches(true, 0, field, 0, common);
    }

    private String similar(String name) {
        if (all.contains(name) || name.equals("keys")) {
            return NONE;
        }
        String nearest = Nearest.of(
                name, all.stream().filter(candidate -> candidate.length() > 1).toList());
        return name.equals("F") ? "f" : nearest == null ? NONE : nearest;
    }

    /**
     * Most histories have no key, index or token, and {@code :pkey} or {@code :tokens} may be
     * something else.
     */
    private static boolean isOwnField(String name, String meant) {
        return List.of("key", "index", "token").contains(meant) && name.contains(meant);
    }
}
