package dev.anachron.load.yaml;

import dev.anachron.text.SourcePosition;

/**
 * A problem of a scenario.
 *
 * @param file the file, or the option of the command line
 * @param line from 1; 0 for none
 * @param column from 1; 0 for none
 * @param text {@code what is wrong; what was expected; did you mean 'x'?}
 */
public record Problem(String file, int line, int column, String text) {
    public Problem(SourcePosition place, String text) {
        this(place.file(), place.line(), place.column(), text);
    }

    public SourcePosition place() {
        return new SourcePosition(file, line, column);
    }

    /** {@code file:line:column: text}. */
    @Override
    public String toString() {
        return place() + ": " + text;
    }
}
