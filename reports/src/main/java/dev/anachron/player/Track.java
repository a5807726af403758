package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.SimTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Records how one value, or a tuple of values, changes over time, as columns of numbers for a film.
 * It keeps the changes (steps) within the film's windows, and the last one before each window. A
 * value is a number, a text, a described object or null; texts are stored as indexes into the table
 * of words.
 */
final class Track {
    private final RecordingWindows windows;
    private final WordTable words;
    private final Column at = new Column();
    private final Column[] values;
    private long lastNanos;
    private @Nullable Object[] lastValues;
    /**
     * Whether the last step is not in the columns yet. It is added if a window begins before the
     * next step.
     */
    private boolean pending;

    Track(RecordingWindows windows, WordTable words, int columns) {
        this.windows = windows;
        this.words = words;
        this.values = new Column[columns];
        this.lastValues = new Object[columns];
        for (int i = 0; i < columns; i++) {
            values[i] = new Column();
        }
    }

    /** Sets the value from a moment on. If it is unchanged, there is no step. */
    void step(long atNanos, @Nullable Object... newValues) {
        if (!Arrays.equals(lastValues, newValues)) {
            addIfVisible(atNanos);
            lastValues = newValues;
            lastNanos = atNanos;
            pending = true;
            if (windows.contain(atNanos)) {
                addLastStep();
            }
        }
    }

    /** Removes the value from a moment on. */
    void nothing(long atNanos) {
        step(atNanos, new Object[values.length]);
    }

    /** Ends the track, since no step follows. */
    void end() {
        addIfVisible(SimTime.NEVER);
    }

    private void addIfVisible(long untilNanos) {
        if (pending && windows.beginBetween(lastNanos, untilNanos)) {
            addLastStep();
        }
    }

    private void addLastStep() {
        pending = false;
        at.add(lastNanos);
        for (int i = 0; i < lastValues.length; i++) {
            values[i].add(number(lastValues[i]));
        }
    }

    private long number(@Nullable Object value) {
        return switch (value) {
            case String word -> words.number(word);
            case Described source -> words.number(source);
            case Long number -> number;
            case null, default -> WordTable.NONE;
        };
    }

    /** Whether any step is visible in a window that begins before this moment. */
    boolean isSeenUntil(long atNanos) {
        addIfVisible(atNanos);
        return !isEmpty();
    }

    boolean isEmpty() {
        return at.size() == 0;
    }

    int size() {
        return at.size();
    }

    Column at() {
        return at;
    }

    Column value(int column) {
        return values[column];
    }

    Numbers differences() {
        return at.numbers().differences();
    }

    Numbers numbers(int column) {
        return values[column].numbers();
    }
}
