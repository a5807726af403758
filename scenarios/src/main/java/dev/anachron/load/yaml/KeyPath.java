package dev.anachron.load.yaml;

import java.util.List;
import java.util.Locale;

/**
 * The position of a value in a scenario, which tells the parser whether it may repair typographic
 * characters there. Names and numbers are repaired, since they would be refused otherwise. A user's
 * own text keeps every character.
 *
 * @param key the last key
 * @param section the last of {@link #SECTIONS} among the keys; empty for none
 */
record KeyPath(Role role, String key, String section) {
    static final KeyPath TOP = new KeyPath(Role.WORD, "", "");

    /** For YAML of our own, in which no key or value is ever repaired. */
    static final KeyPath EXACT = new KeyPath(Role.TEXT, "", "exact");

    /** The keys of scenarios, labs and syllabuses whose values are free text. */
    static final List<String> TEXTS = List.of(
            "question",
            "story",
            "base-story",
            "source",
            "answer",
            "ask",
            "reason",
            "choices",
            "note",
            "label",
            "unit",
            "written-for",
            "lab",
            "title",
            "course",
            "part",
            "teaches",
            "start",
            "task",
            "hint",
            "data",
            "need");

    /** The commands of a script that store a value. */
    static final List<String> COMMANDS =
            List.of("write", "cas", "put-if-absent", "insert", "remove", "locked-write");

    private static final List<String> SECTIONS = List.of("script", "knobs", "settings");

    enum Role {
        /** A name, a quantity or a statement. */
        WORD,
        /** A text for readers. */
        TEXT,
        /** What a client stores: a number, or else a text. */
        VALUE
    }

    /** This path, extended by a key or by a path such as {@code script.1.note}. */
    KeyPath below(String path) {
        KeyPath keys = this;
        int begin = 0;
        while (begin <= path.length()) {
            int dot = path.indexOf('.', begin);
            int end = dot < 0 ? path.length() : dot;
            keys = keys.step(path.substring(begin, end));
            begin = end + 1;
        }
        return keys;
    }

    /** Whether a value here is a name or a quantity, whose characters may be repaired. */
    boolean isWord(String written, boolean quoted) {
        // A user's protocol may have a text as a setting.
        boolean setting = quoted && section.equals("settings") && !written.matches("[\\d−-].*");
        return role == Role.WORD
                && !setting
                && !written.toLowerCase(Locale.ROOT).endsWith(".csv");
    }

    private KeyPath step(String next) {
        if (equals(EXACT)) {
            return this;
        }
        boolean isStoredValue = section.equals("script") && COMMANDS.contains(key);
        // A knob may set any path; its choices are read again when the path is known.
        boolean isKnobChoice = section.equals("knobs") && next.equals("choices");
        if (role == Role.VALUE || isStoredValue || isKnobChoice) {
            return new KeyPath(Role.VALUE, next, section);
        }
        if (next.equals("+") || next.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
            return this; // an item of a list
        }
        return new KeyPath(
                TEXTS.contains(next) ? Role.TEXT : Role.WORD,
                next,
                SECTIONS.contains(next) ? next : section);
    }
}
