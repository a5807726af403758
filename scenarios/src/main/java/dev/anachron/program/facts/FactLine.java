package dev.anachron.program.facts;

import dev.anachron.base.Described;
import dev.anachron.base.Digits;
import dev.anachron.base.Phrase;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.maelstrom.RawObject;
import dev.anachron.program.maelstrom.WireValues;
import dev.anachron.spi.Spelling;
import dev.anachron.text.Nearest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses and checks a line in which a program notes a fact:
 * {@code @anachron {"fact": "commit", "index": 3}}. Maelstrom only logs such lines.
 */
public final class FactLine {
    public static final String PREFIX = "@anachron";

    /** The kinds of facts, with their fields. */
    public enum Kind {
        ROLE("role", "term", "leads"),
        VOTE("candidate", "term"),
        APPEND("index", "term", "client", "msg_id", "entry"),
        TRUNCATE("index"),
        COMMIT("index"),
        APPLY("index", "term", "duplicate", "state"),
        RECOVER("index"),
        SNAPSHOT("index", "term"),
        INSTALL("index", "term", "state"),
        MATCH("node", "index"),
        READ("client", "msg_id", "how"),
        PROMISE("proposer", "ballot"),
        ACCEPT("index", "ballot", "client", "msg_id", "entry"),
        CHOSEN("index", "ballot", "client", "msg_id", "entry"),
        REFUSE("party", "why"),
        WAIT("party", "what");

        @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
        private final List<String> fields;

        Kind(String... fields) {
            this.fields = List.of(fields);
        }
    }

    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final List<String> NAMES = KINDS.stream().map(Spelling::of).toList();

    /** Checkers keep logs in arrays. */
    private static final long INDEX_AT_MOST = 10_000_000;

    public final Kind kind;
    private final String line;
    private final RawObject fields;

    public static boolean is(String line) {
        return line.startsWith(PREFIX);
    }

    public FactLine(String line) {
        this.line = line;
        try {
            this.fields = RawObject.of(line.substring(PREFIX.length()));
        } catch (RawObject.MalformedException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
        String name = text("fact");
        if (!NAMES.contains(name)) {
            throw malformed("unknown fact '" + name + "'" + Nearest.expectation(name, NAMES));
        }
        this.kind = KINDS.get(NAMES.indexOf(name));
        for (String field : fields.values().keySet()) {
            if (!field.equals("fact") && !kind.fields.contains(field)) {
                throw malformed(
                        "unknown field '" + field + "'" + Nearest.expectation(field, kind.fields));
            }
        }
    }

    public boolean has(String field) {
        return !"null".equals(fields.values().getOrDefault(field, "null"));
    }

    public String text(String field) {
        String text = fields.text(field);
        if (text == null || text.isBlank()) {
            throw malformed("expected a text in '" + field + "'");
        }
        return text;
    }

    public long number(String field) {
        Long number = fields.number(field);
        if (number == null || number < 0) {
            throw malformed("expected a whole number from 0 in '" + field + "'");
        }
        return number;
    }

    /** Entries count from 1, so {@code least} is 0 only where a fact may name no entry. */
    public long index(int least) {
        Long index = fields.number("index");
        if (index == null || index < least || index > INDEX_AT_MOST) {
            throw malformed("expected a whole number from " + least + " to "
                    + Digits.grouped(INDEX_AT_MOST) + " in 'index'; the first entry has index 1");
        }
        return index;
    }

    /** False if the field is missing. */
    public boolean flag(String field) {
        String raw = fields.raw(field);
        if (has(field) && !"true".equals(raw) && !"false".equals(raw)) {
            throw malformed("expected true or false in '" + field + "'");
        }
        return "true".equals(raw);
    }

    /** Any JSON value, in one spelling; null if the field is missing. */
    public @Nullable Described value(String field) {
        return has(field)
                ? new Phrase(RawObject.canonical(String.valueOf(fields.raw(field))))
                : null;
    }

    public MisbehavedProgramException malformed(String why) {
        return new MisbehavedProgramException("the program noted a malformed fact: "
                + WireValues.shown(line) + "\n  (" + why + ")");
    }
}
