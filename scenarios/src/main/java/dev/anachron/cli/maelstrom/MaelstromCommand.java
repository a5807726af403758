package dev.anachron.cli.maelstrom;

import dev.anachron.base.SimTime;
import dev.anachron.cli.option.SweepArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.maelstrom.MaelstromScenario;
import dev.anachron.load.maelstrom.TestOptions;
import dev.anachron.load.yaml.Problem;
import dev.anachron.observation.SimulationException;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.plugin.UnusableProtocolException;
import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.run.Judgement;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron maelstrom test}: takes Maelstrom's command line, and runs it as a scenario. */
@Command(
        name = "maelstrom",
        description = "Tests a program as 'maelstrom test' does, in virtual time.")
public final class MaelstromCommand extends Subcommand {
    /** Options of Jepsen that concern real machines or its own log. */
    private static final List<String> WITHOUT_EFFECT = List.of(
            "--username",
            "--password",
            "--ssh-private-key",
            "--no-ssh",
            "--strict-host-key-checking",
            "--leave-db-running",
            "--logging-json");

    @Parameters(
            index = "0",
            paramLabel = "test",
            description = "The only one of Maelstrom's commands.")
    String verb;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "Arguments for the program; after --, they may begin with a hyphen.")
    List<String> words = new ArrayList<>();

    @Option(
            names = "--bin",
            paramLabel = "FILE",
            description = "The program, or the folder of its sources in Go.")
    @Nullable
    Path bin;

    @Mixin
    MaelstromArguments arguments;

    @Option(names = "--log-stderr", description = "Print the standard error of nodes.")
    boolean logStderr;

    @Option(names = "--log-net-send", description = "Print the messages that nodes send.")
    boolean logSend;

    @Option(names = "--log-net-recv", description = "Print the messages that nodes receive.")
    boolean logReceive;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of the run; 1 by default.")
    long seed = 1;

    @Option(
            names = "--test-count",
            paramLabel = "N",
            defaultValue = "1",
            converter = SweepArguments.CountConverter.class,
            description = "Try so many seeds, until one is not valid.")
    Long tests;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the result goes; out/maelstrom-<workload>/<seed> by default.")
    @Nullable
    Path out;

    @Option(names = "--no-report", description = "Do not write report.html.")
    boolean noReport;

    @Option(
            names = {"--username", "--password", "--ssh-private-key"},
            hidden = true)
    List<String> logins = new ArrayList<>();

    @Option(
            names = {
                "--no-ssh",
                "--strict-host-key-checking",
                "--leave-db-running",
                "--logging-json"
            },
            hidden = true)
    boolean[] switches = new boolean[0];

    @Option(names = "--nodes-file", hidden = true)
    @SuppressWarnings("DoNotCallSuggester") // picocli calls it
    void nodesFile(String file) {
        throw usage("--nodes-file is not supported; expected --node-count, or the names in " + file
                + " after --nodes");
    }

    @Override
    public Integer call() throws Exception {
        if (!verb.equals("test")) {
            throw usage("'" + verb + "' is not supported; expected 'anachron maelstrom test'"
                    + (verb.equals("serve") ? ", whose report.html needs no server" : ""));
        }
        TestOptions test = arguments.test();
        spec.commandLine().getParseResult().expandedArgs().stream()
                .takeWhile(word -> !word.equals("--"))
                .map(word -> word.split("=", 2)[0])
                .filter(WITHOUT_EFFECT::contains)
                .forEach(option -> note(option + " has no effect in a simulation"));
        OwnProtocols protocols = program();
        try {
            int exit = Exit.OK;
            for (long i = 0; i < tests && exit == Exit.OK; i++) {
                exit = run(test, seed + i, 0);
            }
            return exit;
        } finally {
            protocols.remarks().forEach(this::note);
            protocols.close();
        }
    }

    private OwnProtocols program() {
        if (bin == null || !OwnProtocols.inUse().isEmpty()) {
            throw usage("expected the program to test as --bin FILE, and no --with");
        }
        Program program = Program.in(bin);
        if (program == null) {
            throw usage("--bin " + bin + ": "
                    + (Files.exists(bin)
                            ? "it is no program; expected an executable file, a script such as node.py, or a folder of sources in Go"
                            : "there is no such file or folder"));
        }
        if (program.isStatic()) {
            note(
                    "this binary reads the machine's clock, so its timers take real time; a program in Go is much quicker if --bin names the folder of its sources");
        }
        try {
            return OwnProtocols.from(List.of(bin), words);
        } catch (UnusableProtocolException e) {
            throw usage("--bin " + bin + ": " + e.reason());
        }
    }

    private Loaded load(TestOptions test, long testSeed, long readyNanos) {
        try {
            return EditableScenario.of(new MaelstromScenario(test, testSeed, readyNanos).yaml())
                    .load();
        } catch (InvalidScenarioException e) {
            throw usage(e.problems().stream()
                    .map(Problem::text)
                    .distinct()
                    .collect(Collectors.joining("\n")));
        }
    }

    /**
     * Runs one seed, with clients that wait {@code readyNanos} for the nodes to start; prints and
     * writes the result, and returns the exit code.
     */
    private int run(TestOptions test, long testSeed, long readyNanos)
            throws CannotWriteException, IOException, InvalidScenarioException {
        Loaded loaded = load(test, testSeed, readyNanos);
        ProgramProtocol program = (ProgramProtocol)
                loaded.scenario().variants().getFirst().setup().cluster().protocol();
        String name = loaded.scenario().name();
        Path folder = out != null
                ? out
                : Path.of("out", name, Long.toString(loaded.scenario().seed()));
        mayReplace(folder);
        ResultFolder.check(folder, name);
        Headline headline = new Headline(terminal(), true);
        try (TraceStores stores =
                new TraceStores(ResultFolder.nearest(folder), TraceStores.room(1))) {
            List<Simulated> runs =
                    Runs.simulate(loaded.scenario(), Runs.Simulator.watching(stores, 1), headline);
            Judged judged = WorkLine.during(terminal(), "judging", () -> Judgement.check(runs))
                    .getFirst();
            if (readyNanos == 0 && program.readyNanos() > SimTime.MILLI) {
                // The run is repeated with clients that wait for the slow start.
                return run(test, testSeed, program.readyNanos());
            }
            // Finding the causes takes further runs, so a valid run skips that.
            Judged explained = judged.met()
                    ? judged
                    : WorkLine.during(terminal(), "blaming", () -> StoryCauses.of(judged));
            Report report =
                    Runs.compose(loaded.scenario(), List.of(explained), Shell.found(folder));
            MaelstromText text = new MaelstromText(terminal(), explained, report.summary());
            MaelstromText.printLog(terminal(), explained.run().trace().log(), logLevels());
            text.print();
            headline.works("writing the result");
            try {
                ResultWriter.write(report, loaded, folder, rendering());
            } finally {
                headline.rests();
            }
            return text.conclude(report, folder, !noReport);
        } catch (SimulationException e) {
            headline.rests();
            if (!(e.getCause() instanceof MisbehavedProgramException)) {
                throw e;
            }
            MaelstromText.printLog(terminal(), program.lastLines(), logLevels());
            writeCrash(loaded, e, folder);
            ("Invalid: " + e.getMessage())
                    .lines()
                    .map(MaelstromText::printable)
                    .forEach(this::line);
            return Exit.NOT_MET;
        }
    }

    /** Writes a result in which the misbehaving node crashes. */
    private void writeCrash(Loaded loaded, SimulationException failure, Path folder)
            throws CannotWriteException, IOException, InvalidScenarioException {
        try (TraceStores stores = TraceStores.temporary()) {
            Optional<Specimen> crashed =
                    Specimen.crashing(EditableScenario.of(loaded.resolvedYaml()), failure, stores);
            if (crashed.isPresent()) {
                crashed.get().write(folder, rendering());
                line("Result: " + folder);
                line(MaelstromText.howToShrink(folder));
            }
        }
    }

    private Rendering rendering() {
        return noReport ? Rendering.NOTHING : Rendering.PAGE;
    }

    private List<String> logLevels() {
        List<String> levels = new ArrayList<>();
        if (logStderr) {
            levels.add(ProgramProtocol.STDERR);
        }
        if (logSend) {
            levels.add(ProgramProtocol.SEND);
        }
        if (logReceive) {
            levels.add(ProgramProtocol.RECEIVE);
        }
        return levels;
    }

    private void note(String clause) {
        terminal().remark("Note: " + clause + ".");
    }
}
