package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.invariant.Guard;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.Fault;
import dev.anachron.fault.membership.Membership;
import dev.anachron.fault.membership.Transfer;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.SingleClients;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.load.section.FinalReadsReader;
import dev.anachron.load.section.Parties;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.SimulationException;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.report.Limits;
import dev.anachron.run.bounded.Watchdog;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.search.hunt.RequiredPromises.Obligation;
import dev.anachron.spi.Setting;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a scenario for a hunt. It removes the faults, learns the timeouts from a run without
 * faults (a calm run), and works out what the hunt may vary: cluster sizes, settings, operations
 * and kinds of faults. It is immutable.
 */
final class HuntedScenario {
    /** The keys that no run of a hunt keeps: the faults, and those that describe other runs. */
    private static final List<String> DROPPED = List.of(
            "faults",
            "nemesis",
            "expect",
            "published",
            "question",
            "story",
            "about",
            "tags",
            "parameters",
            "base",
            ScenarioReader.SOMETIMES_SEED,
            "written-for");

    /** Few nodes show most mistakes, and an even number some more. */
    private static final List<Integer> SIZES = List.of(3, 4, 5);

    private static final int QUIET_TIMEOUTS = 30;

    /**
     * The set-up as written, if it ends with final reads; otherwise null. Experiments keep its wait
     * and its time for the reads.
     */
    private final @Nullable Setup withFinalReads;

    final Scope scope;

    /** The scenario as it is written, but without faults. A hunt runs it first. */
    final EditableScenario withoutFaults;

    final EditableScenario draft;
    final Setup calm;
    final RequiredPromises requiredPromises;
    final Calibration calibration;

    /** The promises about numbers. */
    final List<Expectation> limits;

    /** The timeouts of the nodes, the longest last. */
    final List<Long> timeoutsNanos;

    /** The calm set-up for each size of the cluster that is tried. */
    final List<Size> sizes;

    /** The values of the settings that may change. */
    final Map<String, List<String>> varied;

    /** Other values of the settings that the protocol marks as free. */
    final SortedMap<String, List<String>> thresholds;

    final List<String> unusableValues = new ArrayList<>();
    final List<OtherOperation> operations;

    final List<RandomFaultKind> kinds;

    /**
     * Whether the protocol itself states all promises that are judged. Otherwise they may rely on
     * more of the scenario.
     */
    final boolean stated;

    /**
     * Whether the scenario's system refuses some scenarios, which only reading the whole of each
     * shows.
     */
    final boolean hasRefusals;

    /** The scenario with some number of nodes. */
    record Size(EditableScenario draft, Setup setup) {}

    /**
     * Prepares a hunt.
     *
     * @param written a variant as a scenario of its own
     * @throws UnhuntableException if the scope does not fit it
     */
    HuntedScenario(EditableScenario written, Scope scope) {
        this.scope = scope;
        List<Expectation> expected = expectations(written);
        Setup whole = read(written);
        this.withFinalReads = whole.endsWithReads() ? whole : null;
        EditableScenario bare = SingleClients.of(written, whole)
                .with("cluster." + ClusterReader.ON_EXCEPTION, "crash");
        for (String key : DROPPED) {
            bare = bare.without(key);
        }
        EditableScenario prepared =
                Load.prepared(bare.without(FinalReadsReader.KEY).without("script"), scope);
        this.draft = scope.judges(Promise.LIVENESS) ? readyForAnyFailures(prepared) : prepared;
        this.calm = read(draft);
        Tree system = draft.at("cluster." + SystemInPlace.KEY);
        this.hasRefusals = system != null
                && !SystemProfile.named(Tree.textOf(system), system.place())
                        .refused()
                        .isEmpty();
        this.calibration = Calibration.of(calm);
        this.timeoutsNanos =
                calibration.timeoutsNanos(calm.cluster(), draft.keys("cluster.settings"));
        this.limits =
                limits(expected, written.at("faults") == null && written.at("nemesis") == null);
        this.requiredPromises =
                new RequiredPromises(scope, namedPromises(expected), calibration.commands());
        this.stated = limits.isEmpty()
                && requiredPromises.obligations(calm).stream().allMatch(Obligation::stated);
        this.sizes = sizes();
        EditableScenario sized = ofAllowedSize(bare);
        this.withoutFaults = sized.at("seed") == null
                ? sized.with("seed", TREES.of(ScenarioReader.SEED))
                : sized;
        this.varied = varied();
        this.kinds = scope.faults().isEmpty() ? kinds() : scope.faults();
        this.thresholds = thresholds();
        this.operations = OtherOperation.offered(this); // last, since it runs experiments
    }

    private static List<Expectation> expectations(EditableScenario written) {
        try {
            return written.content(ScenarioReader.SEED).expectations();
        } catch (InvalidScenarioException e) {
            throw new IllegalStateException("what was read cannot be read again", e);
        }
    }

    /**
     * A hunt may crash just the nodes that are near, and still demands that the others serve. The
     * longer timeouts for that are written into the scenario, so that a finding has them, too.
     */
    private static EditableScenario readyForAnyFailures(EditableScenario draft) {
        VariantContent content = content(draft);
        Map<String, String> longer = DefaultTimeouts.forAnyFailures(
                Objects.requireNonNull(content.setup()), content.resolved().tree());
        EditableScenario ready = draft;
        for (Map.Entry<String, String> timeout : longer.entrySet()) {
            EditableScenario changed = ready.with(timeout.getKey(), timeout.getValue());
            ready = changed.setup().isPresent() ? changed : ready; // a system may refuse a key
        }
        return ready;
    }

    private static Setup read(EditableScenario draft) {
        return Objects.requireNonNull(content(draft).setup());
    }

    private static VariantContent content(EditableScenario draft) {
        try {
            return draft.content(ScenarioReader.SEED);
        } catch (InvalidScenarioException e) {
            throw new UnhuntableException("the scenario cannot be changed like that: "
                    + e.problems().getFirst().text());
        }
    }

    /**
     * The promises that the user or the scenario names, also those expected to fail. Refuses
     * unknown names.
     */
    private List<Promise> namedPromises(List<Expectation> expected) {
        List<Promise> known = Checkers.all().stream()
                .map(Checker::promise)
                .filter(promise -> promise != Promise.NO_EXCEPTIONS)
                .toList();
        List<Subject> limited = limits.stream().map(Expectation::subject).toList();
        List<Subject> possible = Stream.<List<? extends Subject>>of(
                        known,
                        limited,
                        List.of(Promise.NO_EXCEPTIONS, Promise.NO_STORMS, Promise.LIVENESS))
                .<Subject>flatMap(List::stream)
                .toList();
        List<Subject> asked = scope.promises().stream().map(SubjectNames::parse).toList();
        for (Subject promise : asked) {
            if (!possible.contains(promise)) {
                throw new UnhuntableException(
                        "'" + promise.key() + "' is no promise, and no number that 'expect' limits"
                                + Nearest.expectation(promise.key(), Subject.keys(possible)));
            } else if (calm.usesLogs() && !Checkers.appliesToLogs(promise)) {
                throw new UnhuntableException(ExpectReader.notOfLogs(promise));
            } else if (calm.measuring().omits(promise)) {
                throw new UnhuntableException(
                        Objects.requireNonNull(calm.measuring().omitted().get(promise.key())));
            }
        }
        // A program cannot state promises, so its facts ask for the invariants.
        boolean notesFacts = calm.cluster().protocol() instanceof ProgramProtocol
                && !calibration.vocabulary.cues().isEmpty();
        List<Promise> named = Stream.concat(
                        asked.stream(), expected.stream().map(Expectation::subject))
                .flatMap(subject -> known.stream().filter(subject::equals))
                .filter(promise -> !Checkers.isStepRule(promise))
                .distinct()
                .toList();
        return notesFacts && !named.isEmpty()
                ? Stream.concat(named.stream(), Guard.PROMISES.stream())
                        .distinct()
                        .toList()
                : named;
    }

    /**
     * The bounds on numbers to hunt for. Unless the user names some, only bounds of 0 in a scenario
     * without faults count, since faults exceed most others.
     */
    private List<Expectation> limits(List<Expectation> expected, boolean withoutFaults) {
        return expected.stream()
                .filter(expectation -> Limits.exceeded(expectation).isPresent())
                .filter(expectation -> scope.promises().isEmpty()
                        ? withoutFaults
                                && expectation.demand() instanceof Expectation.Compares bound
                                && bound.bound() == 0
                        : scope.names(expectation.subject()))
                .toList();
    }

    /**
     * The experiment with the scenario's final reads after a healing at this moment; empty if the
     * scenario has none.
     */
    Optional<EditableScenario> withFinalReads(EditableScenario experiment, long healNanos) {
        return Optional.ofNullable(withFinalReads).map(setup -> {
            Setup.FinalReads reads = setup.finalReads();
            long durationNanos = healNanos + setup.durationNanos() - reads.healNanos();
            String heal = Quantities.durationText(healNanos);
            String wait = Quantities.durationText(reads.waitNanos());
            return experiment
                    .with("duration", Quantities.durationText(durationNanos))
                    .with(FinalReadsReader.KEY, TREES.map("heal", heal, "wait", wait));
        });
    }

    boolean hasFinalReads() {
        return withFinalReads != null;
    }

    long longestTimeoutNanos() {
        return timeoutsNanos.getLast();
    }

    /** The time after the last fault in which the cluster must serve again. */
    long quietNanos() {
        return Times.rounded(QUIET_TIMEOUTS * longestTimeoutNanos());
    }

    /**
     * The time that a run may need after its faults: for those that strike late, and to recover.
     */
    long aftermathNanos() {
        return 3 * quietNanos() + SimTime.seconds(3);
    }

    /**
     * The commands whose kinds must be served again. Clients with sessions may wait by design, as a
     * second candidate does.
     */
    List<Command> demanded() {
        if (!scope.judges(Promise.LIVENESS)) {
            return List.of();
        }
        return calm.clients().stream().anyMatch(Setup.ClientPlan::hasSession)
                ? calibration.servedLate()
                : calibration.commands();
    }

    // Sizes

    private List<Size> sizes() {
        if (!scope.nodes().isEmpty() && scope.keeps(Scope.Part.NODES)) {
            throw new UnhuntableException(
                    "--nodes changes the size of the cluster, and --keep nodes leaves it; expected one of them");
        } else if (!scope.nodes().isEmpty()) {
            return scope.nodes().stream()
                    .distinct()
                    .sorted()
                    .map(nodes -> resized(draft, nodes))
                    .map(scenario -> new Size(scenario, read(scenario)))
                    .toList();
        }
        int written = calm.cluster().nodes().size();
        List<Size> sizes = new ArrayList<>();
        for (int nodes : mayResize() ? SIZES : List.<Integer>of()) {
            EditableScenario other = resized(draft, nodes);
            other.setup()
                    .filter(this::promisesAsMuch)
                    .ifPresent(setup -> sizes.add(new Size(other, setup)));
        }
        if (sizes.isEmpty() || (!SIZES.contains(written) && written <= 7)) {
            sizes.add(new Size(draft, calm));
        }
        return List.copyOf(sizes);
    }

    /**
     * The scenario with a size that the user allows. If it is invalid, as is a script that names a
     * missing node, the hunt's own draft takes its place.
     */
    private EditableScenario ofAllowedSize(EditableScenario scenario) {
        List<Integer> allowed = scope.nodes();
        EditableScenario sized =
                allowed.isEmpty() || allowed.contains(calm.cluster().nodes().size())
                        ? scenario
                        : resized(scenario, Collections.min(allowed));
        return sized.setup().isPresent() ? sized : sizes.getFirst().draft();
    }

    private EditableScenario resized(EditableScenario scenario, int nodes) {
        Trees trees = new Trees(SourcePosition.option("--nodes " + nodes));
        if (!(scenario.at("cluster.nodes") instanceof Tree.Items)) {
            return scenario.with("cluster.nodes", trees.of(nodes));
        }
        // Clients and programs may rely on the names.
        List<String> names = Parties.names(calm.cluster().nodes());
        EditableScenario fewer = scenario;
        for (String name : names.subList(Math.min(nodes, names.size()), names.size())) {
            fewer = fewer.withoutParty(name);
        }
        return fewer.with(
                "cluster.nodes",
                trees.of(Stream.concat(
                                names.stream(), Stream.iterate(1, i -> i + 1).map(i -> "n" + i))
                        .distinct()
                        .limit(nodes)
                        .toList()));
    }

    /**
     * Whether other cluster sizes may be tried. Node names, shards, regions, settings that count
     * nodes, a pair, or unstated promises fix the size.
     */
    private boolean mayResize() {
        Cluster cluster = calm.cluster();
        boolean countsNodes = cluster.protocol().settings().stream()
                .filter(setting -> draft.at("cluster.settings." + setting.name()) != null)
                .anyMatch(setting -> setting.kind() == Setting.Kind.NODES
                        || setting.kind() == Setting.Kind.PEERS
                        || (setting.kind() == Setting.Kind.NUMBER && !stated));
        return !scope.keeps(Scope.Part.NODES)
                && !countsNodes
                && (stated || cluster.protocol().promises().isEmpty())
                && cluster.nodes().size() > 2
                && !cluster.shards().divided()
                && draft.at("cluster.nodes") instanceof Tree.Scalar
                && draft.at("network.regions") == null;
    }

    private boolean promisesAsMuch(Setup other) {
        return requiredPromises.promises(other).equals(requiredPromises.promises(calm))
                && ExpectedLiveness.of(other).spareNodes()
                        >= Math.min(1, ExpectedLiveness.of(calm).spareNodes());
    }

    // Settings and faults

    private Map<String, List<String>> varied() {
        List<Setting> settings = calm.cluster().protocol().settings();
        SortedMap<String, List<String>> values = new TreeMap<>();
        scope.varied().forEach((name, given) -> {
            Setting setting = settings.stream()
                    .filter(candidate -> candidate.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new UnhuntableException("'" + name
                            + "' is no setting of the protocol"
                            + Nearest.expectation(
                                    name, settings.stream().map(Setting::name).toList())));
            List<String> choices = !given.isEmpty()
                    ? given
                    : setting.kind() == Setting.Kind.FLAG
                            ? List.of("false", "true")
                            : setting.choices();
            if (choices.isEmpty()) {
                throw new UnhuntableException("the setting '" + name
                        + "' has no list of choices; expected its values, as in --vary " + name
                        + "=A,B");
            }
            choices.forEach(
                    choice -> read(draft.with("cluster.settings." + name, TREES.of(choice))));
            values.put(name, choices);
        });
        return values;
    }

    /**
     * The usable other values of the protocol's free settings; none if numbers are bounded, since
     * bounds are meant for the written settings.
     */
    private SortedMap<String, List<String>> thresholds() {
        SortedMap<String, List<String>> free = new TreeMap<>();
        if (scope.keeps(Scope.Part.THRESHOLDS) || !limits.isEmpty()) {
            return free;
        }
        for (Setting setting : calm.cluster().protocol().settings()) {
            List<String> values = setting.freeValues().stream()
                    .filter(value -> draft.withText("cluster.settings." + setting.name(), value)
                            .setup()
                            .filter(this::promisesAsMuch)
                            .isPresent())
                    .toList();
            setting.freeValues().stream()
                    .filter(value -> !values.contains(value))
                    .forEach(value -> unusableValues.add(setting.name() + "=" + value));
            if (!values.isEmpty() && !varied.containsKey(setting.name())) {
                free.put(setting.name(), values);
            }
        }
        return free;
    }

    /**
     * Whether a node obeys this instruction of an operator. A leader is asked when it handles an
     * instruction, so the run goes on for a while after it.
     */
    private boolean heeds(Function<String, Fault> instruction) {
        long atNanos = 4 * longestTimeoutNanos();
        List<PlannedFault> instructions = calm.cluster().nodes().stream()
                .limit(2)
                .map(node ->
                        new PlannedFault(atNanos, SimTime.NEVER, instruction.apply(node.name())))
                .toList();
        Setup instructed = new Setup(
                atNanos + longestTimeoutNanos(),
                calm.cluster(),
                calm.network(),
                List.of(),
                List.of(),
                instructions);
        if (!calibration.ended()) {
            return false;
        }
        try {
            return Watchdog.over(overseer -> Simulation.of(instructed, 1)
                            .withoutTrace()
                            .overseenBy(overseer)
                            .run())
                    .filter(run -> run.faults().stream().anyMatch(FaultReport::hadEffect))
                    .isPresent();
        } catch (SimulationException e) {
            return true; // the hunt must be able to repeat it
        }
    }

    /**
     * The kinds of faults to draw. Leader transfers and membership changes are included only if a
     * node obeys them in a calm run.
     */
    private List<RandomFaultKind> kinds() {
        boolean transfers = heeds(node -> new Transfer(List.of(node)));
        boolean removes = heeds(node -> new Membership(List.of(), List.of(node)));
        return RandomFaultKind.OF_HUNT.stream()
                .filter(kind -> kind != RandomFaultKind.TRANSFER || transfers)
                .filter(kind -> kind != RandomFaultKind.MEMBERSHIP || removes)
                .filter(kind -> kind != RandomFaultKind.DISK
                        || calm.cluster().protocol().usesDisks())
                .toList();
    }
}
