package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.generated.Findings.Count;
import dev.anachron.load.InvalidScenarioException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;

/**
 * Short scripts on every data type, with weak reads and wrong clocks: no stale read is missed, and
 * none is invented.
 */
@Tag("long")
class StalenessByValuesTest {
    private static final List<Map<String, Object>> STORES = List.of(
            quorum("last-write-wins"),
            quorum("vector-clock"),
            quorum("dotted"),
            map("protocol", "gossip"),
            map("protocol", "multi-primary"),
            map("protocol", "multi-primary", "settings", map("conflicts", "merge")),
            map("protocol", "multi-primary", "settings", map("conflicts", "replay")),
            map("protocol", "primary-backup"),
            map("protocol", "raft"));

    private static final List<Recount.Type> TYPES = List.of(
            Recount.Type.REGISTER, Recount.Type.COUNTER, Recount.Type.SET, Recount.Type.SEQUENCE);

    private final Set<Recount.Type> stale = new HashSet<>();

    private boolean failed;

    static Map<String, Object> quorum(String versions) {
        return map(
                "protocol",
                "quorum",
                "settings",
                map("read-quorum", 1, "write-quorum", 1, "versions", versions));
    }

    @Provide
    Arbitrary<Document> scripts() {
        return Arbitraries.randomValue(StalenessByValuesTest::script);
    }

    static Document script(Random random) {
        Draws draws = new Draws(random);
        Map<String, Object> cluster = map("nodes", 3);
        cluster.putAll(STORES.get(random.nextInt(STORES.size())));
        cluster.put(
                "clocks",
                map(draws.oneOf("n1", "n2"), map("offset", draws.oneOf("0s", "1s", "-200ms"))));
        boolean led = List.of("raft", "primary-backup").contains(cluster.get("protocol"));
        Recount.Type type = TYPES.get(random.nextInt(TYPES.size()));
        // A script cannot append.
        boolean text = type == Recount.Type.SEQUENCE;
        List<Object> clients = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            Map<String, Object> client = map("name", "c" + i);
            client.putAll(
                    led
                            ? map("consistency", map("reads", "eventual"))
                            : map("sees", List.of("n" + i)));
            client.putAll(text ? map("workload", "text", "rate", "10/s") : map());
            clients.add(client);
        }
        List<Object> steps = new ArrayList<>();
        for (int step = 0, millis = 500, client = 1; step < 16; step++) {
            // Steps of one client at one time run back to back.
            if (draws.percent(60)) {
                millis += Integer.parseInt(draws.oneOf("3", "15", "60"));
                client = draws.between(1, 3);
            }
            Map<String, Object> one = map("at", millis + "ms", "client", "c" + client);
            one.putAll(text || draws.percent(50) ? map("read", "x") : change(type, step, draws));
            steps.add(one);
        }
        return new Document(map(
                "seed",
                draws.between(1, 1000),
                "duration",
                "1500ms",
                "cluster",
                cluster,
                "network",
                map("latency", "1ms..30ms"),
                "clients",
                clients,
                "faults",
                List.of(map(
                        "at",
                        draws.between(450, 700) + "ms",
                        "for",
                        "200ms",
                        "partition",
                        List.of(List.of("n" + draws.between(1, 3)), List.of("others")))),
                "script",
                steps));
    }

    private static Map<String, Object> change(Recount.Type type, int step, Draws draws) {
        return switch (type) {
            case COUNTER ->
                map(
                        "add",
                        map(
                                "x",
                                step % 4 == 3
                                        ? draws.between(-2, 5)
                                        : draws.oneOf(List.of(1, 1, -1))));
            case SET -> map(draws.oneOf("insert", "remove"), map("x", draws.oneOf("a", "b")));
            default ->
                draws.percent(20)
                        ? map("delete", "x")
                        : map("write", map("x", draws.between(1, 4)));
        };
    }

    @Property(tries = 400, seed = "7")
    void aReadIsStaleByWhatItsAnswerLacks(@ForAll("scripts") Document script)
            throws InvalidScenarioException {
        Findings findings = new Findings();
        failed = true;
        Result result = Judges.run(script);
        new StalenessJudge().judge(result, findings);
        new SessionsJudge().judge(result, findings);
        assertThat(findings.defects()).as(script.yaml()).isEmpty();
        failed = false;
        findings.subjects().forEach((subject, found) -> {
            if (found && subject.damage() == Count.STALE_READ) {
                stale.add(subject.type());
            }
        });
    }

    @AfterProperty
    void everyTypeHadStaleReads() {
        if (failed) {
            return;
        }
        assertThat(stale).containsAll(TYPES);
    }
}
