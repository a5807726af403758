package dev.anachron.program;

import dev.anachron.base.Command;
import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.guest.Sandbox;
import dev.anachron.program.language.ForkServers;
import dev.anachron.program.language.Interpreters;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.Topology;
import dev.anachron.program.process.Launcher;
import dev.anachron.program.process.Patience;
import dev.anachron.program.process.RunningProgram;
import dev.anachron.program.process.Threads;
import dev.anachron.program.process.VirtualClock;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.StepRule;
import dev.anachron.spi.StepRules;
import dev.anachron.trace.LogLine;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The protocol {@code program}, whose nodes are processes of the user's program and speak
 * Maelstrom's JSON on standard input and output. It declares the settings, holds what all runs
 * share, and collects remarks for the user. A scenario cannot name the program, so it can never
 * start one.
 */
public final class ProgramProtocol implements Protocol {
    /** The protocol's name in scenarios. */
    public static final String NAME = "program";

    static final String WORKLOAD = "workload";
    static final String TOPOLOGY = "topology";
    static final String SERVICE_LATENCY = "service-latency";
    static final String LOG_MESSAGES = "log-messages";
    static final String STRICT_START = "strict-start";
    static final String AS_MAELSTROM = "as-maelstrom";
    static final String PRIVATE_FOLDERS = "private-folders";
    static final String DISK_LIMIT = "disk-limit";
    static final String REDIRECTS = "redirects";
    static final String RULES = "rules";
    static final String SERVICES = "services";
    public static final String COMPLETE_FACTS = "complete-facts";

    /** The number of runs after which the working directory is no longer watched. */
    private static final int WATCHED_RUNS = 3;

    /** The levels of the lines in the log of a node. */
    public static final String STDERR = "stderr";

    public static final String SEND = "send";
    public static final String RECEIVE = "recv";

    /** A program that runs for this long without waiting hangs, by the real clock. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Program program;
    private final Sandbox.@Nullable Opened sandboxed;
    private final Patience patience;
    private final Launcher launcher;
    private final @Nullable SteppedProgram stepped;
    private volatile boolean hasNoTimers;
    private final ForkServers forkServers;
    private final AtomicLong runsInDirectory = new AtomicLong();
    private volatile long readyNanos;
    private final NavigableSet<String> remarks = new ConcurrentSkipListSet<>();

    private volatile boolean inRealTime;
    private volatile List<LogLine> lastLines = List.of();

    public ProgramProtocol(Program program) {
        this(program, PATIENCE);
    }

    /** For a program whose build and nodes this launcher starts. */
    public ProgramProtocol(Program program, Launcher launcher) {
        this(program, launcher, PATIENCE);
    }

    ProgramProtocol(Program program, Duration patience) {
        this(program, Launcher.PLAIN, patience);
    }

    private ProgramProtocol(Program program, Launcher launcher, Duration patience) {
        this.launcher = launcher;
        this.program = program.built(launcher, remarks::add);
        this.sandboxed = this.program.sandboxed();
        this.patience = new Patience(patience);
        this.stepped = sandboxed == null && program.isStepped()
                ? new SteppedProgram(this.program, launcher, this.patience)
                : null;
        // A fork server exchanges the numbers of processes, which differ in a namespace.
        this.forkServers =
                new ForkServers(launcher.confines() ? List.of() : this.program.asPython());
    }

    /** For a program that runs inside this Java. */
    public ProgramProtocol(Path file, Sandbox.Opened opened) {
        this.program = new Program(file, List.of());
        this.launcher = Launcher.PLAIN;
        this.sandboxed = opened;
        this.patience = new Patience(PATIENCE);
        this.stepped = null;
        this.forkServers = new ForkServers(List.of());
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Lower than usual, since each input of a program takes far more real time. */
    @Override
    public long stormLimit() {
        return 50_000;
    }

    @Override
    public String summary() {
        return "Processes of a program in any language that speaks Maelstrom's protocol.";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.choice(
                        WORKLOAD,
                        MaelstromWorkload.LIN_KV.text,
                        MaelstromWorkload.all(),
                        "The workload of Maelstrom whose requests the program serves."),
                Setting.choice(
                        TOPOLOGY,
                        Topology.GRID.text(),
                        Topology.all(),
                        "The neighbours that a broadcast program is told to use."),
                Setting.duration(
                        SERVICE_LATENCY,
                        "1ms",
                        "How long the services lin-kv, seq-kv, lww-kv and lin-tso take."),
                Setting.flag(
                        LOG_MESSAGES,
                        "false",
                        "Whether the log of each node has the JSON of all that it sent and received."),
                Setting.flag(
                        STRICT_START,
                        "false",
                        "Whether an error in answer to init or topology ends the run, as in Maelstrom."),
                Setting.flag(
                        AS_MAELSTROM,
                        "false",
                        "Whether requests wait until all nodes have answered init, and answers are checked and counted as in Maelstrom."),
                Setting.flag(
                        PRIVATE_FOLDERS,
                        "false",
                        "Whether each node starts in a folder of its own, which survives a crash and ends with the run."),
                Setting.size(
                        DISK_LIMIT,
                        "",
                        "A node fails if its disk and its private folder hold more than this."),
                Setting.flag(
                        REDIRECTS,
                        "false",
                        "Whether clients look for a leader: error 11 sends them to the node in its field 'leader', or to another one."),
                Setting.choice(
                        RULES,
                        "none",
                        List.of("none", "raft", "paxos"),
                        "The rules of single steps that the program's facts must keep."),
                Setting.flag(SERVICES, "true", "Whether nodes may use Maelstrom's services."),
                Setting.flag(
                        COMPLETE_FACTS,
                        "false",
                        "Whether a node fails if it acknowledges a change that its facts do not show as committed."),
                Setting.duration(
                        "longest-timeout",
                        "",
                        "The program's longest timeout, to which a hunt fits its faults."));
    }

    public static boolean isOn(String flag, Settings settings) {
        return settings.has(flag) && settings.flag(flag);
    }

    @Override
    public StepRules stepRules(Deployment deployment) {
        return switch (deployment.settings().has(RULES)
                ? deployment.settings().choice(RULES)
                : "") {
            case "raft" -> StepRules.RAFT.with(StepRule.EXECUTED_ONCE);
            case "paxos" -> StepRules.PAXOS;
            default -> StepRules.NONE;
        };
    }

    @Override
    public Service service(Deployment deployment) {
        return isOn(REDIRECTS, deployment.settings()) ? Service.BY_LEADER : Service.BY_ANY_NODE;
    }

    @Override
    public boolean transactions(Settings settings) {
        return MaelstromWorkload.of(settings.choice(WORKLOAD)).transactions();
    }

    @Override
    public boolean serves(Class<? extends Command> kind) {
        return true;
    }

    @Override
    public Repeatability repeatability() {
        return inRealTime ? Repeatability.NONE : Repeatability.LIKELY;
    }

    /** Records that a node has waited by the machine's clock, so that runs are not repeatable. */
    void followsRealTime(String remark) {
        inRealTime = true;
        remark(remark);
    }

    @Override
    public boolean answersSums() {
        return false;
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        if (demand instanceof Demand.Probes) {
            return List.of(
                    new Objection("a program's messages are its own; expected protocol: quorum"));
        }
        return List.of();
    }

    /** Remarks for the user about the runs so far, one sentence each. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    void remark(String sentence) {
        remarks.add(sentence);
    }

    /**
     * The last log lines of the latest run. They are kept here, since a run that a failing program
     * aborts leaves no trace.
     */
    public List<LogLine> lastLines() {
        return lastLines;
    }

    /**
     * The moment from which all nodes of the latest run took requests, with {@code as-maelstrom}.
     */
    public long readyNanos() {
        return readyNanos;
    }

    void endedWith(List<LogLine> lines, long readyAtNanos) {
        lastLines = lines;
        readyNanos = readyAtNanos;
    }

    boolean watchesFiles() {
        return runsInDirectory.incrementAndGet() <= WATCHED_RUNS;
    }

    void leftFile(String name) {
        runsInDirectory.set(WATCHED_RUNS);
        remark(
                "'" + name
                        + "' in the working directory changed during a run. If the program wrote it, later runs find it there. With '"
                        + PRIVATE_FOLDERS
                        + ": true' in the cluster's settings, each node begins each run in an empty folder");
    }

    Launcher launcher() {
        return launcher;
    }

    boolean hasPrivateFolders(Settings settings) {
        return launcher.confines() || isOn(PRIVATE_FOLDERS, settings);
    }

    ForkServers forkServers() {
        return forkServers;
    }

    /** Ends the interpreters that wait for a further run. */
    public void end() {
        forkServers.end();
        if (stepped != null) {
            stepped.end();
        }
    }

    Program program() {
        return program;
    }

    /** The program if it runs in a sandbox; null if it is a process. */
    Sandbox.@Nullable Opened sandboxed() {
        return sandboxed;
    }

    Patience patience() {
        return patience;
    }

    @Override
    public Protocol opened() {
        return new ProgramRun(this);
    }

    @Override
    public Node create(NodeContext context) {
        throw new IllegalStateException("a program runs in a simulation only");
    }

    /** Null unless the program works in steps. */
    @Nullable
    SteppedProgram stepped() {
        return stepped;
    }

    /** What keeps the program's runs from being repeatable on this machine, with the remedy. */
    public Optional<String> lackOfVirtualTime() {
        return sandboxed != null || stepped != null
                ? Optional.empty()
                : ProcessStarter.lackOfVirtualTime(program);
    }

    /** What keeps this machine from starting the program at all. */
    public Optional<String> missingInterpreter() {
        if (launcher.confines()) {
            return Optional.empty(); // it was tried inside, and must not be started outside
        }
        List<String> python = program.asPython();
        if (!python.isEmpty()) {
            return Interpreters.isPython(python.getFirst())
                    ? Optional.empty()
                    : Optional.of(
                            "Python 3 cannot be started as python3, py or python; install it, or add it to the PATH");
        }
        return program.command().stream()
                .limit(1)
                .filter(name -> !new File(name).isAbsolute()
                        && Interpreters.onPath(name).isEmpty()
                        && Interpreters.onPath(name + ".exe").isEmpty())
                .map(name -> "'" + name + "' cannot be started; install it, or add it to the PATH")
                .findFirst();
    }

    /**
     * Refuses a program with timers of its own if there is no {@code /proc}. Each step is then so
     * slow that the timers would outrun the simulation.
     */
    void refuseUnseenTimers(Guest started) {
        if (!hasNoTimers
                && !Threads.canBeSeen()
                && started instanceof RunningProgram process
                && process.actsByItself()) {
            throw new MisbehavedProgramException(
                    "the program has timers of its own, which cannot be simulated without Linux's /proc; "
                            + VirtualClock.REMEDY);
        }
        hasNoTimers = true;
    }
}
