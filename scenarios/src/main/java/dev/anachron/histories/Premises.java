package dev.anachron.histories;

import dev.anachron.history.Operation;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the verdict on a history from class rests on, although its author may not have meant it.
 *
 * @param zero whether objects start at 0 without {@code --initial}
 * @param warnings sentences about likely slips
 */
public record Premises(boolean zero, List<String> warnings) {
    public static final Premises NONE = new Premises(false, List.of());

    /** Word capitalises by itself, and a stale read of what is then another object breaks nothing. */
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
