package dev.anachron.load.maelstrom;

import dev.anachron.base.Digits;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.workload.ids.UniqueIdsWorkload;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the YAML of a scenario that does what {@code maelstrom test} does with the same options.
 * Files that comments name are in its src/maelstrom.
 */
public final class MaelstromScenario {
    /** The pause before the final reads (core.clj). */
    private static final long WAIT_NANOS = 10 * SimTime.SECOND;

    /** How long a client waits for an answer (client.clj). */
    private static final long TIMEOUT_NANOS = 5 * SimTime.SECOND;

    /**
     * Jepsen's targets of a partition, without {@code minority-third}, which is the first for up to
     * six nodes.
     */
    private static final List<String> PARTITIONS =
            List.of("one", "random-halves", "majorities-ring");

    private final TestOptions test;
    private final long seed;

    private final long fromNanos;

    /** Clients and faults begin when all nodes are ready. */
    public MaelstromScenario(TestOptions test, long seed, long readyNanos) {
        this.fromNanos = (readyNanos + SimTime.MILLI - 1) / SimTime.MILLI * SimTime.MILLI;
        this.test = test;
        this.seed = seed;
    }

    public String yaml() {
        List<String> lines = new ArrayList<>(List.of(
                "name: maelstrom-" + test.workload().text,
                "question: Does the program keep the promise of Maelstrom's workload "
                        + test.workload().text + "?",
                "seed: " + seed,
                "duration: "
                        + Quantities.durationText(fromNanos
                                + test.timeLimitNanos()
                                + (readsInTheEnd() ? WAIT_NANOS : 0)
                                + timeoutNanos()),
                "cluster:",
                "  protocol: program",
                "  nodes: "
                        + test.nodes().stream()
                                .map(node -> "'" + node.replace("'", "''") + "'")
                                .toList(),
                "  settings: { " + settings() + " }",
                "network: { latency: " + latency() + ", clients: 50us, fifo: " + isConstant()
                        + " }",
                "clients:",
                "  - { " + clients() + " }"));
        promises().stream().limit(1).forEach(promise -> lines.add(2, "about: " + promise.key()));
        if (readsInTheEnd()) {
            lines.add("final-reads: { heal: "
                    + endOfLoad() + ", wait: "
                    + Quantities.durationText(WAIT_NANOS) + " }");
        }
        List<String> partitions = partitions();
        if (!partitions.isEmpty()) {
            lines.add("faults: " + partitions);
        }
        lines.add("expect: { " + String.join(", ", expectations()) + " }");
        return lines.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    private String endOfLoad() {
        return Quantities.durationText(fromNanos + test.timeLimitNanos());
    }

    private boolean readsInTheEnd() {
        return promises().contains(Promise.NOTHING_LOST)
                || test.workload() == MaelstromWorkload.KAFKA;
    }

    private List<Subject> promises() {
        return switch (test.workload()) {
            case ECHO -> List.of();
            case UNIQUE_IDS -> List.of(Promise.UNIQUE_IDS);
            case BROADCAST, G_SET, G_COUNTER, PN_COUNTER -> List.of(Promise.NOTHING_LOST);
            case LIN_KV -> List.of(Promise.LINEARIZABLE);
            case KAFKA -> List.of(Promise.ORDERED_LOGS);
            case TXN_RW_REGISTER, TXN_LIST_APPEND ->
                test.models().stream().map(SubjectNames::parse).toList();
        };
    }

    private List<String> expectations() {
        List<String> all = new ArrayList<>();
        promises().forEach(promise -> all.add(promise.key() + ": holds"));
        double availability = test.workload() == MaelstromWorkload.ECHO ? 1 : test.availability();
        if (availability > 0) {
            all.add("ok-fraction: \">= " + Digits.text(availability, 9) + "\"");
        }
        if (test.perSecond() > 0) {
            all.add("ok-fraction.min: \"> 0\"");
        }
        return all;
    }

    /**
     * The settings of the protocol. Maelstrom's services, such as lin-kv, answer after two
     * latencies.
     */
    private String settings() {
        return "workload: " + test.workload().text
                + (test.workload() == MaelstromWorkload.BROADCAST
                        ? ", topology: " + test.topology()
                        : "")
                + ", service-latency: "
                + (test.latencyMillis() == 0 ? "500us" : 2 * test.latencyMillis() + "ms")
                + ", log-messages: true, as-maelstrom: true";
    }

    private boolean isConstant() {
        return test.distribution().equals("constant") || test.latencyMillis() == 0;
    }

    /**
     * The latency in YAML. Zero becomes a short one, so that operations overlap, as they do on a
     * real machine.
     */
    private String latency() {
        long millis = test.latencyMillis();
        if (millis == 0) {
            return "{ uniform: 100us..500us }";
        }
        return switch (test.distribution()) {
            case "uniform" -> "{ uniform: 1us.." + 2 * millis + "ms }";
            case "exponential" -> "{ exponential: { mean: " + millis + "ms } }";
            default -> millis + "ms";
        };
    }

    private long timeoutNanos() {
        // The timeout of lin-kv is from workload/lin_kv.clj.
        return test.workload() == MaelstromWorkload.LIN_KV
                ? Math.max(SimTime.SECOND, 10 * test.latencyMillis() * SimTime.MILLI)
                : TIMEOUT_NANOS;
    }

    private String clients() {
        return "name: c, count: " + test.clients() + ", sees: round-robin, workload: " + workload()
                + pace()
                + ", timeout: " + Quantities.durationText(timeoutNanos());
    }

    private String pace() {
        if (test.perSecond() == 0) {
            return ", rate: 0.000001/s, until: 1us";
        }
        // Each of Maelstrom's clients has one request at a time.
        return ", arrivals: closed, rate: " + Digits.text(test.perSecond() / test.clients(), 6)
                + "/s"
                + (fromNanos == 0 ? "" : ", from: " + Quantities.durationText(fromNanos))
                + (readsInTheEnd() ? "" : ", until: " + endOfLoad());
    }

    private String workload() {
        TestOptions.Keys keys = test.keys();
        String logs = "keys: " + keys.count() + ", writes-per-key: " + keys.writesPerKey();
        return switch (test.workload()) {
            case ECHO -> "{ register: { reads: 0% } }";
            case UNIQUE_IDS -> UniqueIdsWorkload.KIND.name();
            case BROADCAST, G_SET -> "{ cart: { reads: 50%, removals: 0% } }";
            // Maelstrom's generator drops the negative half of the additions.
            case G_COUNTER -> "{ counter: { reads: 67%, sums: false, deltas: 0..4 } }";
            case PN_COUNTER -> "{ counter: { sums: false, deltas: -5..4 } }";
            case LIN_KV -> "{ register: { keys: " + keys.count() + ", cas: 67% } }";
            case KAFKA -> "{ kafka: { " + logs + " } }";
            case TXN_RW_REGISTER ->
                "{ rw-register: { " + logs + ", statements: " + keys.statements() + " } }";
            case TXN_LIST_APPEND ->
                "{ list-append: { " + logs + ", statements: " + keys.statements() + " } }";
        };
    }

    /**
     * Partitions begin and end in turn, each after up to twice the interval, as with Jepsen's
     * {@code stagger}.
     */
    private List<String> partitions() {
        List<String> faults = new ArrayList<>();
        long intervalMillis = test.partitionsEveryNanos() / SimTime.MILLI;
        long endMillis = test.timeLimitNanos() / SimTime.MILLI;
        if (intervalMillis == 0 || test.nodes().size() < 2) {
            return faults;
        }
        RandomStream random = RandomStream.root(seed).child("partitions");
        // The first one comes in time, so that no test passes for lack of it.
        long at = random.nextLong(Math.max(1, Math.min(2 * intervalMillis, endMillis / 2)));
        while (at < endMillis) {
            long length = Math.min(random.between(1, 2 * intervalMillis), endMillis - at);
            String shape =
                    random.pick(test.nodes().size() > 2 ? PARTITIONS : PARTITIONS.subList(0, 1));
            RandomFault fault = new RandomFault(
                    RandomFaultKind.PARTITION,
                    fromNanos + at * SimTime.MILLI,
                    length * SimTime.MILLI,
                    shape);
            faults.add(TreeWriter.flow(fault.tree()));
            at += length + random.between(1, 2 * intervalMillis);
        }
        return faults;
    }
}
