package dev.anachron.load.variant;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.nemesis.DrawnSetting;
import dev.anachron.load.nemesis.Nemesis;
import dev.anachron.load.nemesis.NemesisFaults;
import dev.anachron.load.nemesis.NemesisFaults.DrawnFault;
import dev.anachron.load.nemesis.NemesisReader;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.Parties;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Drawn;
import dev.anachron.scenario.Drawn.Value;
import dev.anachron.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a scenario's {@code nemesis} section, which asks for random faults and settings, by
 * concrete ones drawn from the seed.
 *
 * @param tree the scenario with the drawn faults and settings in place of that section
 * @param drawn what was drawn, for reports
 */
public record ResolvedNemesis(Mapping tree, Drawn drawn) {
    private static final String NEMESIS = "nemesis";
    private static final String EXPECT = "expect";
    private static final String READS = "reads";
    private static final double ON_THRESHOLD = 0.5;

    /**
     * Draws the choices. A scenario without a nemesis, or with one that cannot be read, stays as it
     * is.
     */
    public static ResolvedNemesis of(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        Entry section = tree.find(NEMESIS);
        Mapping without = tree.without(NEMESIS);
        if (section == null || section.value().isNothing()) {
            return new ResolvedNemesis(without, Drawn.NOTHING);
        }
        Problems reported = new Problems(); // reported when the run is read
        Fields top = ScenarioReader.top(without, reported);
        ClusterReader cluster = ClusterReader.of(top);
        List<String> nodes = cluster == null ? List.of() : cluster.nodes();
        Shards shards = cluster == null ? Shards.UNDIVIDED : cluster.shards(nodes);
        long duration = top.read("duration", Quantities::positiveDuration, 0L);
        if (!reported.isEmpty() || nodes.isEmpty() || duration == 0) {
            return new ResolvedNemesis(without, Drawn.NOTHING);
        }
        Nemesis nemesis = NemesisReader.read(section.value(), duration, shards, problems);
        return nemesis == null
                ? new ResolvedNemesis(without, Drawn.NOTHING)
                : new Decision(nemesis, section, seed, problems).of(without, shards, catalogues);
    }

    /** Draws all choices, each from a stream of its own. */
    private static final class Decision {
        private final Nemesis nemesis;
        private final Entry section;
        private final RandomStream random;
        private final Problems problems;
        private final List<Value> values = new ArrayList<>();

        Decision(Nemesis nemesis, Entry section, long seed, Problems problems) {
            this.nemesis = nemesis;
            this.section = section;
            this.random = RandomStream.root(seed).child(NEMESIS);
            this.problems = problems;
        }

        ResolvedNemesis of(Mapping tree, Shards named, Catalogues catalogues) {
            RandomStream swarm = random.child("swarm");
            Shards shards = shards(tree, named, swarm.child("nodes"));
            String size = Integer.toString(shards.all().getFirst().nodes().size());
            Mapping changed = shards.equals(named) ? tree : changed(tree, "cluster.nodes", size);
            changed = drawLatency(changed, swarm.child("latency"));
            changed = drawReads(changed, catalogues.workloads(), swarm.child(READS));
            List<RandomFaultKind> kinds = drawKinds(swarm.child("kinds"));
            List<String> core = nemesis.core() ? NemesisFaults.core(shards, random) : List.of();
            if (nemesis.core()) {
                value("core", inOrder(core, shards));
            }
            List<Tree> faults = drawFaults(kinds, shards, core);
            if (!faults.isEmpty()) {
                changed = changed(changed, "faults.+", new Items(section.place(), faults));
            }
            return new ResolvedNemesis(
                    withConvergence(changed),
                    new Drawn(values, faults.stream().map(TreeWriter::flow).toList()));
        }

        private static String inOrder(List<String> core, Shards shards) {
            return shards.all().stream()
                    .flatMap(shard -> Parties.names(shard.nodes()).stream())
                    .filter(core::contains)
                    .collect(Collectors.joining(" "));
        }

        private void value(String name, String text) {
            values.add(new Value(name, text));
        }

        private Shards shards(Mapping tree, Shards named, RandomStream stream) {
            List<Integer> sizes = nemesis.swarm().nodes();
            if (sizes.isEmpty()) {
                return named;
            }
            if (named.divided()) {
                problems.add(
                        section.place(),
                        "the nemesis draws how many nodes there are, and these are divided into"
                                + " shards; expected no 'nodes' in its swarm");
                return named;
            }
            if (tree.value("cluster") instanceof Mapping cluster
                    && !(cluster.value("nodes") instanceof Scalar)) {
                problems.add(
                        cluster.place(),
                        "the nemesis draws how many nodes there are, and these have names; expected"
                                + " a number of nodes");
                return named;
            }
            int size = stream.pick(sizes);
            value("nodes", Integer.toString(size));
            List<String> nodes =
                    IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
            return Shards.undivided(Parties.ids(nodes));
        }

        private Mapping changed(Mapping tree, String path, String text) {
            return changed(tree, path, new Scalar(section.place(), text));
        }

        private Mapping changed(Mapping tree, String path, Tree value) {
            return Changes.apply(tree, new Entry(section.place(), path, value), problems);
        }

        private Mapping drawLatency(Mapping tree, RandomStream stream) {
            List<Tree> choices = nemesis.swarm().latency();
            if (choices.isEmpty()) {
                return tree;
            }
            Tree latency = stream.pick(choices);
            value("latency", TreeWriter.flow(latency));
            return changed(tree, "network.latency", latency);
        }

        private Mapping drawReads(Mapping tree, List<WorkloadKind> workloads, RandomStream stream) {
            Span range = nemesis.swarm().reads();
            if (range == null) {
                return tree;
            }
            String reads = DrawnSetting.Unit.SHARE.text(stream.between(range.low(), range.high()));
            value(READS, reads);
            List<String> withReads = workloads.stream()
                    .filter(kind -> kind.settings().stream()
                            .anyMatch(setting -> setting.name().equals(READS)))
                    .map(WorkloadKind::name)
                    .toList();
            Mapping changed = tree;
            List<Tree> clients =
                    tree.value("clients") instanceof Items items ? items.items() : List.of();
            for (int i = 0; i < clients.size(); i++) {
                Tree workload = clients.get(i) instanceof Mapping client
                        ? withReadShare(client.value("workload"), withReads, reads)
                        : null;
                if (workload != null) {
                    changed = changed(changed, "clients." + (i + 1) + ".workload", workload);
                }
            }
            if (changed.equals(tree)) {
                problems.add(
                        section.place(),
                        "the nemesis draws the share of reads, and no client has a workload with"
                                + " one; expected no 'reads'");
            }
            return changed;
        }

        /** The workload with this share of reads; null if it has no such setting. */
        private @Nullable Tree withReadShare(
                @Nullable Tree workload, List<String> withReads, String reads) {
            Entry kind = Tree.choiceOf(workload);
            if (kind == null || !withReads.contains(kind.key())) {
                return null;
            }
            Mapping settings = Tree.mappingOf(kind.value(), section.place())
                    .with(new Trees(section.place()).entry(READS, reads));
            return new Mapping(kind.place(), List.of(kind.withValue(settings)));
        }

        /**
         * Switches each kind of fault on or off. At least one stays on, including one that can stop
         * a node if this is required.
         */
        private List<RandomFaultKind> drawKinds(RandomStream stream) {
            List<RandomFaultKind> kinds = RandomFaultKind.OF_NEMESIS.stream()
                    .filter(kind -> nemesis.kinds().containsKey(kind.text()))
                    .toList();
            if (!nemesis.swarm().kinds()) {
                return kinds;
            }
            List<Lot> lots = kinds.stream()
                    .map(kind -> new Lot(kind, stream.child(kind.text()).nextDouble()))
                    .toList();
            Lot best = lots.stream()
                    .filter(lot -> lot.kind().forGood() || !nemesis.core())
                    .max(Comparator.comparingDouble(Lot::luck))
                    .orElseThrow();
            return lots.stream()
                    .filter(lot -> lot.luck() >= ON_THRESHOLD || lot.equals(best))
                    .map(Lot::kind)
                    .toList();
        }

        /**
         * A kind of fault with its random number from 0 to 1. A high number switches the kind on.
         */
        private record Lot(RandomFaultKind kind, double luck) {}

        private List<Tree> drawFaults(
                List<RandomFaultKind> kinds, Shards shards, List<String> core) {
            value(
                    "kinds",
                    kinds.stream().map(RandomFaultKind::text).collect(Collectors.joining(", ")));
            List<DrawnFault> strikes = new ArrayList<>();
            try {
                strikes.addAll(NemesisFaults.draw(nemesis, kinds, shards, core, random));
            } catch (IllegalArgumentException e) {
                problems.add(section.place(), String.valueOf(e.getMessage()));
            }
            SortedMap<String, Integer> counts = new TreeMap<>();
            strikes.forEach(strike -> counts.merge(strike.kind().text(), 1, Integer::sum));
            String byKind = counts.entrySet().stream()
                    .map(entry -> entry.getValue() + " " + entry.getKey())
                    .collect(Collectors.joining(", "));
            value("faults", strikes.size() + (byKind.isEmpty() ? "" : ": " + byKind));
            return strikes.stream().map(DrawnFault::tree).toList();
        }

        /** Adds the demand for convergence. Expectations of the scenario itself have precedence. */
        private Mapping withConvergence(Mapping tree) {
            Long within = nemesis.convergeNanos();
            Mapping demanding = tree;
            for (Measure measure : List.of(Measures.CONVERGED_AFTER, Measures.DIVERGED_FOR)) {
                if (within != null && tree.section(EXPECT).find(measure.key()) == null) {
                    demanding = changed(
                            demanding, EXPECT + "." + measure.key(), "<= " + SimTime.span(within));
                }
            }
            return demanding;
        }
    }
}
