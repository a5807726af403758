package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import dev.anachron.scenario.SetupValue.Topic;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the values that describe a set-up to a reader of a report, such as "Raft", "5 nodes" and
 * "reads: lease", without those that have no effect. Each gets a {@link Rank}, such as stated or
 * default, by which others choose what to show.
 */
public final class SetupValues {
    /**
     * The keys outside the settings that are about the store, its regions or the clients' reads.
     */
    private static final List<String> NOTABLE_KEYS = List.of(
            "shards",
            "routers",
            "queue",
            "regions",
            "between",
            "sees",
            "other-regions",
            "repeats",
            "routing",
            "guarantee",
            "when-behind",
            "optimistic",
            "markers");

    private static final List<String> HANDLED_ELSEWHERE = List.of(
            "protocol", "system", "nodes", "settings", "disk", "clocks", "versions", "name");

    /**
     * The keys of clients and the settings, besides those named read-…, that decide what a read may
     * return.
     */
    private static final List<String> READ_KEYS = List.of(
            "reads",
            "reads-from",
            "serial-reads",
            "max-staleness",
            "lease",
            "consistency",
            "reads at level",
            "guarantee",
            "when-behind");

    /**
     * Further keys that decide what a read returns, if the node that a client asks may answer by
     * itself.
     */
    private static final List<String> WEAK_READ_KEYS = List.of("sees", "other-regions", "routing");

    private static final List<Setting.Kind> TIMINGS = List.of(
            Setting.Kind.DURATION,
            Setting.Kind.DURATION_RANGE,
            Setting.Kind.DURATIONS,
            Setting.Kind.LATENCY);

    private static final String PAXOS = "paxos";
    private static final String STRONG = ConsistencyLevel.STRONG.text();
    private static final int ITEMS_AT_MOST = 8;

    private final Setup setup;
    private final String protocol;
    private final boolean hasSystem;
    private final Problems effects = new Problems();
    private final Set<String> weakReaders = new TreeSet<>();
    private final List<SetupValue> values = new ArrayList<>();

    private SetupValues(Setup setup, boolean hasSystem) {
        this.hasSystem = hasSystem;
        this.setup = setup;
        this.protocol = setup.cluster().protocol().name();
    }

    /** @param resolved the written tree with a system's profile in place of its name */
    public static List<SetupValue> of(Mapping written, Mapping resolved, Setup setup) {
        Mapping cluster = written.section("cluster");
        SetupValues all = new SetupValues(setup, cluster.value("system") != null);
        UnusedSettings.find(written.without("faults"), setup, all.effects);
        Mapping whole = resolved.section("cluster");
        all.names(cluster.text("system"));
        List<Entry> versions = cluster.section("versions").entries().stream()
                .filter(all.effects::mayHaveEffect)
                .toList();
        all.settings(cluster.section("settings"), whole.section("settings"), versions);
        versions.forEach(all::version);
        whole.section("versions").entries().forEach(all::versionTimeouts);
        cluster.section("disk")
                .entries()
                .forEach(entry -> all.add(Rank.STATED, "", "disk ", entry));
        whole.section("disk").entries().forEach(entry -> all.add(Rank.DEFAULT, "", "disk ", entry));
        all.add(Rank.DEFAULT, "", "disk sync", "always");
        for (Entry field : cluster.section("clocks").entries()) {
            String node = field.key().equals("all") ? "all nodes" : field.key();
            all.add(Rank.STATED, node, "clock", all.text(field.value()));
        }
        all.addOtherKeys("", cluster);
        all.addOtherKeys("", written.section("network"));
        written.maps("clients").forEach(all::client);
        resolved.maps("clients").forEach(all::clientTimeout);
        all.values.addAll(FaultValues.of(written, setup.faults()));
        return all.values;
    }

    private void names(String system) {
        String title = protocol.equals("pbft")
                ? "PBFT"
                : protocol.substring(0, 1).toUpperCase(Locale.ROOT) + protocol.substring(1);
        add(Rank.NAME, "", "protocol", system.isEmpty() ? title : system + " (" + title + ")");
        int nodes = setup.cluster().nodes().size()
                - setup.cluster().shards().routers().size();
        add(Rank.NAME, "", "nodes", Counts.of(nodes, "node"));
        if (hasQuorums()) {
            add(Rank.QUORUM, "", "N", replicas());
            add(Rank.QUORUM, "", "R", quorum(levels(true), true));
            add(Rank.QUORUM, "", "W", quorum(levels(false), false));
        }
    }

    /** The distinct values that the nodes have at the start, each by its version and shard. */
    private String atStart(Function<Deployment, Stream<String>> ofNode) {
        Setup.Cluster cluster = setup.cluster();
        return cluster.shards().all().stream()
                .flatMap(shard -> shard.nodes().stream()
                        .map(cluster::version)
                        .filter(version -> version.protocol().name().equals(protocol))
                        .flatMap(version -> ofNode.apply(cluster.as(version).deployment(shard))))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(text -> text))
                .collect(Collectors.joining(" or "));
    }

    private boolean hasQuorums() {
        return protocol.equals("quorum");
    }

    private String replicas() {
        return atStart(
                deployed -> Stream.of(Integer.toString(QuorumProtocol.replicaCount(deployed))));
    }

    /**
     * The read quorum R, or the write quorum W if not {@code reads}, at these levels; without any,
     * at level strong.
     */
    private String quorum(List<String> levels, boolean reads) {
        return atStart(deployed -> (levels.isEmpty() ? Stream.of(STRONG) : levels.stream())
                .map(level -> level.equals(PAXOS)
                        ? size(deployed, ConsistencyLevel.SERIAL, reads) + " (Paxos)"
                        : size(deployed, new ConsistencyLevel(level), reads)));
    }

    private static String size(Deployment deployment, ConsistencyLevel level, boolean reads) {
        OptionalInt size = QuorumProtocol.quorumSize(deployment, level, reads);
        return size.isPresent() ? Integer.toString(size.getAsInt()) : level.text();
    }

    /**
     * The levels at which any client reads, or writes if not {@code reads}. A conditional write
     * ignores its level.
     */
    private List<String> levels(boolean reads) {
        Stream<String> stated = setup.clients().stream()
                .flatMap(plan -> Stream.concat(
                        Stream.of(level(plan, reads)).filter(level -> sends(plan, reads)),
                        levelsOfSteps(plan, reads).stream()));
        boolean conditional = setup.commands().contains(Command.CompareAndSet.class)
                || setup.commands().contains(Command.PutIfAbsent.class);
        return Stream.concat(stated, Stream.of(PAXOS).filter(level -> conditional && !reads))
                .toList();
    }

    private static boolean sends(ClientPlan plan, boolean reads) {
        return plan.workload() != null
                && plan.workload().settings().stream()
                        .noneMatch(setting -> setting.name().equals("reads")
                                && setting.kind() == Setting.Kind.SHARE
                                && plan.workloadSettings().share("reads") == (reads ? 0 : 1));
    }

    private static String level(ClientPlan plan, boolean reads) {
        ClientSettings.Levels levels = plan.settings().levels();
        return (reads ? levels.reads() : levels.writes()).text();
    }

    private List<ScriptStep> steps(ClientPlan plan) {
        return setup.script().stream()
                .filter(step -> step.client().equals(plan.settings().id()))
                .toList();
    }

    private List<String> levelsOfSteps(ClientPlan plan, boolean reads) {
        return steps(plan).stream()
                .filter(step -> step.command().readsOnly() == reads)
                .filter(step -> !hasQuorums() || !step.command().conditional())
                .map(step ->
                        step.level() == null ? level(plan, reads) : step.level().text())
                .distinct()
                .toList();
    }

    private void settings(Mapping written, Mapping resolved, List<Entry> versions) {
        List<Setting> declared = setup.cluster().protocol().settings();
        List<Setting> effective =
                declared.stream().filter(UnusedSettings.acting(setup)).toList();
        String main = protocol.equals("raft") ? "reads" : "replication";
        boolean chooses = effective.stream()
                .anyMatch(setting ->
                        setting.name().equals(main) && setting.kind() == Setting.Kind.CHOICE);
        if (chooses && (written.value(main) != null || !readsOnlyWeakly())) {
            add(
                    Rank.MAIN,
                    "",
                    main,
                    atStart(deployed -> Stream.of(deployed.settings().choice(main))));
        }
        List<String> ineffective = declared.stream()
                .filter(setting -> !effective.contains(setting))
                .map(Setting::name)
                .toList();
        for (Entry field : written.entries()) {
            if (skipsJointConsensus(field)) {
                add(Rank.STATED, "", field.key(), "all at once");
            } else if (!ineffective.contains(field.key()) || !versions.isEmpty()) {
                addWritten(field, versions);
            }
        }
        resolved.entries().stream()
                .filter(entry -> !ineffective.contains(entry.key()) && effects.mayHaveEffect(entry))
                .forEach(entry -> addDefault(entry.key(), text(entry.value())));
        List<Setting> changed = DefaultTimeouts.changed(setup.cluster());
        for (Setting setting : effective) {
            String text = defaultText(setting, setup.cluster());
            if (changed.contains(setting) && resolved.value(setting.name()) == null) {
                add(Rank.GROWN, "", setting.name(), text);
            }
            addDefault(setting.name(), text);
            if (setting.kind() == Setting.Kind.NAMES) {
                add(Rank.ABSENT, "", setting.name(), "none");
            }
        }
    }

    private static String defaultText(Setting setting, Setup.Cluster cluster) {
        return DefaultTimeouts.text(setting, cluster.settings()).replace("..", "–");
    }

    /** Adds the timeouts that have grown in a version, unless the cluster has the same. */
    private void versionTimeouts(Entry version) {
        Setup.Cluster cluster = setup.cluster();
        Setup.Version read = cluster.versions().get(version.key());
        if (read == null) {
            return;
        }
        for (Setting setting : DefaultTimeouts.changed(cluster.as(read))) {
            String name = setting.name();
            boolean shared =
                    cluster.settings().has(name) && cluster.settings().agree(read.settings(), name);
            if (!shared && version.mapping().section("settings").value(name) == null) {
                add(
                        Rank.GROWN,
                        "",
                        name + " in version " + version.key(),
                        defaultText(setting, cluster.as(read)));
            }
        }
    }

    /** Adds a timeout that the file does not state. A client with a session has no timeout. */
    private void clientTimeout(Mapping resolved) {
        ClientPlan plan = UnusedSettings.plan(resolved, setup);
        if (plan != null
                && !plan.hasSession()
                && (setup.works(plan) || resolved.value("count") != null)) {
            long nanos = plan.settings().timeoutNanos();
            boolean grown =
                    resolved.value("timeout") == null && nanos > DefaultTimeouts.CLIENT_NANOS;
            add(
                    grown ? Rank.GROWN : Rank.ABSENT,
                    resolved.text("name"),
                    "timeout",
                    Quantities.durationText(nanos));
        }
    }

    private void addDefault(String key, String text) {
        add(Rank.DEFAULT, "", key, ZeroCodes.effective(setup.cluster(), key, text));
    }

    /** A setting that a version replaces is not true of the whole cluster. */
    private void addWritten(Entry setting, List<Entry> versions) {
        List<String> replacing = versions.stream()
                .filter(version ->
                        version.mapping().section("settings").value(setting.key()) != null)
                .map(Entry::key)
                .toList();
        String where = replacing.isEmpty() ? "" : " outside version " + Enumerations.all(replacing);
        if (effects.mayHaveEffect(setting)) {
            boolean silent = isInQuorums(setting) || (where.isEmpty() && isUsualTiming(setting));
            String text =
                    ZeroCodes.effective(setup.cluster(), setting.key(), text(setting.value()));
            add(silent ? Rank.DEFAULT : Rank.STATED, "", setting.key(), text + where);
        }
    }

    /**
     * Whether a timing only repeats its default. A system has other defaults, and so have nodes
     * that are far apart.
     */
    private boolean isUsualTiming(Entry setting) {
        return !hasSystem
                && topic("", setting.key()) == Topic.TIMING
                && setup.cluster().protocol().settings().stream()
                        .anyMatch(candidate -> candidate.name().equals(setting.key())
                                && candidate.fallback().equals(setting.text())
                                && !new DefaultTimeouts(setup).grows(candidate));
    }

    /**
     * Whether {@code joint} is set but the bug skip-joint-consensus is on, so that several members
     * simply change at once.
     */
    private boolean skipsJointConsensus(Entry setting) {
        return protocol.equals("raft")
                && setting.key().equals("membership-change")
                && setting.text().equals("joint")
                && setup.cluster().settings().names("bugs").contains("skip-joint-consensus");
    }

    /**
     * Adds each key of a version as a value of its own, so that variants differ only in the one
     * that they change.
     */
    private void version(Entry version) {
        Mapping keys = version.mapping();
        Setup.Version read = setup.cluster().versions().get(version.key());
        Setup.Cluster ofVersion =
                read == null ? setup.cluster() : setup.cluster().as(read);
        Stream.of(keys.without("settings"), keys.section("settings"))
                .flatMap(some -> some.entries().stream())
                .filter(effects::mayHaveEffect)
                .forEach(entry -> add(
                        Rank.STATED,
                        "",
                        entry.key() + " in version " + version.key(),
                        ZeroCodes.effective(ofVersion, entry.key(), text(entry.value()))));
    }

    /**
     * Whether the shown N, R or W already equals this setting. At levels other than strong it does
     * not, although the setting still applies to the read before an addition, and to a blocking
     * read repair.
     */
    private boolean isInQuorums(Entry setting) {
        String written = setting.text();
        return hasQuorums()
                && switch (setting.key()) {
                    case "replicas" -> replicas().equals(written);
                    case "read-quorum" -> isOnlyQuorum(written, true);
                    case "write-quorum" -> isOnlyQuorum(written, false);
                    default -> false;
                };
    }

    private boolean isOnlyQuorum(String size, boolean reads) {
        return levels(reads).stream().allMatch(STRONG::equals)
                && quorum(List.of(), reads).equals(size);
    }

    /** Whether Raft's clients read, but never at the level to which its setting 'reads' applies. */
    private boolean readsOnlyWeakly() {
        List<String> levels = protocol.equals("raft") ? levels(true) : List.of();
        return !levels.isEmpty() && !levels.contains(STRONG);
    }

    private void addOtherKeys(String party, Mapping written) {
        for (Entry entry : written.entries()) {
            if (!HANDLED_ELSEWHERE.contains(entry.key())) {
                add(
                        NOTABLE_KEYS.contains(entry.key()) ? Rank.STATED : Rank.BACKGROUND,
                        party,
                        "",
                        entry);
            }
        }
    }

    private void client(Mapping written) {
        String name = written.text("name");
        ClientPlan plan = UnusedSettings.plan(written, setup);
        if (plan == null) {
            return;
        }
        List<ScriptStep> steps = steps(plan);
        if (plan.workload() == null && steps.isEmpty() && written.value("count") == null) {
            return;
        }
        // If Raft's setting 'reads' does not apply, the clients' levels are the main value instead.
        Rank levelRank = readsOnlyWeakly() ? Rank.MAIN : Rank.STATED;
        boolean readsByLevel = sends(plan, true)
                || steps.stream()
                        .anyMatch(step -> step.level() == null && step.command().readsOnly());
        if ((readsByLevel && !level(plan, true).equals(STRONG))
                || !levelsOfSteps(plan, true).stream().allMatch(STRONG::equals)) {
            weakReaders.add(name);
        }
        Tree level = written.value("consistency");
        if (level != null
                && (plan.workload() != null
                        || steps.stream().anyMatch(step -> step.level() == null))) {
            add(readsByLevel ? levelRank : Rank.STATED, name, "consistency", text(level));
        } else if (readsByLevel && !hasQuorums()) {
            // R says how a quorum store reads. With R=1, the name of the level 'strong' would
            // mislead.
            add(
                    levelRank == Rank.MAIN ? levelRank : Rank.DEFAULT,
                    name,
                    "consistency",
                    level(plan, true));
        }
        addOtherKeys(name, written.without("consistency"));
        for (boolean reads : List.of(true, false)) {
            List<String> levels = levelsOfSteps(plan, reads);
            Rank stated = reads ? levelRank : Rank.STATED;
            Rank unstated = hasQuorums() ? Rank.ABSENT : Rank.DEFAULT;
            add(
                    levels.equals(List.of(level(plan, reads))) ? unstated : stated,
                    name,
                    (reads ? "reads" : "writes") + " at level",
                    String.join(" and ", levels));
        }
        add(Rank.ABSENT, name, "sees", "all");
        add(Rank.DEFAULT, name, "routing", plan.settings().policy().name());
        add(Rank.ABSENT, name, "guarantee", Spelling.of(plan.settings().rules().guarantee()));
    }

    private void add(Rank rank, String party, String prefix, Entry entry) {
        if (effects.mayHaveEffect(entry)) {
            add(rank, party, prefix + entry.key(), text(entry.value()));
        }
    }

    /** The first value for a key counts, so defaults come last. */
    private void add(Rank rank, String party, String key, String text) {
        SetupValue value = new SetupValue(rank, party, key, text, topic(party, key));
        if (!text.isEmpty() && values.stream().noneMatch(value::isLike)) {
            values.add(value);
        }
    }

    private Topic topic(String party, String key) {
        if (READ_KEYS.contains(key)
                || key.startsWith("read-")
                || (WEAK_READ_KEYS.contains(key) && weakReaders.contains(party))) {
            return Topic.READS;
        }
        boolean timing = party.isEmpty()
                && setup.cluster().protocol().settings().stream()
                        .anyMatch(setting ->
                                setting.name().equals(key) && TIMINGS.contains(setting.kind()));
        return timing ? Topic.TIMING : Topic.OTHER;
    }

    private String text(Tree tree) {
        return text(tree, false);
    }

    /**
     * @param inner whether the tree is a part of a larger value, so that several parts need
     *     brackets
     */
    private String text(Tree tree, boolean inner) {
        if (tree instanceof Tree.Scalar) {
            return Tree.textOf(tree).replace("..", "–");
        }
        List<String> parts = tree instanceof Tree.Items list
                ? list.items().stream()
                        .filter(item -> effects.mayHaveEffect(
                                new Entry(item.place(), Tree.textOf(item), item)))
                        .map(item -> text(item, true))
                        .toList()
                : Tree.entriesOf(tree).stream()
                        .map(entry -> (entry.key() + " " + text(entry.value(), true)).strip())
                        .toList();
        if (tree instanceof Tree.Items list && (inner ? parts : list.items()).isEmpty()) {
            return "none";
        }
        String all = parts.size() > ITEMS_AT_MOST
                ? Enumerations.first(ITEMS_AT_MOST, parts)
                : String.join(", ", parts);
        return inner && parts.size() > 1 ? "(" + all + ")" : all;
    }
}
