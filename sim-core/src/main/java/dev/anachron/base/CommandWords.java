package dev.anachron.base;

/**
 * Words a command for readers. It differs from the command's own text only for additions: {@code
 * add likes=1} looks like an assignment and becomes {@code add 1 to likes}. The own text cannot
 * change, since it is part of a run's hash.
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
