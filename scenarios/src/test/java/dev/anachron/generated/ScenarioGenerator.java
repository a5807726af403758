package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.generated.Document.Entry;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * Draws scenarios from what protocols, workloads and faults declare. It does not know which parts
 * go together: it removes those that the loader objects to.
 */
public final class ScenarioGenerator {
    private static final int REPAIRS = 4;

    /** The share of scenarios that aim at a promise, in percent. */
    private static final int AIMED = 20;

    /** One in this many scenarios aims at damage. */
    private static final int DAMAGING_EVERY = 3;

    /** Clusters without details are few, so each is loaded once. */
    private static final Map<Object, Optional<Setup>> BARE = new ConcurrentHashMap<>();

    private final Draws draws;
    private final ClusterGenerator clusters;

    private final boolean damaging;

    private ScenarioGenerator(Random random, boolean damaging) {
        this.damaging = damaging;
        this.draws = new Draws(random);
        this.clusters = new ClusterGenerator(draws);
    }

    static Arbitrary<Document> scenarios() {
        return Arbitraries.fromGenerator(
                random -> new Shrinking(numbered(random.nextInt(Integer.MAX_VALUE))));
    }

    /**
     * The same scenario for the same number. Neighbouring numbers are mixed first, or they would
     * begin with the same draws.
     */
    public static Document numbered(long number) {
        return numbered(number, ClusterGenerator::kind);
    }

    static Document ofProtocol(String protocol, long number) {
        return numbered(number, clusters -> map("protocol", protocol, "settings", map()));
    }

    private static Document numbered(
            long number, Function<ClusterGenerator, Map<String, Object>> kinds) {
        return new ScenarioGenerator(
                        new Random(new SplittableRandom(number).nextLong()),
                        number % DAMAGING_EVERY == 2)
                .scenario(kinds);
    }

    /** A scenario shrinks by losing entries. If the loader refuses the rest, that is no failure. */
    record Shrinking(Document value) implements Shrinkable<Document> {
        @Override
        public Stream<Shrinkable<Document>> shrink() {
            return value.entries().stream()
                    .map(entry -> new Shrinking(value.without(List.of(entry))));
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(value.entries().size());
        }
    }

    private Document scenario(Function<ClusterGenerator, Map<String, Object>> kinds) {
        int millis = draws.oneOf(List.of(600, 1000, 1000, 1500, 2000));
        List<String> clients = IntStream.rangeClosed(1, draws.oneOf(List.of(1, 2, 2, 3, 3)))
                .mapToObj(i -> "c" + i)
                .toList();
        Document head = new Document(map(
                "name",
                "generated",
                "seed",
                draws.between(1, 9999),
                "duration",
                millis + 500 + "ms"));
        Map<String, Object> kind = kinds.apply(clusters);
        String system = kind.getOrDefault("system", "").toString();
        for (int attempt = 1; ; attempt++) {
            Map<String, Object> sized = clusters.sized(kind);
            Document bare = head.with("cluster", sized);
            Optional<Setup> setup =
                    BARE.computeIfAbsent(sized, _ -> Optional.ofNullable(bare.setup()));
            if (setup.isPresent()) {
                Cluster cluster = setup.get().cluster();
                Aim aim = system.isEmpty() && Aim.isPossible(cluster) && draws.percent(AIMED)
                        ? new Aim(draws, cluster)
                        : null;
                Parties parties = new Parties(cluster, system, clients, millis, aim);
                Document drawn = head.with("cluster", clusters.detailed(sized, parties));
                boolean needsRegions = drawn.yaml().contains("region");
                Document detailed = repaired(
                        needsRegions ? drawn.with("network", clusters.regions(parties)) : drawn);
                Setup exact = detailed.setup();
                return exact == null
                        ? detailed
                        : completed(detailed, parties.with(exact.cluster()));
            }
            if (attempt == 10) {
                return bare;
            }
        }
    }

    private Document completed(Document cluster, Parties parties) {
        boolean finalReads = draws.percent(damaging ? 65 : 30);
        boolean scripted = draws.percent(damaging ? 30 : 45);
        List<WorkloadKind> workloads = scripted ? List.of() : served(cluster, parties);
        int steps = scripted ? draws.between(3, 10) : draws.percent(20) ? draws.between(1, 4) : 0;
        FaultGenerator faults = new FaultGenerator(draws, parties, finalReads);
        Document whole = cluster.with("network", clusters.network(parties, !finalReads))
                .with("clients", new ClientGenerator(draws, parties).clients(workloads))
                .with("script", new ScriptGenerator(draws, parties).steps(steps))
                .with(
                        "faults",
                        damaging ? new DamageGenerator(draws, parties).faults() : faults.faults());
        if (draws.percent(10)) {
            whole = whole.with("nemesis", faults.nemesis());
        }
        if (draws.percent(2)) {
            return whole; // as it is, so that refusals are judged, too
        }
        Document valid = repaired(whole);
        return finalReads ? repaired(FinalReads.added(valid, parties)) : valid;
    }

    /** One or two random workloads that the loader accepts for this cluster. */
    private List<WorkloadKind> served(Document cluster, Parties parties) {
        ServedWorkloads served = ServedWorkloads.by(parties.cluster().protocol());
        return draws.shuffled(Workloads.ALL).stream()
                .filter(workload -> served.includes(workload, cluster, parties))
                .limit(draws.percent(70) ? 1 : 2)
                .toList();
    }

    /** Without the entries that the loader objects to. */
    private static Document repaired(Document drawn) {
        Document document = drawn;
        for (int i = 0; i < REPAIRS; i++) {
            try {
                document.load();
                break;
            } catch (InvalidScenarioException refused) {
                List<Entry> wrong = refused.problems().stream()
                        .map(document::at)
                        .flatMap(Optional::stream)
                        .toList();
                document = document.without(wrong);
            } catch (RuntimeException defect) {
                break; // the judges meet it again, and report it with the scenario
            }
        }
        return document;
    }
}
