package dev.anachron.load.systems;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.fault.Targets;
import dev.anachron.fault.disk.DiskFault;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Spelling;
import dev.anachron.text.SourcePosition;
import dev.anachron.workload.WorkloadKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the features that a scenario uses, so that {@link Refusals} can test a profile's
 * conditions. A feature is a kind with a name ({@code faults: partition}) or with an amount
 * ({@code timeout-over-ms: 500}). Each keeps the first place in the file where it occurs.
 */
final class Uses {

    private static final List<String> MAJORITIES = List.of("majority", "followers", "backups");
    private static final Map<Class<? extends Command>, String> COMMAND_NAMES = Map.of(
            Command.Write.class, "write",
            Command.Add.class, "add",
            Command.Insert.class, "insert",
            Command.Remove.class, "remove",
            Command.Append.class, "append",
            Command.Delete.class, "delete",
            Command.CompareAndSet.class, "cas",
            Command.PutIfAbsent.class, "put-if-absent",
            Command.Transaction.class, "transaction");

    private record Use(String kind, String name) {
        Use {
            name = name.toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Use, SourcePosition> places = new LinkedHashMap<>();

    /** For the conditions whose value is a limit, not a name. */
    private final Map<String, NavigableMap<Double, SourcePosition>> amounts = new LinkedHashMap<>();

    private final SystemProfile profile;
    private final Setup setup;

    /**
     * @param written the scenario with the name of its system
     * @param resolved the scenario with the profile and the drawn faults in place
     * @param setup what was read from the scenario without a problem
     */
    Uses(SystemProfile profile, Mapping written, Mapping resolved, Setup setup) {
        this.profile = profile;
        this.setup = setup;
        cluster(written.section("cluster"), resolved.section("cluster"));
        regions(resolved.section("network"));
        List<Mapping> steps = written.maps("script");
        written.maps("clients").forEach(client -> addClient(client, steps));
        faults(resolved.maps("faults"));
        addMeasures(resolved);
    }

    /**
     * Where the scenario first uses one of these names. For a kind with amounts, the first name is
     * a limit that an amount must exceed.
     */
    Optional<SourcePosition> place(String kind, List<String> names) {
        if (amounts.containsKey(kind)) {
            return Optional.ofNullable(
                            amounts.get(kind).higherEntry(Double.valueOf(names.getFirst())))
                    .map(Map.Entry::getValue);
        }
        List<Use> wanted = names.stream().map(name -> new Use(kind, name)).toList();
        return places.entrySet().stream()
                .filter(entry -> wanted.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private void add(String kind, String name, SourcePosition place) {
        places.putIfAbsent(new Use(kind, name), place);
    }

    private void add(String kind, double amount, SourcePosition place) {
        amounts.computeIfAbsent(kind, _ -> new TreeMap<>()).putIfAbsent(amount, place);
    }

    private void cluster(Mapping written, Mapping resolved) {
        Tree nodes = resolved.value("nodes");
        SourcePosition place = (nodes == null ? written : nodes).place();
        add("nodes", "" + setup.cluster().nodes().size(), place);
        for (var shard : setup.cluster().shards().all()) {
            add("nodes-per-shard", "" + shard.nodes().size(), place);
        }
        written.section("settings").entries().stream()
                .filter(entry -> !entry.value().isNothing())
                .forEach(entry -> add("settings", entry.key(), entry.place()));
        Entry clocks = written.find("clocks");
        if (clocks != null) {
            clocks(0, List.of(), clocks.place());
            clocks(setup.durationNanos(), List.of(), clocks.place());
        }
        addFlush(0, written.section("disk").place());
        for (Mapping values :
                List.of(written.section("settings"), resolved.section("settings"), resolved)) {
            for (Entry entry : values.entries()) {
                Tree.itemsOf(entry.value())
                        .forEach(value -> add(entry.key(), Tree.textOf(value), value.place()));
            }
        }
    }

    private void regions(Mapping network) {
        Entry regions = network.find("regions");
        if (regions != null) {
            long count = setup.cluster().regions().nodes().values().stream()
                    .filter(nodes -> !nodes.isEmpty())
                    .count();
            add("regions", "" + count, regions.place());
            if (count > 1) {
                add("regions", "several", regions.place());
            }
        }
    }

    /**
     * Adds a client's timeout and operations. Its consistency level counts only for the operations
     * that it really invokes.
     */
    private void addClient(Mapping client, List<Mapping> steps) {
        Pattern names = memberNames(client);
        Tree level = client.value(ConsistencyKeys.KEY);
        Tree workload = client.value("workload");
        for (ClientPlan plan : setup.clients()) {
            add("timeout-over-ms", plan.settings().timeoutNanos() / 1e6, client.place());
            WorkloadKind kind = plan.workload();
            if (kind != null
                    && workload != null
                    && names.matcher(plan.settings().id().name()).matches()) {
                double reads = plan.workloadSettings().has("reads")
                        ? plan.workloadSettings().share("reads")
                        : Double.NaN;
                if (reads != 0) {
                    addOperation("read", level, workload.place());
                }
                if (reads != 1) {
                    kind.factory().apply(plan.workloadSettings(), 1).changes().stream()
                            .map(change -> COMMAND_NAMES.getOrDefault(change, ""))
                            .sorted()
                            .forEach(change -> addOperation(change, level, workload.place()));
                }
            }
        }
        for (Mapping step : steps) {
            Tree stepLevel = step.value(ConsistencyKeys.KEY);
            for (Entry entry : step.entries()) {
                if ((entry.key().equals("read") || COMMAND_NAMES.containsValue(entry.key()))
                        && names.matcher(step.text("client")).matches()) {
                    addOperation(entry.key(), stepLevel == null ? level : stepLevel, entry.place());
                }
            }
        }
    }

    private void addOperation(String command, @Nullable Tree levels, SourcePosition place) {
        add("commands", command, place);
        String kind = command.equals("read") ? ConsistencyKeys.READS : ConsistencyKeys.WRITES;
        Tree level = levels instanceof Mapping both ? both.value(kind) : levels;
        if (level instanceof Scalar name && profile.level(Tree.textOf(name), kind) != null) {
            add(command, Tree.textOf(name), name.place());
            add(kind, Tree.textOf(name), name.place());
        } else {
            add(kind, String.valueOf(profile.usual(kind)), place);
        }
    }

    private void faults(List<Mapping> faults) {
        for (int i = 0; i < faults.size(); i++) {
            Mapping fault = faults.get(i);
            PlannedFault planned = setup.faults().get(i);
            double millis = (endOf(planned) - planned.atNanos()) / 1e6;
            if (faults.size() > 1 || fault.entries().stream().noneMatch(this::strikesOneFollower)) {
                add("targets", "leader", fault.place());
            }
            for (Entry entry : fault.entries()) {
                add("faults", entry.key(), entry.place());
                add(entry.key() + "-over-ms", millis, entry.place());
                Tree.entriesOf(entry.value()).forEach(inner -> {
                    add("faults", entry.key() + "." + inner.key(), inner.place());
                    add(entry.key() + "." + inner.key(), inner.text(), inner.place());
                });
            }
            for (long nanos : List.of(planned.atNanos(), endOf(planned), setup.durationNanos())) {
                if (ClockSpread.error(planned, nanos) != 0) {
                    clocks(nanos, setup.faults(), fault.place());
                }
            }
            if (planned.fault() instanceof DiskFault disk) {
                addDiskFault(planned, disk, fault.place());
            }
            planned.fault()
                    .failureModes()
                    .forEach(mode -> add("failures", Spelling.of(mode), fault.place()));
        }
    }

    /**
     * Whether a fault hits just one follower. This assumes that each shard's first node leads,
     * which holds only without other faults.
     */
    private boolean strikesOneFollower(Entry fault) {
        List<Tree> sides = Tree.itemsOf(fault.value());
        boolean splits = fault.key().equals("partition") && sides.size() == 2;
        return splits ? sides.stream().anyMatch(this::isFollower) : isFollower(fault.value());
    }

    private boolean isFollower(Tree group) {
        Tree targets = group instanceof Mapping settings ? settings.value("on") : group;
        List<String> words = Tree.itemsOf(targets).stream().map(Tree::textOf).toList();
        List<NodeId> nodes = named(words, setup);
        boolean follows = nodes.size() == 1
                && words.stream().map(Targets::role).noneMatch(Targets.ROLES::contains)
                && place("settings", List.of("preferred", "preferred-starts")).isEmpty()
                && setup.cluster().shards().all().stream()
                        .noneMatch(shard -> nodes.contains(shard.nodes().getFirst()));
        return follows || words.equals(List.of(Targets.FOLLOWER));
    }

    private void clocks(long nanos, List<PlannedFault> faults, SourcePosition place) {
        double spread = ClockSpread.at(nanos, faults, setup);
        add("clocks-apart-over-uncertainty", spread, place);
        if (spread > 0) {
            add("failures", Spelling.of(FailureMode.WRONG_CLOCKS), place);
        }
    }

    /**
     * Adds a disk fault's flush time and the share of healthy disks. Overlapping stalls of the same
     * disks count as one.
     */
    private void addDiskFault(PlannedFault planned, DiskFault disk, SourcePosition place) {
        if (disk.trouble() instanceof DiskFault.Slow slow) {
            addFlush(slow.more().percentile90Nanos(), place);
        } else if (disk.trouble() instanceof DiskFault.Stall) {
            long untilNanos = endOf(planned);
            for (PlannedFault other : setup.faults()) {
                if (other.fault().equals(disk) && other.atNanos() <= untilNanos) {
                    untilNanos = Math.max(untilNanos, endOf(other));
                }
            }
            addFlush(untilNanos - planned.atNanos(), place);
        }
        int all = setup.cluster().nodes().size();
        int least = disk.targets().stream().anyMatch(MAJORITIES::contains) ? all / 2 + 1 : 1;
        int struck = Math.max(least, named(disk.targets(), setup).size());
        add("healthy-disks-over", 1 - (double) struck / all, place);
    }

    /**
     * Adds the time of a flush with this delay, both in milliseconds and in periods of a disk that
     * is flushed periodically.
     */
    private void addFlush(long delayNanos, SourcePosition place) {
        Setup.Work work = setup.cluster().work();
        double nanos = (double) delayNanos + work.diskWrite().percentile90Nanos();
        double periods = work.flushEveryNanos() == 0 ? 0 : nanos / work.flushEveryNanos();
        add("flush-over-ms", nanos / 1e6, place);
        add("flush-over-sync", periods, place);
    }

    private long endOf(PlannedFault planned) {
        return Math.min(SimTime.plus(planned.atNanos(), planned.forNanos()), setup.durationNanos());
    }

    /** The nodes that these targets mean at any time. */
    static List<NodeId> named(List<String> targets, Setup setup) {
        return setup.cluster().nodes().stream()
                .filter(node -> targets.contains("all")
                        || targets.contains(node.name())
                        || targets.contains(
                                "region:" + setup.cluster().regions().of(node)))
                .toList();
    }

    private void addMeasures(Mapping scenario) {
        for (Entry entry : Tree.entriesOf(scenario.value("expect"))) {
            add("measures", SelectedMeasure.wholeOf(entry.key()), entry.place());
        }
        Tree about = scenario.value("about");
        if (about != null) {
            add("measures", setup.measuring().about().whole().key(), about.place());
        }
    }

    /** Matches the name of a client, or the names of the members of its group. */
    static Pattern memberNames(Mapping client) {
        return Pattern.compile(
                Pattern.quote(client.text("name")) + (client.find("count") == null ? "" : "\\d*"));
    }
}
