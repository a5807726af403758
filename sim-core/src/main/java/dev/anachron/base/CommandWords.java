package dev.anachron.base;

/**
 * Words a command for people, also within an entry or a message. The description of an addition, {@code add likes=1}, looks like
 * an assignment, but is part of a run's hash. All other commands keep their text.
 */
public final class CommandWords {
    /** A way to word an addition. */
    interface Addition {
        String of(String key, long delta);
    }

    static final Addition PLAIN = (key, delta) -> "add " + delta + " to " + key;

    private CommandWords() {}

    /** {@code add 1 to likes}. */
    public static String of(Described command) {
        return Wording.of(command, PLAIN);
    }

    /** After "its" or "c1's": {@code addition of 1 to likes}. */
    public static String owned(Described command) {
        return command instanceof Command.Add add
                ? "addition of " + add.delta() + " to " + add.key()
                : of(command);
    }

    /** As the subject or object of a sentence: {@code the addition of 1 to likes}. */
    public static String named(Described command) {
        return (command instanceof Command.Add ? "the " : "") + owned(command);
    }

    /** Where room is short: {@code likes +1}. */
    public static String brief(Described command) {
        return Wording.of(command, (key, delta) -> key + (delta < 0 ? " " : " +") + delta);
    }
}
