package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.SimTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one value: those within the windows, and the last one before each window. A value is
 * a number, a text, a described object or nothing. Only texts of recorded steps get into the table of words.
 */
final class Track {
    private final RecordingWindows windows;
    private final WordTable words;
    private final Column at = new Column();
    private final Column[] values;
    private long lastNanos;
    private @Nullable Object[] last;
    private boolean pending;

    Track(RecordingWindows windows, WordTable words, int columns) {
        this.windows = windows;
        this.words = words;
        this.values = new Column[columns];
        this.last = new Object[columns];
        for (int i = 0; i < columns; i++) {
            values[i] = new Column();
        }
    }

    /** Sets the value from a moment on. If it is unchanged, there is no step. */
    void step(long atNanos, @Nullable Object... now) {
        if (!Arrays.equals(last, now)) {
            settle(atNanos);
            last = now;
            lastNanos = atNanos;
            pending = true;
            if (windows.contain(atNanos)) {
                add();
            }
        }
    }

    /** Removes the value from a moment on. */
    void nothing(long atNanos) {
        step(atNanos, new Object[values.length]);
    }

    /** Ends the track, since no step follows. */
    void end() {
        settle(SimTime.NEVER);
    }

    private void settle(long untilNanos) {
        if (pending && windows.beginBetween(lastNanos, untilNanos)) {
            add();
        }
    }

    private void add() {
        pending = false;
        at.add(lastNanos);
        for (int i = 0; i < last.length; i++) {
            values[i].add(number(last[i]));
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
        settle(atNanos);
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
