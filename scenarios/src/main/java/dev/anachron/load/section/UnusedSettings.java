package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.Guarantee;
import dev.anachron.fault.process.Upgrade;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Requirement.Situation;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys of a scenario that cannot have an effect in its set-up, such as {@code routing}
 * for a client that sees one node, and records the reason for a notice. Only keys that the author
 * wrote count, not those of a system's profile or of a nemesis.
 */
public final class UnusedSettings {
    private static final String SETTINGS = "settings";

    /** The keys that a client with a session does not read. */
    private static final List<String> NOT_FOR_SESSIONS = List.of(
            "routing",
            "timestamps",
            "guarantee",
            "when-behind",
            "markers",
            "optimistic",
            "backoff",
            "timeout",
            "repeats");

    private final Setup setup;
    private final Cluster cluster;
    private final Problems problems;
    private final Set<ConsistencyLevel> levels = new LinkedHashSet<>();

    private final Set<ConsistencyLevel> readLevels = new LinkedHashSet<>();
    private final Set<Class<? extends Command>> commands;
    private final Set<FailureMode> failures = new LinkedHashSet<>();

    private UnusedSettings(Setup setup, Problems problems) {
        this.setup = setup;
        this.cluster = setup.cluster();
        this.problems = problems;
        for (ClientPlan client : setup.clients()) {
            readLevels.add(client.settings().levels().reads());
            levels.add(client.settings().levels().writes());
            if (client.settings().rules().guarantee() != Guarantee.NONE) {
                levels.add(ConsistencyLevel.SESSION);
            }
        }
        this.commands = setup.commands();
        setup.faults().forEach(planned -> failures.addAll(planned.fault().failureModes()));
        if (!cluster.clocks().isEmpty()) {
            failures.add(FailureMode.WRONG_CLOCKS);
        }
        if (setup.network().single().values().stream()
                .anyMatch(link -> link.bytesPerSecond() > 0)) {
            failures.addAll(List.of(FailureMode.DELAY, FailureMode.LOSS));
        }
        for (ScriptStep step : setup.script()) {
            if (step.level() != null) {
                (step.command().readsOnly() ? readLevels : levels).add(step.level());
            }
        }
        levels.addAll(readLevels);
    }

    /** Records for the keys of a valid variant whether they have an effect. */
    public static void find(Mapping written, Setup setup, Problems problems) {
        UnusedSettings unused = new UnusedSettings(setup, problems);
        if (written.value("cluster") instanceof Mapping cluster) {
            unused.cluster(cluster);
        }
        written.maps("clients").forEach(unused::client);
        List<Mapping> faults = written.maps("faults");
        for (int i = 0; i < faults.size(); i++) {
            unused.fault(faults.get(i), setup.faults().get(i));
        }
    }

    private static List<Entry> entries(@Nullable Tree tree) {
        return Tree.entriesOf(tree).stream()
                .filter(entry -> !entry.value().isNothing())
                .toList();
    }

    // Protocols and workloads

    private void cluster(Mapping written) {
        List<Entry> common = entries(written.value(SETTINGS));
        settings(common, cluster.protocol().settings(), cluster.settings());
        boolean disks = cluster.protocol().usesDisks()
                || cluster.versions().values().stream()
                        .anyMatch(version -> version.protocol().usesDisks());
        for (Entry entry : entries(written.value("disk"))) {
            problems.effect(
                    entry,
                    disks
                            ? diskReason(entry.key())
                            : "the protocol '" + cluster.protocol().name() + "' saves nothing");
        }
        for (Entry entry : entries(written.value("versions"))) {
            Version version = Objects.requireNonNull(cluster.versions().get(entry.key()));
            boolean runs = !version.nodes().isEmpty() || isUpgradedTo(entry.key());
            problems.effect(
                    entry,
                    runs ? null : "no node has this version; it needs 'nodes' or an upgrade");
            if (runs && entry.value() instanceof Mapping keys) {
                List<Setting> declared = version.protocol().settings();
                settings(entries(keys.value(SETTINGS)), declared, version.settings());
                settings(common, declared, version.settings());
            }
        }
    }

    private @Nullable String diskReason(String key) {
        if (cluster.work().flushEveryNanos() == 0) {
            return key.equals("buffer") || key.equals("sooner")
                    ? "it needs an interval for 'sync'; with always, no write waits for a flush"
                    : null;
        }
        return key.equals("write")
                ? "it needs 'sync: always'; with an interval, no node waits for its disk"
                : null;
    }

    /** The settings of all versions whose protocol declares these. */
    private List<Settings> versions(List<Setting> declared) {
        List<Settings> all = new ArrayList<>();
        if (cluster.protocol().settings().equals(declared)) {
            all.add(cluster.settings());
        }
        cluster.versions().values().stream()
                .filter(version -> version.protocol().settings().equals(declared))
                .forEach(version -> all.add(version.settings()));
        return all;
    }

    private boolean isUpgradedTo(String version) {
        return setup.faults().stream()
                .anyMatch(planned -> planned.fault() instanceof Upgrade upgrade
                        && upgrade.version().equals(version));
    }

    /**
     * Tests whether a setting as a whole can have an effect, whatever single names in its list
     * need.
     */
    static Predicate<Setting> acting(Setup setup) {
        Situation situation = new UnusedSettings(setup, new Problems())
                .situation(
                        setup.cluster().protocol().settings(), setup.cluster().settings());
        return setting -> setting.requirements().stream()
                .allMatch(requirement ->
                        !requirement.name().isEmpty() || requirement.test().test(situation));
    }

    private Situation situation(List<Setting> declared, Settings values) {
        return new Situation(
                values,
                versions(declared),
                cluster.nodes().size() - cluster.shards().routers().size(),
                levels,
                readLevels,
                commands,
                failures,
                setup.durationNanos());
    }

    private void settings(List<Entry> written, List<Setting> declared, Settings values) {
        Situation situation = situation(declared, values);
        for (Entry entry : written) {
            declared.stream()
                    .filter(setting -> setting.name().equals(entry.key()))
                    .forEach(setting -> {
                        problems.effect(entry, unmetRequirement(setting, situation));
                        names(entry, setting, situation);
                    });
        }
    }

    /** Records for the names in a list, such as bug switches, whether they have an effect. */
    private void names(Entry written, Setting setting, Situation situation) {
        if (setting.kind() != Setting.Kind.NAMES) {
            return;
        }
        for (Fields.Word word : Fields.words(written.value(), problems)) {
            problems.effect(
                    new Entry(word.place(), word.text(), written.value()),
                    setting.requirements().stream()
                            .filter(requirement -> requirement.name().equals(word.text())
                                    && !requirement.test().test(situation))
                            .map(requirement -> "it needs " + requirement.text())
                            .findFirst()
                            .orElse(null));
        }
    }

    /**
     * Why a setting has no effect; null if it has one, or if it only repeats its default, which
     * misleads no reader.
     */
    private @Nullable String unmetRequirement(Setting setting, Situation situation) {
        for (Requirement requirement : setting.requirements()) {
            if (requirement.name().isEmpty() && !requirement.test().test(situation)) {
                Settings usual = new SettingsReader(List.of(setting), situation.nodes())
                        .read(Fields.none(problems));
                return usual.agree(situation.settings(), setting.name())
                        ? null
                        : "it needs " + requirement.text();
            }
        }
        return null;
    }

    // Clients

    /** The client that a map describes, or the first of its group. */
    public static @Nullable ClientPlan plan(Mapping written, Setup setup) {
        String name = written.text("name");
        String first = written.value("count") == null ? name : name + "1";
        return setup.clients().stream()
                .filter(client -> client.settings().id().name().equals(first))
                .findFirst()
                .orElse(null);
    }

    private void client(Mapping written) {
        String name = written.text("name");
        ClientPlan plan = plan(written, setup);
        if (plan == null) {
            return;
        }
        boolean idle = plan.workload() == null
                && written.value("count") == null
                && setup.script().stream()
                        .noneMatch(step -> step.client().equals(plan.settings().id()));
        for (Entry entry : entries(written)) {
            if (!entry.key().equals("name")) {
                problems.effect(
                        entry,
                        idle && setup.finalReads().equals(Setup.FinalReads.NONE)
                                ? name + " has neither a workload nor a step in the script"
                                : reason(entry.key(), plan));
            }
        }
        if (plan.workload() != null) {
            for (Entry kind : entries(written.value("workload"))) {
                settings(
                        entries(kind.value()), plan.workload().settings(), plan.workloadSettings());
            }
        }
    }

    /** Why a key of a client has no effect; null if it may have one. */
    private @Nullable String reason(String key, ClientPlan plan) {
        ClientSettings client = plan.settings();
        if (plan.hasSession()) {
            return NOT_FOR_SESSIONS.contains(key)
                    ? "a client with a session stays with one server, and asks until it answers"
                    : null;
        }
        return switch (key) {
            case "routing" -> {
                boolean fixed = cluster.transactions()
                        || (Consistency.service(cluster).keepsLocks()
                                && client.sees().containsAll(cluster.nodes()));
                if (fixed) {
                    yield "the protocol '" + cluster.protocol().name()
                            + "' has one node for each operation";
                }
                yield client.sees().size() == 1 ? "the client sees only one node" : null;
            }
            case "optimistic" ->
                commands.contains(Command.Write.class)
                        ? null
                        : "it needs a client that writes a value";
            case "timestamps" ->
                ClientsReader.takesTimestamps(cluster)
                        ? null
                        : "it needs a quorum store in which the last write wins, with 'order: clock' and no 'commit-wait'";
            case "backoff" ->
                client.retryNanos() >= client.timeoutNanos()
                        ? "it needs a 'retry' that is shorter than 'timeout'"
                        : null;
            case "when-behind", "markers" ->
                !levels.contains(ConsistencyLevel.SESSION)
                                && !levels.contains(ConsistencyLevel.BOUNDED)
                        ? "it needs a 'guarantee', or reads at level 'session' or 'bounded'"
                        : null;
            default -> null;
        };
    }

    // Faults

    private void fault(Mapping written, PlannedFault planned) {
        long remainingNanos = setup.durationNanos() - planned.atNanos();
        String reason = "the run ends " + SimTime.span(remainingNanos) + " after the fault begins";
        for (Entry entry : entries(written)) {
            switch (entry.key()) {
                case "for" ->
                    problems.effect(entry, planned.forNanos() > remainingNanos ? reason : null);
                case "every" ->
                    problems.effect(entry, planned.everyNanos() >= remainingNanos ? reason : null);
                default -> {
                    if (!FaultsReader.TIMES.contains(entry.key())) {
                        new RestartTurns(setup, planned, entry.place(), problems).check();
                    }
                }
            }
        }
    }
}
