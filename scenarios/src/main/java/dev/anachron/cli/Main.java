package dev.anachron.cli;

import dev.anachron.base.ControlCharacters;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.picture.render.Pictures;
import dev.anachron.text.Lookalikes;
import java.io.FileDescriptor;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.TypeConversionException;

/**
 * The main class: repairs pasted arguments, runs the command, and turns failures such as a lack of
 * memory into a message and an exit code.
 */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        Output out = new Output(FileDescriptor.out);
        PrintWriter err = new Output(FileDescriptor.err).writer();
        int code = run(args, out.writer(), err);
        if (out.failure() != null) {
            err.println("anachron: cannot write to standard output: " + out.failure());
            code = Exit.USAGE;
        }
        System.exit(code);
    }

    /** Runs a command and returns its exit code; never throws an exception. */
    public static int run(String[] args, PrintWriter out, PrintWriter err) {
        Failures failures = new Failures();
        if (garbled(args)) {
            err.println(
                    "anachron: the locale of this shell has no letters such as ä, so Java cannot read"
                            + " them in arguments and names of folders; set LC_ALL=C.UTF-8 and try again");
            err.flush();
            return Exit.USAGE;
        }
        try {
            List<String> words =
                    List.of(Lookalikes.meant(String.join(" ", args)).split("[ \"']", -1));
            CommandLine line =
                    commandLine(failures, words::contains, !Anachron.isOneCommand(List.of(args)));
            List<String> repaired = PastedArguments.meant(
                    List.of(args),
                    line.getCommandSpec(),
                    note -> err.println("Note: " + ControlCharacters.escaped(note) + "."));
            return line.setOut(out).setErr(err).execute(repaired.toArray(String[]::new));
        } catch (OutOfMemoryError e) {
            err.println("anachron: this needs " + Terminal.tooMuchMemory() + "; "
                    + adviceToSaveMemory(args)
                    + ", or give Java more, for example ANACHRON_JAVA_OPTS=-Xmx8g ./anachron …");
            return Exit.USAGE;
        } catch (StackOverflowError | LinkageError e) {
            return failures.ownFault(e, err);
        } finally {
            out.flush();
            Pictures.notice().ifPresent(err::println);
            err.flush();
        }
    }

    /**
     * Whether Java could not decode an argument or the working directory. It replaces such bytes by
     * U+FFFD.
     */
    private static boolean garbled(String[] args) {
        String folder = System.getProperty("user.dir", "");
        return folder.contains("\ufffd")
                || Stream.of(args).anyMatch(argument -> argument.contains("\ufffd"));
    }

    private static String adviceToSaveMemory(String[] args) {
        return List.of(args).contains("check")
                ? "check a part of the history, such as one object's operations"
                : "make the run shorter or its rates lower";
    }

    /** All commands with all their options. */
    static CommandLine commandLine() {
        return commandLine(new Failures(), command -> true, true);
    }

    private static CommandLine commandLine(
            Failures failures, Predicate<String> asked, boolean listed) {
        return new Anachron(failures)
                .commandLine(asked, listed)
                .registerConverter(Long.class, Main::wholeNumber)
                .setExpandAtFiles(false)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(width())
                .setColorScheme(
                        Help.defaultColorScheme(Terminal.showsColours() ? Ansi.AUTO : Ansi.OFF))
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures);
    }

    /** The width of the terminal if the shell passes it on, but not more than is easy to read. */
    private static int width() {
        String columns = System.getenv("COLUMNS");
        boolean known = columns != null && columns.matches("\\d{1,4}");
        return known ? Math.clamp(Integer.parseInt(columns), 55, 80) : 80;
    }

    private static Long wholeNumber(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a whole number of 64 bits");
        }
    }
}
