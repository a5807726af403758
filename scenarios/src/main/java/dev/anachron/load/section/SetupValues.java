package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the values that describe a set-up to a reader, without those that cannot act in its run. */
public final class SetupValues {
    /** The keys outside the settings that are about the store, its regions or the clients' reads. */
    private static final List<String> STATED = List.of(
            "shards",
            "routers",
            "versions",
            "queue",
            "regions",
            "between",
            "sees",
            "routing",
            "guarantee",
            "when-behind",
            "optimistic",
            "markers");

    private static final List<String> SAID_OTHERWISE =
            List.of("protocol", "system", "nodes", "settings", "disk", "clocks", "name");
    private static final List<String> IN_QUORUMS =
            List.of("replicas", "read-quorum", "write-quorum");
    private static final String PAXOS = "paxos";
    private static final int ITEMS_AT_MOST = 8;

    private final Setup setup;
    private final Settings settings;
    private final String protocol;
    private final Problems effects = new Problems();
    private final List<SetupValue> values = new ArrayList<>();

    private SetupValues(Setup setup) {
        this.setup = setup;
        this.settings = setup.cluster().settings();
        this.protocol = setup.cluster().protocol().name();
    }

    /** @param resolved the written tree with a system's profile in place of its name */
    public static List<SetupValue> of(Mapping written, Mapping resolved, Setup setup) {
        SetupValues all = new SetupValues(setup);
        UnusedSettings.find(written.without("faults"), setup, all.effects);
        Mapping cluster = part(written, "cluster");
        Mapping whole = part(resolved, "cluster");
        all.names(Tree.textOf(cluster.value("system")));
        all.settings(part(cluster, "settings"), part(whole, "settings"));
        part(cluster, "disk").entries().forEach(one -> all.add(Rank.STATED, "", "disk ", one));
        part(whole, "disk").entries().forEach(one -> all.add(Rank.DEFAULT, "", "disk ", one));
        all.add(Rank.DEFAULT, "", "disk sync", "always");
        for (Entry one : part(cluster, "clocks").entries()) {
            String node = one.key().equals("all") ? "all nodes" : one.key();
            all.add(Rank.STATED, node, "clock", all.text(one.value(), false));
        }
        all.others("", cluster);
        all.others("", part(written, "network"));
        List<Mapping> clients = UnusedSettings.maps(written.value("clients"));
        clients.forEach(all::client);
        return all.values;
    }

    private static Mapping part(Mapping of, String key) {
        return Tree.mappingOf(of.value(key), of.place());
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
            add(Rank.QUORUM, "", "N", quorum("replicas", List.of("all")));
            add(Rank.QUORUM, "", "R", quorum("read-quorum", levels(true)));
            add(Rank.QUORUM, "", "W", quorum("write-quorum", levels(false)));
        }
    }

    /** The distinct values that the nodes have at the start, each by its version and shard. */
    private String atStart(BiFunction<Settings, Integer, Stream<String>> ofNode) {
        Setup.Cluster cluster = setup.cluster();
        return cluster.shards().all().stream()
                .flatMap(shard -> shard.nodes().stream()
                        .map(cluster::version)
                        .filter(version -> version.protocol().name().equals(protocol))
                        .flatMap(version ->
                                ofNode.apply(version.settings(), shard.nodes().size())))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(text -> text))
                .collect(Collectors.joining(" or "));
    }

    private boolean hasQuorums() {
        return protocol.equals("quorum");
    }

    /** The setting binds only requests at level strong; other levels have their own numbers. */
    private String quorum(String setting, List<String> levels) {
        return atStart((own, shard) -> {
            long regional = own.number("replicas-per-region", 0)
                    * setup.cluster().regions().nodes().size();
            long n = regional > 0
                    ? regional
                    : own.number("replicas", Math.min(shard, own.number("stores", shard)));
            return (levels.isEmpty() ? Stream.of("strong") : levels.stream())
                    .map(level -> switch (level) {
                        case "strong" -> Long.toString(own.number(setting, n / 2 + 1));
                        case "quorum", "serial" -> Long.toString(n / 2 + 1);
                        case PAXOS -> (n / 2 + 1) + " (Paxos)";
                        case "all" -> Long.toString(n);
                        case "one", "eventual" -> "1";
                        case "two" -> "2";
                        case "three" -> "3";
                        default -> level;
                    });
        });
    }

    /** The levels at which any client reads, or else writes. A conditional write ignores its level. */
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
                        .noneMatch(one -> one.name().equals("reads")
                                && one.kind() == Setting.Kind.SHARE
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

    private void settings(Mapping written, Mapping resolved) {
        List<Setting> declared = setup.cluster().protocol().settings();
        List<Setting> acting = declared.stream()
                .filter(UnusedSettings.acting(setup).and(one -> !isOverruled(one)))
                .toList();
        String main = protocol.equals("raft") ? "reads" : "replication";
        acting.stream()
                .filter(one -> one.name().equals(main) && one.kind() == Setting.Kind.CHOICE)
                .forEach(one -> add(
                        Rank.MAIN, "", main, atStart((own, shard) -> Stream.of(own.choice(main)))));
        List<String> idle = declared.stream()
                .filter(one -> !acting.contains(one))
                .map(Setting::name)
                .toList();
        written.entries().stream()
                .filter(one -> !idle.contains(one.key()))
                .forEach(one -> add(Rank.STATED, "", "", one));
        resolved.entries().stream()
                .filter(one -> !idle.contains(one.key()))
                .forEach(one -> add(Rank.DEFAULT, "", "", one));
        for (Setting one : acting) {
            add(Rank.DEFAULT, "", one.name(), one.fallback().replace("..", "–"));
            if (one.kind() == Setting.Kind.NAMES) {
                add(Rank.ABSENT, "", one.name(), "none");
            }
        }
    }

    /** Whether something else decides in place of a setting whose requirements are met. */
    private boolean isOverruled(Setting setting) {
        if (hasQuorums()) {
            return IN_QUORUMS.contains(setting.name())
                    || (setting.name().equals("order")
                            && settings.choice("order").equals("clock")
                            && !settings.choice("versions").equals("last-write-wins"));
        }
        return setting.name().equals("reads") && readsOtherwise();
    }

    /** Whether Raft's clients read, but never at the level to which its setting 'reads' applies. */
    private boolean readsOtherwise() {
        List<String> levels = protocol.equals("raft") ? levels(true) : List.of();
        return !levels.isEmpty() && !levels.contains("strong");
    }

    private void others(String party, Mapping written) {
        for (Entry one : written.entries()) {
            if (!SAID_OTHERWISE.contains(one.key())) {
                // A quorum store has a setting 'versions', too.
                String prefix = one.key().equals("versions") ? "cluster." : "";
                add(STATED.contains(one.key()) ? Rank.STATED : Rank.BACKGROUND, party, prefix, one);
            }
        }
    }

    private void client(Mapping written) {
        String name = Tree.textOf(written.value("name"));
        ClientPlan plan = UnusedSettings.plan(written, setup);
        if (plan == null) {
            return;
        }
        List<ScriptStep> steps = steps(plan);
        if (plan.workload() == null && steps.isEmpty() && written.value("count") == null) {
            return;
        }
        // Without Raft's kind of read, the clients' levels take its place.
        Rank ofLevel = readsOtherwise() ? Rank.MAIN : Rank.STATED;
        boolean readsByLevel = sends(plan, true)
                || steps.stream()
                        .anyMatch(step -> step.level() == null && step.command().readsOnly());
        Tree level = written.value("consistency");
        if (level != null
                && (plan.workload() != null
                        || steps.stream().anyMatch(step -> step.level() == null))) {
            add(readsByLevel ? ofLevel : Rank.STATED, name, "consistency", text(level, false));
        } else if (readsByLevel) {
            add(
                    ofLevel == Rank.MAIN ? ofLevel : Rank.DEFAULT,
                    name,
                    "consistency",
                    level(plan, true));
        }
        others(name, written.without("consistency"));
        for (boolean reads : List.of(true, false)) {
            List<String> levels = levelsOfSteps(plan, reads);
            Rank own = reads ? ofLevel : Rank.STATED;
            add(
                    levels.equals(List.of(level(plan, reads))) ? Rank.DEFAULT : own,
                    name,
                    (reads ? "reads" : "writes") + " at level",
                    String.join(" and ", levels));
        }
        add(Rank.DEFAULT, name, "sees", "all");
        add(Rank.DEFAULT, name, "routing", plan.settings().policy().name());
        add(Rank.DEFAULT, name, "guarantee", Spelling.of(plan.settings().rules().guarantee()));
    }

    private void add(Rank rank, String party, String prefix, Entry entry) {
        if (effects.mayHaveEffect(entry)) {
            add(rank, party, prefix + entry.key(), text(entry.value(), false));
        }
    }

    /** The first value for a key counts, so defaults come last. */
    private void add(Rank rank, String party, String key, String text) {
        SetupValue value = new SetupValue(rank, party, key, text);
        if (!text.isEmpty() && values.stream().noneMatch(value::isLike)) {
            values.add(value);
        }
    }

    private String text(@Nullable Tree tree, boolean inner) {
        if (tree instanceof Tree.Scalar) {
            return Tree.textOf(tree).replace("..", "–");
        }
        List<String> parts = Stream.concat(
                        Tree.entriesOf(tree).stream()
                                .map(one -> (one.key() + " " + text(one.value(), true)).strip()),
                        Fields.items(tree instanceof Tree.Items ? tree : null).stream()
                                .filter(one -> effects.mayHaveEffect(
                                        new Entry(one.place(), Tree.textOf(one), one)))
                                .map(one -> text(one, true)))
                .toList();
        String all = parts.size() > ITEMS_AT_MOST
                ? Enumerations.first(ITEMS_AT_MOST, parts)
                : String.join(", ", parts);
        return inner && parts.size() > 1 ? "(" + all + ")" : all;
    }
}
