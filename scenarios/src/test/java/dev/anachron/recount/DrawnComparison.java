package dev.anachron.recount;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A scenario that compares two variants and a control. Its faults have fixed times, so its phases
 * are known without a run.
 *
 * @param faults in the order of time; they do not overlap
 */
record DrawnComparison(String yaml, List<Fault> faults) {
    private static final List<Kind> KINDS = List.of(
            new Kind("partition", "partition: [[n1, near], [n2, n3, far]]"),
            new Kind("crash", "crash: n3"),
            new Kind("pause", "pause: n1"),
            new Kind("delay", "delay: { from: n1, by: 60ms }"));

    private static final List<Store> STORES = List.of(
            new Store(
                    "{ protocol: raft, nodes: 3, settings: { preferred: 1, reads: local } }",
                    "cluster.settings.reads: read-index"),
            new Store(
                    "{ protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }",
                    "cluster.settings.read-quorum: 2"),
            // This store refuses requests while it knows a replica to be down.
            new Store(
                    "{ protocol: quorum, nodes: 3, settings: { read-quorum: 2, down-after: 100ms } }",
                    "cluster.settings.read-quorum: 3"),
            new Store(
                    "{ protocol: raft, nodes: 3, settings: { preferred: 1 } }",
                    "clients.near.consistency: { reads: eventual, writes: eventual }"));

    private record Kind(String noun, String yaml) {}

    private record Store(String cluster, String change) {}

    record Fault(String noun, Interval time) {}

    /** The same scenario for the same number. */
    static DrawnComparison numbered(int number) {
        Random random = new Random(new SplittableRandom(number).nextLong());
        Store store = STORES.get(number % STORES.size());
        List<Kind> kinds = new ArrayList<>(KINDS);
        // Each scenario has the partition, since that does the most kinds of harm.
        Collections.shuffle(kinds.subList(1, kinds.size()), random);
        kinds.subList(1 + number % 3, kinds.size()).clear();
        Collections.shuffle(kinds, random);
        List<Fault> faults = new ArrayList<>();
        List<String> written = new ArrayList<>();
        int atMillis = 1500;
        for (Kind kind : kinds) {
            int forMillis = random.nextInt(600, 1800);
            faults.add(new Fault(
                    kind.noun,
                    new Interval(SimTime.millis(atMillis), SimTime.millis(atMillis + forMillis))));
            written.add("{ at: %dms, for: %dms, %s }".formatted(atMillis, forMillis, kind.yaml));
            atMillis += forMillis + random.nextInt(200, 900);
        }
        int rate = random.nextInt(30, 70);
        return new DrawnComparison(
                """
                name: e
                duration: %dms
                measure: { from: 1s }
                cluster: %s
                network: { latency: 2ms..6ms }
                clients:
                  - { name: near, workload: { register: { reads: 80%% } }, rate: %d/s, sees: [n1] }
                  - { name: far, workload: register, rate: %d/s, arrivals: closed, sees: [n2, n3, n1] }
                faults: %s
                variants:
                  other: { %s }
                  calm: { faults: none }
                %s
                sweep: { seeds: 1..2 }
                """.formatted(
                                atMillis + 500,
                                store.cluster,
                                rate,
                                rate / 2,
                                written.stream().collect(Collectors.joining(", ", "[", "]")),
                                store.change,
                                List.of("", "about: stale-reads", "about: latency.read.p50")
                                        .get(random.nextInt(3))),
                faults);
    }

    /** The heading of the phase of a wait. */
    String phase(long fromNanos, long untilNanos) {
        for (Fault fault : faults) {
            if (untilNanos >= fault.time.fromNanos() && fromNanos < fault.time.toNanos()) {
                return "During the " + fault.noun;
            }
        }
        String later = faults.size() == 1 ? "After the " : "Between or after the ";
        return (untilNanos < faults.getFirst().time.fromNanos() ? "Before the " : later)
                + (faults.size() == 1 ? faults.getFirst().noun : "faults");
    }
}
