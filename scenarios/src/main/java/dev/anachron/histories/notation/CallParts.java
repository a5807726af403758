package dev.anachron.histories.notation;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of an operation, cut into its parts.
 *
 * @param inner the value beside the object, as in {@code W(x, 1)}; empty for none
 * @param outer the value at the end, as in {@code W(x)1}; empty for none
 * @param compact whether nothing separates name and object, as in {@code Wx1}
 */
record CallParts(String name, String key, String inner, String outer, boolean compact) {
    static final String ARROW = "(?:[-–—─=]++>|[-–—─]*+→)";

    private static final String RESULT = "\\s*(?:" + ARROW + "|=|:)?\\s*(.*)";
    private static final Pattern METHOD =
            Pattern.compile("([\\p{L}\\d_]+)\\.([A-Za-z-]+)\\s*\\(([^()]*)\\)" + RESULT);
    private static final Pattern BRACKETS =
            Pattern.compile("([A-Za-z-]+)_?\\d*\\s*\\(([^()]*)\\)" + RESULT);
    private static final Pattern WORDS = Pattern.compile(
            "([A-Za-z-]+)\\s+([^\\s=→]+?)\\s*(?:=(?!=*>)\\s*(.+?))?\\s*(?:" + ARROW + "\\s*(.+))?");

    /** A second operation at its end is no value: the bar between the two is missing. */
    private static final Pattern COMPACT = Pattern.compile(
            "(?!.{3,}[WR]\\p{Ll}(?:\\d+|\\p{Ll}|NIL)$)([WRwr])(\\p{L}+(?=[=:]|-?\\d)|\\p{L})[=:]?(.*)");

    /** Null if the text has no form of an operation. */
    static @Nullable CallParts of(String text) {
        Matcher found = METHOD.matcher(text);
        if (found.matches()) {
            return new CallParts(
                    found.group(2), found.group(1), found.group(3).strip(), found.group(4), false);
        } else if (found.usePattern(BRACKETS).matches()) {
            String[] inside = found.group(2).strip().split("\\s*[,=]\\s*", 2);
            String inner = inside.length > 1 ? inside[1] : "";
            return new CallParts(found.group(1), inside[0], inner, found.group(3), false);
        } else if (found.usePattern(WORDS).matches()) {
            String inner = Objects.toString(found.group(3), "");
            String outer = Objects.toString(found.group(4), "");
            return new CallParts(found.group(1), found.group(2), inner, outer, false);
        }
        return found.usePattern(COMPACT).matches()
                ? new CallParts(found.group(1), found.group(2), "", found.group(3), true)
                : null;
    }
}
