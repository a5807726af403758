package dev.anachron.page;

import static dev.anachron.page.SettingPhrases.latency;
import static dev.anachron.page.SettingPhrases.time;

import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.fault.Trigger;
import dev.anachron.network.Topology;
import dev.anachron.report.Judged;
import dev.anachron.report.Texts;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Links;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.Setup.Work;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes a set-up by the parts in which it differs from another one, in phrases that can follow "with". */
final class SetupPhrases {

    /** More faults or links than these are summed up. */
    private static final int FEW = 2;

    private SetupPhrases() {}

    static List<String> of(Judged own, Judged other) {
        Contrast<Setup> setups =
                new Contrast<>(own.variant().setup(), other.variant().setup(), new ArrayList<>());
        cluster(setups.of(Setup::cluster));
        clocks(setups.of(setup -> setup.cluster().clocks()));
        work(setups.of(setup -> setup.cluster().work()));
        ClientPhrases.add(setups);
        faults(setups.of(Setup::faults), own.run(), other.run());
        network(setups.of(Setup::network));
        setups.add(Setup::durationNanos, nanos -> "a run of " + time(nanos));
        return setups.phrases().stream().distinct().toList();
    }

    private static void cluster(Contrast<Cluster> clusters) {
        Cluster own = clusters.own();
        if (clusters.differs(one -> one.protocol().name())) {
            clusters.phrases().add("the " + own.protocol().name() + " protocol");
        } else {
            clusters.phrases()
                    .addAll(SettingPhrases.differing(
                            own.protocol().settings(),
                            own.settings(),
                            clusters.other().settings()));
        }
        clusters.add(
                one -> one.nodes().size() - one.shards().routers().size(),
                count -> Counts.of(count, "node"));
        clusters.add(one -> one.shards().all().size(), count -> Counts.of(count, "shard"));
        clusters.add(one -> one.shards().routers().size(), count -> Counts.of(count, "router"));
        clusters.add(one -> one.regions().nodes().size(), count -> Counts.of(count, "region"));
        own.versions().forEach((name, version) -> {
            Setup.Version theirs = clusters.other().versions().get(name);
            if (theirs != null) {
                SettingPhrases.differing(
                                version.protocol().settings(),
                                version.settings(),
                                theirs.settings())
                        .stream()
                        .filter(phrase -> !clusters.phrases().contains(phrase))
                        .forEach(phrase ->
                                clusters.phrases().add(phrase + " in version ‘" + name + "’"));
            }
            if (theirs == null || !theirs.nodes().equals(version.nodes())) {
                clusters.phrases()
                        .add(Counts.of(version.nodes().size(), "node") + " starting in version ‘"
                                + name + "’");
            }
        });
    }

    private static void clocks(Contrast<Map<NodeId, ClockError>> clocks) {
        SortedSet<NodeId> nodes = new TreeSet<>(clocks.own().keySet());
        nodes.addAll(clocks.other().keySet());
        boolean exact = clocks.own().values().stream().allMatch(ClockError.NONE::equals);
        for (NodeId node : nodes) {
            clocks.add(
                    all -> all.getOrDefault(node, ClockError.NONE),
                    error -> exact ? "exact clocks" : node + "'s clock " + clock(error));
        }
    }

    private static String clock(ClockError error) {
        List<String> parts = new ArrayList<>();
        if (error.offsetNanos() != 0) {
            parts.add(time(Math.abs(error.offsetNanos()))
                    + (error.offsetNanos() > 0 ? " ahead" : " behind"));
        }
        if (error.driftPpb() != 0) {
            parts.add(Shares.percent(Math.abs(error.driftPpb()) / 1e9)
                    + (error.driftPpb() > 0 ? " fast" : " slow"));
        }
        if (error.uncertaintyNanos() != 0) {
            parts.add("trusted to within " + time(error.uncertaintyNanos()));
        }
        return parts.isEmpty() ? "exact" : Enumerations.all(parts);
    }

    private static void work(Contrast<Work> work) {
        work.add(Work::handler, handler -> latency(handler) + " of work per message");
        work.add(Work::diskWrite, write -> latency(write) + " per disk write");
        work.add(
                Work::flushEveryNanos,
                nanos ->
                        "disks synced " + (nanos == 0 ? "at every write" : "every " + time(nanos)));
        work.add(
                Work::queue,
                most -> most == 0 ? "unlimited queues" : "queues of " + Counts.of(most, "request"));
    }

    private static void network(Contrast<Links> links) {
        links.add(
                Links::loss,
                loss -> (loss == 0 ? "no" : Shares.percent(loss)) + " random loss of messages");
        links.add(
                Links::single,
                single -> single.isEmpty()
                        ? "no lossy or narrow link"
                        : "its own loss or bandwidth on some links");
        Contrast<Topology> both = links.of(Links::topology);
        both.add(Topology::standard, standard -> "network latency " + latency(standard));
        both.add(Topology::fifo, fifo -> fifo ? "messages in order" : "messages in any order");
        both.add(Topology::types, types -> "its own latencies of message types");
        List<String> single = Stream.concat(
                        both.own().links().keySet().stream(),
                        both.other().links().keySet().stream())
                .distinct()
                .filter(link -> both.differs(topology -> topology.latency(link)))
                .limit(FEW + 1)
                .map(link -> latency(both.own().latency(link)) + " from " + link.from() + " to "
                        + link.to())
                .sorted()
                .toList();
        links.phrases()
                .addAll(single.size() > FEW ? List.of("its own latencies of links") : single);
    }

    private static void faults(Contrast<List<PlannedFault>> faults, Run own, Run other) {
        List<Integer> added = onlyIn(faults.own(), faults.other());
        List<Integer> missing = onlyIn(faults.other(), faults.own());
        if (added.size() > FEW || missing.size() > FEW || faults.own().isEmpty()) {
            faults.add(
                    all -> all,
                    all -> all.isEmpty() ? "no faults" : Counts.of(all.size(), "fault"));
            return;
        }
        for (int index : added) {
            PlannedFault fault = faults.own().get(index);
            boolean moved =
                    faults.other().stream().anyMatch(one -> one.fault().equals(fault.fault()));
            faults.phrases()
                    .add(Texts.definite(
                            moved
                                    ? fault.fault().type().noun() + when(fault)
                                    : label(fault, index, own)));
        }
        for (int index : missing) {
            PlannedFault fault = faults.other().get(index);
            Predicate<PlannedFault> alike =
                    one -> one.fault().type() == fault.fault().type();
            if (faults.own().stream().noneMatch(alike)) {
                faults.phrases().add("no " + fault.fault().type().noun());
            } else if (added.stream().map(faults.own()::get).noneMatch(alike)) {
                faults.phrases().add("no " + label(fault, index, other) + when(fault));
            }
        }
    }

    private static List<Integer> onlyIn(List<PlannedFault> faults, List<PlannedFault> others) {
        Set<PlannedFault> known = new HashSet<>(others);
        return IntStream.range(0, faults.size())
                .filter(i -> !known.contains(faults.get(i)))
                .boxed()
                .toList();
    }

    /** Only a fault that has struck knows its targets. */
    private static String label(PlannedFault fault, int index, Run run) {
        return run.faults().stream()
                .filter(one -> one.planned() == index)
                .map(Run.FaultReport::label)
                .findFirst()
                .orElse(fault.fault().type().noun());
    }

    private static String when(PlannedFault fault) {
        Trigger trigger = fault.when();
        return " at " + (trigger == null ? time(fault.atNanos()) : "‘" + trigger.text() + "’")
                + (fault.forNanos() == SimTime.NEVER ? "" : " for " + time(fault.forNanos()))
                + (fault.everyNanos() == SimTime.NEVER ? "" : " every " + time(fault.everyNanos()));
    }
}
