package dev.anachron.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_HEADER;

import dev.anachron.cli.bench.BenchCommand;
import dev.anachron.cli.check.CheckCommand;
import dev.anachron.cli.maelstrom.MaelstromCommand;
import dev.anachron.cli.result.CompareCommand;
import dev.anachron.cli.result.ExportCommand;
import dev.anachron.cli.result.ExportTestCommand;
import dev.anachron.cli.result.ReplayCommand;
import dev.anachron.cli.result.ReportCommand;
import dev.anachron.cli.result.TestCommand;
import dev.anachron.cli.result.VerifyCommand;
import dev.anachron.cli.run.RunCommand;
import dev.anachron.cli.scenario.ExampleSheet;
import dev.anachron.cli.scenario.ListCommand;
import dev.anachron.cli.scenario.NewCommand;
import dev.anachron.cli.scenario.ShowCommand;
import dev.anachron.cli.scenario.ValidateCommand;
import dev.anachron.cli.search.BlameCommand;
import dev.anachron.cli.search.ExploreCommand;
import dev.anachron.cli.search.HuntCommand;
import dev.anachron.cli.search.MergeCommand;
import dev.anachron.cli.search.OddsCommand;
import dev.anachron.cli.search.ShrinkCommand;
import dev.anachron.cli.search.SweepCommand;
import dev.anachron.cli.teach.GradeCommand;
import dev.anachron.cli.teach.SiteCommand;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.plugin.Safeguards;
import dev.anachron.plugin.UnusableProtocolException;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.result.InputFiles;
import dev.anachron.run.Version;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;

/**
 * The top-level command: it lists the subcommands by task for the help, and loads the user's code
 * ({@code --with}) around the one that runs.
 */
@Command(
        name = "anachron",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Anachron.VersionLine.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "A deterministic discrete-event simulator for consistency experiments.",
        footerHeading = "%nExit codes:%n",
        footer = {
            "  0    every expectation met; check: valid",
            "  1    some expectation not met; check: invalid; replay, verify, compare, test:",
            "       runs differ; hunt: a finding",
            "  2    bad usage or invalid input",
            "  3    undecided or untested",
            "  70   a fault of Anachron itself",
            "  130  interrupted"
        })
final class Anachron {
    /** The commands for one task. */
    private record Group(String task, List<Class<?>> commands) {
        Group(String task, Class<?>... commands) {
            this(task, List.of(commands));
        }
    }

    /** The commands are in the order of the help text. */
    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Run a scenario",
                    RunCommand.class,
                    ListCommand.class,
                    ShowCommand.class,
                    ReportCommand.class),
            new Group("Write your own", NewCommand.class, ValidateCommand.class),
            new Group(
                    "Find out why a promise was violated",
                    BlameCommand.class,
                    ShrinkCommand.class,
                    OddsCommand.class),
            new Group(
                    "Find out how often it is violated, or whether it can",
                    HuntCommand.class,
                    SweepCommand.class,
                    MergeCommand.class,
                    ExploreCommand.class),
            new Group(
                    "Repeat and compare runs",
                    CompareCommand.class,
                    ReplayCommand.class,
                    VerifyCommand.class,
                    ExportTestCommand.class,
                    TestCommand.class),
            new Group(
                    "Work with other tools",
                    CheckCommand.class,
                    ExportCommand.class,
                    MaelstromCommand.class),
            new Group("Teach a course", SiteCommand.class, GradeCommand.class),
            new Group("Learn about Anachron", HelpCommand.class, BenchCommand.class));

    private static final List<Class<?>> COMMANDS =
            GROUPS.stream().flatMap(group -> group.commands().stream()).toList();

    static final String EXAMPLES = """
            Examples:
              anachron run dethroned-leader
              anachron run monotonic-reads --seed 42
              anachron replay out/monotonic-reads/42
              anachron help validate    (lines to copy into your own scenario)

            """;

    /** The width of the column of names in the list of commands. */
    private static final int NAME_COLUMN = 15;

    private final Failures failures;

    Anachron(Failures failures) {
        this.failures = failures;
    }

    /**
     * Whether the first argument names a command other than {@code help}, so that the list of all
     * commands is not needed.
     */
    static boolean isOneCommand(List<String> args) {
        return !args.isEmpty()
                && !args.getFirst().equals("help")
                && COMMANDS.stream()
                        .anyMatch(type ->
                                type.getAnnotation(Command.class).name().equals(args.getFirst()));
    }

    /**
     * The command line. Only the requested commands have all their options; the others have only
     * their names. Reading all options would take longer than most commands do.
     *
     * @param isRequested selects commands by name
     * @param all whether the other commands are listed, too, by their names
     */
    CommandLine commandLine(Predicate<String> isRequested, boolean all) {
        CommandLine line = new CommandLine(this);
        for (Class<?> type : COMMANDS) {
            Command command = type.getAnnotation(Command.class);
            if (isRequested.test(command.name())) {
                line.addSubcommand(type);
            } else if (all) {
                line.addSubcommand(command.name(), CommandSpec.create());
            }
        }
        var sections = line.getHelpSectionMap();
        sections.put(SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(SECTION_KEY_COMMAND_LIST, Anachron::commandsByTask);
        sections.put(
                SECTION_KEY_HEADER,
                help -> help.commandSpec().parent() == null ? EXAMPLES : help.header());
        CommandLine validate = line.getSubcommands().get("validate");
        if (validate != null) {
            validate.getHelpSectionMap().put(SECTION_KEY_FOOTER, Anachron::footerWithSheet);
        }
        return line.setExecutionStrategy(this::execute);
    }

    /** The examples are not wrapped, so that they can be copied. */
    private static String footerWithSheet(Help help) {
        return help.footer() + "\n" + String.join("\n", ExampleSheet.lines()) + "\n";
    }

    private static String commandsByTask(Help help) {
        if (help.commandSpec().parent() != null) {
            return ""; // the commands inherit this section
        }
        StringWriter text = new StringWriter();
        Layout layout = new Layout(
                new PrintWriter(text), help.commandSpec().usageMessage().width());
        for (Group group : GROUPS) {
            layout.line("");
            layout.line(group.task() + ":");
            for (Class<?> type : group.commands()) {
                Command command = type.getAnnotation(Command.class);
                layout.line(
                        Layout.padded("  " + command.name(), NAME_COLUMN),
                        command.description()[0]);
            }
        }
        return text.toString();
    }

    @Option(
            names = "--debug",
            scope = ScopeType.INHERIT,
            description = "Print a stack trace when Anachron itself fails.")
    void debug(boolean wanted) {
        failures.debug = wanted;
    }

    @Option(
            names = "--with",
            paramLabel = "JAR",
            scope = ScopeType.INHERIT,
            description =
                    "Load your own code: a Java protocol (jar, class folder or source file), a library that it needs,"
                            + " or a program to run as the nodes. May be given more than once."
                            + " Pass each argument of the program with --with-argument.")
    List<Path> ownCode = new ArrayList<>();

    @Option(
            names = "--with-argument",
            paramLabel = "WORD",
            scope = ScopeType.INHERIT,
            hidden = true,
            description = "An argument for the program that --with names.")
    List<String> ownArguments = new ArrayList<>();

    /** Runs the selected command with the user's protocols. */
    private int execute(ParseResult parsed) {
        CommandLine selected = parsed.asCommandLineList().getLast();
        Safeguards safeguards = new Safeguards.None();
        if (selected.getCommand() instanceof GradeCommand grade) {
            Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
            if (helpExitCode != null) {
                return helpExitCode;
            }
            safeguards = grade.safeguards(selected);
        }
        OwnProtocols protocols;
        try {
            protocols = OwnProtocols.from(ownCode, ownArguments, safeguards);
        } catch (UnusableProtocolException e) {
            if (selected.getCommand() instanceof GradeCommand grade && !e.isOfMachine()) {
                grade.giveNoPoints(String.valueOf(e.getMessage()));
            }
            throw new ParameterException(selected, e.getMessage());
        }
        InputFiles inputs = InputFiles.protect();
        try {
            ownCode.forEach(InputFiles::add);
            protocols.programs().forEach(program -> checkTools(program, selected));
            return new RunLast().execute(parsed);
        } finally {
            if (selected.getCommand() instanceof Subcommand command) {
                command.tellReplaced();
            }
            inputs.close();
            protocols
                    .remarks()
                    .forEach(remark -> selected.getErr().println("Note: " + remark + "."));
            protocols.close();
        }
    }

    static final class VersionLine implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"anachron " + Version.text()};
        }
    }

    /**
     * Checks that this machine can run the user's program. If not, {@code grade} stops, so that the
     * student loses no points; other commands print a note.
     */
    private static void checkTools(ProgramProtocol program, CommandLine command) {
        if (command.getCommand() instanceof GradeCommand) {
            program.missingInterpreter().or(program::lackOfVirtualTime).ifPresent(lack -> {
                throw new ParameterException(command, "nothing was graded: " + lack);
            });
        }
        program.lackOfVirtualTime()
                .ifPresent(lack -> command.getErr().println("Note: " + lack + "."));
        command.getErr().flush();
    }
}
