package dev.anachron.histories.format;

import dev.anachron.histories.event.Findings;

import java.util.regex.Pattern;

/**
 * Counts the skipped lines of a log that look like events, since the verdict may depend on them.
 */
final class SkippedEvents {
    private static final String EVENT = "\\d{1,6}+\\h++:?(?:invoke|ok|fail|info)\\h++:?\\p{Alpha}";

    /** Within a line, capitals are more likely a logger's level or the status of a server. */
    private static final Pattern SIMILAR = Pattern.compile("(?i:^" + EVENT + ")|\\h" + EVENT);

    private int count;
    private int firstLine;

    /** Takes a skipped line, or its part after the text of a logger. */
    void take(String text, int line) {
        if (SIMILAR.matcher(text)
                .region(0, Math.min(text.length(), Noise.ENOUGH))
                .find()) {
            firstLine = count++ == 0 ? line : firstLine;
        }
    }

    /** The first of these lines; 0 if there is none. */
    int firstLine() {
        return firstLine;
    }

    /** Writes the note, after the last line. */
    void end(Findings findings) {
        if (count > 0) {
            findings.note((count == 1
                            ? "Line " + firstLine + " looks like an event and was passed over"
                            : count
                                    + " lines look like events and were passed over, the first in line "
                                    + firstLine)
                    + "; expected the same form as the other events, with colons as in :invoke.");
        }
    }
}
