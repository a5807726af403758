package dev.anachron.export;

import java.util.List;
import java.util.stream.Collectors;

/** Formats rows of CSV (RFC 4180), and protects texts from being reinterpreted by a spreadsheet. */
public final class Csv {
    private Csv() {}

    public static String row(List<String> fields) {
        return fields.stream().map(Csv::field).collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String field(String text) {
        boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /** A user's text, which a spreadsheet must not take for a formula. */
    public static String text(String text) {
        return text.matches("(?s)\\s*[-=+@].*") ? "'" + text : text;
    }

    /**
     * Protects a name as {@link #text} does, and also keeps a spreadsheet from reading {@code 3-2}
     * as a date, or {@code 007} as a number.
     */
    public static String name(String name) {
        return name.matches("\\d+([-/:eE]\\d+)+|0\\d+") ? "'" + name : text(name);
    }
}
