package dev.anachron.truth;

import dev.anachron.base.RandomStream;
import dev.anachron.protocol.gossip.GossipContents;
import dev.anachron.protocol.primarybackup.PrimaryBackupContents;
import dev.anachron.protocol.quorum.QuorumContents;
import dev.anachron.spi.Node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A random scenario with many keys, weak reads, crashes and partitions. Faults end at 3.5 s, or
 * never, and writes end then, too. Reads go on until 6 s.
 */
final class GeneratedStore {
    enum Store {
        QUORUM("quorum", QuorumContents::of),
        PRIMARY_BACKUP("primary-backup", PrimaryBackupContents::of),
        GOSSIP("gossip", GossipContents::of);

        private final String protocol;

        @SuppressWarnings("ImmutableEnumChecker") // the readers have no state
        final Function<Node, Contents> reader;

        Store(String protocol, Function<Node, Contents> reader) {
            this.protocol = protocol;
            this.reader = reader;
        }
    }

    enum Data {
        REGISTERS,
        SET,
        COUNTER
    }

    final Store store;
    final Data data;
    final String yaml;

    private final RandomStream random;
    private final int nodes;
    private final int keys;

    GeneratedStore(long number) {
        random = RandomStream.root(number);
        store = Store.values()[(int) (number % Store.values().length)];
        data = random.pick(
                List.of(Data.REGISTERS, Data.REGISTERS, Data.REGISTERS, Data.SET, Data.COUNTER));
        nodes = random.pick(List.of(3, 3, 5));
        keys = random.pick(List.of(1, 4, 12, 30));
        yaml = """
                seed: %d
                duration: %s
                cluster:
                  protocol: %s
                  nodes: %d
                  disk: { sync: %s }
                  settings: { %s }
                network: { latency: 1ms..4ms }
                clients:
                  - %s
                faults:
                  - %s
                """.formatted(
                        number,
                        needsAgreement() ? "25s" : "6s",
                        store.protocol,
                        nodes,
                        pick("always", "700ms", "2s"),
                        String.join(", ", settings()),
                        String.join("\n  - ", clients()),
                        String.join("\n  - ", faults()));
    }

    /** A sum or set shows which changes it lacks only when all replicas agree on it. */
    private boolean needsAgreement() {
        return store != Store.PRIMARY_BACKUP && data != Data.REGISTERS;
    }

    private List<String> settings() {
        return switch (store) {
            case QUORUM -> quorumSettings();
            case PRIMARY_BACKUP ->
                List.of(
                        "replication: " + pick("async", "async", "semi-sync", "sync"),
                        "failover: " + pick("majority", "majority", "alone", "none"),
                        "fencing: " + pick("told", "lease"),
                        "heartbeat: 100ms",
                        pick("replay-after: 1500ms", "ship-every: 200ms", "deduplicate: true"));
            case GOSSIP ->
                List.of(
                        "interval: " + pick("100ms", "400ms", "1500ms"),
                        "style: " + pick("push", "pull", "push-pull"));
        };
    }

    private List<String> quorumSettings() {
        List<String> settings = new ArrayList<>(List.of(
                "replicas: 3",
                "read-quorum: " + pick("1", "1", "2"),
                "write-quorum: " + pick("1", "2"),
                "reads-from: " + pick("all", "drawn"),
                "hints: " + pick("false", "true"),
                "sloppy: " + (nodes > 3 && random.chance(0.3)),
                "read-repair: " + pick("none", "async")));
        if (data == Data.REGISTERS) {
            settings.add("versions: " + pick("last-write-wins", "last-write-wins", "dotted"));
        } else {
            settings.add("updates: " + pick("overwrite", "merge"));
        }
        if (needsAgreement() || random.chance(0.2)) {
            settings.add("anti-entropy: " + pick("700ms", "2s"));
        }
        return settings;
    }

    private List<String> clients() {
        List<String> clients = new ArrayList<>();
        for (int writer = 1 + random.nextInt(2); writer > 0; writer--) {
            clients.add("{ name: w%d, workload: %s, think: %s, timeout: 300ms, until: 3500ms%s }"
                    .formatted(
                            writer,
                            workload("0%"),
                            pick("40ms", "150ms"),
                            store == Store.PRIMARY_BACKUP
                                    ? ""
                                    : ", routing: " + pick("sticky", "roaming")));
        }
        clients.add("{ name: r, workload: %s, think: 40ms, until: 6s, routing: roaming%s }"
                .formatted(
                        workload("100%"),
                        store == Store.PRIMARY_BACKUP
                                ? ", consistency: " + pick("eventual", "eventual", "strong")
                                : ""));
        return clients;
    }

    private String workload(String reads) {
        return switch (data) {
            case REGISTERS -> "{ register: { keys: %d, reads: %s } }".formatted(keys, reads);
            case SET -> "{ cart: { removals: 30%%, reads: %s } }".formatted(reads);
            case COUNTER -> "{ counter: { sums: false, reads: %s } }".formatted(reads);
        };
    }

    private List<String> faults() {
        List<String> faults = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            long atMillis = random.between(200, 2500);
            faults.add("{ at: %dms, for: %dms, %s }"
                    .formatted(atMillis, random.between(50, 3500 - atMillis), fault()));
        }
        if (!needsAgreement() && random.chance(0.2)) {
            faults.add("{ at: 3501ms, %s: %s }".formatted(pick("crash", "power-cut"), node()));
        }
        return faults;
    }

    private String fault() {
        String target = store == Store.PRIMARY_BACKUP && random.chance(0.5) ? "n1" : node();
        return switch (random.nextInt(store == Store.QUORUM ? 6 : 5)) {
            case 0 -> "crash: " + target;
            case 1 -> "power-cut: " + pick(target, target, "all");
            case 2, 3 -> "partition: [[%s], [others]]".formatted(target);
            case 4 -> "partition: [[%s, w1], [others]]".formatted(target);
            default -> "clock: { on: %s, jump: %s }".formatted(target, pick("-400ms", "400ms"));
        };
    }

    private String node() {
        return "n" + random.between(1, nodes);
    }

    private String pick(String... choices) {
        return random.pick(List.of(choices));
    }
}
