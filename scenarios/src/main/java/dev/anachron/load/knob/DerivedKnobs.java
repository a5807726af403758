package dev.anachron.load.knob;

import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses settings worth changing for a scenario without {@code knobs:}: the length of a fault, the
 * way of reading, and the latency.
 */
public final class DerivedKnobs {
    private static final Trees TREES = new Trees(SourcePosition.option("a derived knob"));
    private static final String LATENCY = "network.latency";
    private static final String STRONG_READS = "raft/reads";
    private static final long MILLI = 1_000_000;

    /**
     * The labels of the settings that decide on the result of reads, by protocol, since one name
     * can mean several things.
     */
    private static final Map<String, String> READ_SETTING_LABELS = Map.of(
            STRONG_READS,
            "How strong reads are answered",
            "multi-primary/conflicts",
            "How conflicts are resolved",
            "primary-backup/replication",
            "How writes are replicated",
            "quorum/read-repair",
            "How reads repair old copies",
            "transactions/isolation",
            "Isolation level",
            "lock/fencing",
            "What the storage checks");

    private final List<Tree> knobs = new ArrayList<>();
    private Mapping root;

    private DerivedKnobs(Mapping root) {
        this.root = root;
    }

    /** The scenario with such knobs added. Some of them may not fit, and are removed later. */
    public static Mapping in(Mapping root, List<Protocol> protocols, List<Setup> setups) {
        DerivedKnobs derived = new DerivedKnobs(root);
        derived.addFaultLength();
        derived.addReadSetting(protocols, setups);
        derived.addLatency();
        return derived.root.with(TREES.entry(KnobsReader.KEY, derived.knobs));
    }

    /** Adds the length of the first fault that has one. */
    private void addFaultLength() {
        List<Tree> faults = root.value("faults") instanceof Items items ? items.items() : List.of();
        for (int i = 0; i < faults.size(); i++) {
            Long length = nanos(faults.get(i), "for");
            if (length != null) {
                Long at = nanos(faults.get(i), "at");
                Long duration = nanos(root, "duration");
                long rest = at == null || duration == null ? 0 : duration - at;
                offer(
                        "faults." + (i + 1) + ".for",
                        "Length of the " + noun(FaultsReader.kindOf(faults.get(i))),
                        round(length / 16),
                        Math.max(length, Math.min(2 * length, rest)));
                return;
            }
        }
    }

    private static String noun(String kind) {
        if (kind.isEmpty()) {
            return "fault";
        }
        return List.of("partition", "crash", "pause").contains(kind)
                ? kind
                : "fault (" + kind.replace('-', ' ') + ")";
    }

    /** Adds the way of reading, unless the variants differ in it or no read uses it. */
    private void addReadSetting(List<Protocol> protocols, List<Setup> setups) {
        String name = Tree.textOf(at("cluster.protocol"));
        List<Setting> settings = protocols.stream()
                .filter(protocol -> protocol.name().equals(name))
                .findFirst()
                .map(Protocol::settings)
                .orElse(List.of());
        for (Setting setting : settings) {
            String path = "cluster.settings." + setting.name();
            String key = name + "/" + setting.name();
            String label = READ_SETTING_LABELS.get(key);
            boolean used = !key.equals(STRONG_READS)
                    || setups.stream().anyMatch(DerivedKnobs::mayReadStrongly);
            if (label != null && used && !isVaried(path)) {
                if (at(path) == null) {
                    root = Changes.apply(
                            root, TREES.entry(path, setting.fallback()), new Problems());
                }

                knobs.add(TREES.map("path", path, "label", label, "choices", setting.choices()));
            }
        }
    }

    /** A read at a level between eventual and strong can fall back to a strong one. */
    private static boolean mayReadStrongly(Setup setup) {
        return setup.script().stream().anyMatch(step -> step.command().readsOnly())
                || setup.clients().stream()
                        .filter(client -> client.workload() != null)
                        .filter(client -> !ConsistencyLevel.EVENTUAL.equals(
                                client.settings().levels().reads()))
                        .map(Setup.ClientPlan::workloadSettings)
                        .anyMatch(
                                workload -> !workload.has("reads") || workload.share("reads") > 0);
    }

    private boolean isVaried(String path) {
        return Tree.entriesOf(root.value("variants")).stream()
                .flatMap(variant -> Tree.keysOf(variant.value()).stream())
                .anyMatch(path::startsWith);
    }

    private void addLatency() {
        for (String form : List.of("", ".constant", ".lognormal.median", ".exponential.mean")) {
            Long usual = nanos(at(LATENCY + form));
            if (usual != null) {
                Long tail = nanos(at(LATENCY + ".lognormal.p99"));
                long most = tail == null ? 10 * usual : Math.min(10 * usual, tail);
                offer(LATENCY + form, "Latency of the network", round(usual / 4), most);
                return;
            }
        }
    }

    private void offer(String path, String label, long fromNanos, long toNanos) {
        String range = Quantities.durationText(fromNanos) + ".." + Quantities.durationText(toNanos);
        knobs.add(TREES.map("path", path, "label", label, "range", range));
    }

    /** Rounds to one significant digit, so that a scale begins with a simple number. */
    private static long round(long nanos) {
        long power = 1;
        while (power * 10 <= nanos) {
            power *= 10;
        }
        return Math.max(MILLI / 10, nanos / power * power);
    }

    private @Nullable Tree at(String path) {
        return Changes.valueAt(root, Changes.split(path));
    }

    private static @Nullable Long nanos(Tree owner, String key) {
        return owner instanceof Mapping mapping ? nanos(mapping.value(key)) : null;
    }

    /** The duration in nanoseconds; null if this is not a single duration. */
    private static @Nullable Long nanos(@Nullable Tree tree) {
        return tree == null ? null : Fields.scalar(tree, Quantities::duration, new Problems());
    }
}
