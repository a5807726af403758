package dev.anachron.cli;

import dev.anachron.base.ControlCharacters;
import dev.anachron.cli.scenario.ExampleSheet;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.export.NotExportableException;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.observation.SimulationException;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.DamagedResultException;
import dev.anachron.rewrite.UnsimulatedCallException;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.run.blame.NothingBrokenException;
import dev.anachron.run.real.RealServersException;
import dev.anachron.search.explore.UnexplorableException;
import dev.anachron.search.hunt.UnhuntableException;
import dev.anachron.search.parallel.EngineException;
import dev.anachron.text.Nearest;
import dev.anachron.text.UnreadableFileException;
import java.io.File;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Converts exceptions into plain messages and exit codes. */
final class Failures implements IParameterExceptionHandler, IExecutionExceptionHandler {
    /** Whether to print stack traces. */
    boolean debug;

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        err.println("anachron: " + complaint(e, command));
        err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return Exit.USAGE;
    }

    private static String complaint(ParameterException e, CommandLine command) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return unmatched(unmatched.getUnmatched().getFirst(), command.getCommandSpec());
        }
        if (!command.getSubcommands().isEmpty()) {
            return "missing command" + System.lineSeparator() + Anachron.EXAMPLES.stripTrailing();
        }
        return String.valueOf(e.getMessage());
    }

    private static String unmatched(String word, CommandSpec command) {
        if (word.startsWith("-") && word.length() > 1) {
            return "unknown option '" + word + "'"
                    + Nearest.hint(word, List.copyOf(command.optionsMap().keySet()));
        }
        List<String> commands = List.copyOf(command.subcommands().keySet());
        boolean misspelt = Nearest.of(word, commands) != null;
        String scenario = commands.isEmpty() || misspelt ? null : scenario(word);
        if (scenario != null) {
            return "'" + word + "' is no command; did you mean 'anachron run "
                    + Shell.quoted(scenario) + "'?";
        }
        return commands.isEmpty()
                ? "'" + word + "' is one argument too many"
                : "unknown command '" + word + "'" + Nearest.expectation(word, commands);
    }

    /** The scenario that a word in place of a command names, possibly misspelt; null for none. */
    private static @Nullable String scenario(String word) {
        boolean file = word.equals("-") || word.endsWith(".yaml") || word.endsWith(".yml");
        if (file || new File(word).isFile()) {
            return word;
        }
        return word.length() > 5 ? Nearest.of(word, new Library().names()) : null;
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
        PrintWriter err = command.getErr();
        switch (e) {
            case InvalidScenarioException invalid -> {
                ExampleSheet.printSamples(List.of(invalid.topics()), err);
                invalid.problems().forEach(err::println);
            }
            case IllFormedHistoryException illFormed ->
                illFormed
                        .problems()
                        .forEach(problem ->
                                err.println(ControlCharacters.escaped(problem.toString())));
            case UnknownScenarioException _,
                    UnreadableFileException _,
                    CannotWriteException _,
                    EngineException _,
                    RealServersException _,
                    NothingBrokenException _,
                    UnexplorableException _,
                    UnhuntableException _,
                    NotExportableException _,
                    DamagedResultException _ -> err.println("anachron: " + e.getMessage());
            case SimulationException _
            when hasNoLineToShow(e) ->
                err.println("anachron: the simulation cannot go on: " + e.getMessage());
            case UncheckedIOException trace ->
                err.println("anachron: cannot keep the trace: " + trace.getMessage());
            default -> {
                return ownFault(e, err);
            }
        }
        return Exit.USAGE;
    }

    /**
     * Whether the message of a failed simulation says all, since no stack trace would lead to the
     * faulty code.
     */
    private static boolean hasNoLineToShow(Exception e) {
        Throwable cause = e.getCause();
        return cause == null
                || cause instanceof MisbehavedProgramException
                || (cause instanceof UnsimulatedCallException && userCodeMessage(e) == null)
                || cause.getStackTrace().length == 0; // Java omits it in hot code
    }

    /**
     * The message that names the failing line of a user's protocol; null if the error did not come
     * from such a protocol.
     */
    private static @Nullable String userCodeMessage(Throwable e) {
        for (Throwable failure = e; failure != null; failure = failure.getCause()) {
            Throwable cause = failure.getCause();
            String line = cause == null ? null : OwnProtocols.lineAtFault(cause);
            if (failure instanceof SimulationException && line != null) {
                return "anachron: the simulation cannot go on: " + failure.getMessage() + "\n  in "
                        + line;
            }
            String ownLine = OwnProtocols.lineAtFault(failure);
            if (ownLine != null) {
                return "anachron: your protocol has failed: " + failure + "\n  in " + ownLine;
            }
        }
        return null;
    }

    int ownFault(Throwable e, PrintWriter err) {
        String line = userCodeMessage(e);
        if (line != null) {
            err.println(line);
            return Exit.USAGE;
        }
        err.println("anachron: a fault of Anachron itself: " + e);
        err.println("Please report it with the command, the scenario and these words: anachron "
                + Version.text() + ", Java " + System.getProperty("java.version") + ", "
                + System.getProperty("os.name") + ".");
        if (debug) {
            e.printStackTrace(err);
        } else {
            err.println("The same command with --debug says where it happened.");
        }
        return Exit.OWN_FAULT;
    }
}
