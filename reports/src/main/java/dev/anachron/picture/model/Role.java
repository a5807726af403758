package dev.anachron.picture.model;

import dev.anachron.spi.Spelling;

import java.util.List;

/** The meaning of a colour. {@link Palette} assigns the colours. */
public enum Role {
    READ,
    WRITE,
    /** An operation that reads and writes at once: add, compare-and-set. */
    UPDATE,
    /** A read with a correct result. */
    FRESH,
    /** A broken promise, in the strongest colour of the picture. */
    VIOLATION,
    /** A fault of the scenario. */
    FAULT,
    /** An important detail that is not an error. */
    MARK,
    /** A node that still leads although it was voted out. */
    OUTVOTED,
    /** An operation that certainly had no effect. */
    FAILED,
    /** An operation of unknown outcome. */
    INDETERMINATE,
    /** A node that leads. */
    LEADER,
    /** A process that does not run. */
    DOWN,
    /** A detail in dark grey. */
    PLAIN,
    /** A detail in light grey. */
    FAINT,
    /** The background, and letters on a dark mark. */
    PAPER,
    /** The background of a panel. */
    PANEL,
    /** A line of a grid or a table. */
    GRID,
    /** The first of several things that differ only in their number. */
    FIRST,
    SECOND,
    THIRD,
    FOURTH,
    FIFTH,
    SIXTH,
    SEVENTH,
    /** Only for the terms of whole logs, of which a picture has more than a chart has lines. */
    EIGHTH,
    NINTH,
    TENTH,
    /** The backgrounds of values. */
    FIRST_VALUE,
    SECOND_VALUE,
    THIRD_VALUE,
    FOURTH_VALUE,
    FIFTH_VALUE;

    /** The background colours for values. They can be told apart in a grey print, too. */
    public static final List<Role> OF_VALUES =
            List.of(FIRST_VALUE, SECOND_VALUE, THIRD_VALUE, FOURTH_VALUE, FIFTH_VALUE);

    /** The colours of client groups, in every chart. */
    public static final List<Role> OF_GROUPS = List.of(READ, WRITE, FOURTH, FIRST, FIFTH, THIRD);

    private static final List<Role> NUMBERED =
            List.of(FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH);

    private static final List<Role> OF_TERMS =
            List.of(SECOND, THIRD, FOURTH, FIFTH, EIGHTH, NINTH, SIXTH, TENTH, SEVENTH);

    /** The role for a number from 0. The eighth one has the colour of the first again. */
    public static Role numbered(int number) {
        return NUMBERED.get(number % NUMBERED.size());
    }

    /** As {@link #numbered}, without the black of ordinary marks. */
    public static Role coloured(long number) {
        return NUMBERED.get(1 + (int) (number % (NUMBERED.size() - 1)));
    }

    /** As {@link #coloured}, with nine colours. */
    public static Role ofTerm(int number) {
        return OF_TERMS.get(number % OF_TERMS.size());
    }

    /**
     * Whether a smaller number has the same colour, so that another feature must distinguish them.
     */
    public static boolean repeats(int number) {
        return number >= NUMBERED.size();
    }

    /** The name in listings and style sheets. */
    public String text() {
        return Spelling.of(this);
    }
}
