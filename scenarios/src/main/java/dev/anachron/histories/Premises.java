package dev.anachron.histories;

import dev.anachron.history.Operation;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The assumptions behind the verdict on a history in classroom notation, such as {@code P1: W(x)a}.
 * They are shown, since the author may not have meant them.
 *
 * @param zero whether objects start at 0 without {@code --initial}
 * @param warnings sentences about likely slips
 */
public record Premises(boolean zero, List<String> warnings) {
    public static final Premises NONE = new Premises(false, List.of());

    /**
     * Warns of two objects whose names differ only in case. Word processors capitalise by
     * themselves, which would hide a stale read.
     */
    public static Premises of(boolean zero, List<Operation> operations) {
        Map<String, String> spellings = new HashMap<>();
        for (Operation operation : operations) {
            String key = operation.command().key();
            String first = spellings.putIfAbsent(key.toLowerCase(Locale.ROOT), key);
            if (first != null && !first.equals(key)) {
                return new Premises(
                        zero,
                        List.of(
                                first + " and " + key
                                        + " differ only in case, and are judged as two objects. If they are one, spell them alike."));
            }
        }
        return new Premises(zero, List.of());
    }

    /** The sentences that belong to the answer, also on a slide. */
    public List<String> sentences() {
        return zero
                ? Stream.concat(warnings.stream(), Stream.of("Objects start at 0."))
                        .toList()
                : warnings;
    }
}
