package dev.anachron.cli;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code anachron help run}: the same text as {@code anachron run --help}. */
@Command(name = "help", description = "Shows all commands, or the options of one.")
final class HelpCommand extends Subcommand {
    @Parameters(paramLabel = "COMMAND", arity = "0..1", description = "Such as run.")
    @Nullable
    String command;

    @Override
    public Integer call() {
        CommandLine all = spec.parent().commandLine();
        CommandLine asked = command == null ? all : all.getSubcommands().get(command);
        if (asked == null) {
            throw unknown(
                    "command",
                    String.valueOf(command),
                    List.copyOf(all.getSubcommands().keySet()));
        }
        asked.usage(spec.commandLine().getOut());
        return Exit.OK;
    }
}
