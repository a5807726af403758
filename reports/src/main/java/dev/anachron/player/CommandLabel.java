package dev.anachron.player;

import dev.anachron.base.Command;

/** Short texts for the arrow of a client's request. */
public final class CommandLabel {
    private CommandLabel() {}

    /** The value that a command writes, adds or removes; empty for none. */
    public static String argument(Command command) {
        return command instanceof Command.Transaction ? "" : command.argument();
    }

    /** {@code write 9}, {@code delete x}; {@code value?} for a read. */
    static String brief(Command command) {
        if (command instanceof Command.Read) {
            return "value?";
        }
        String argument = argument(command);
        return command.function() + " " + (argument.isEmpty() ? command.key() : argument);
    }
}
