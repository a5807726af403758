package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.protocol.Protocols;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Setup;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Protocol;
import dev.anachron.sweep.Design.Part;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A planted Raft leader handles acknowledgements during its flush, and so counts a copy that is not
 * on its disk.
 */
@Tag("long")
class EarlyCommitTest {
    private static final String NAME = "early-commit";
    private static final Protocol RAFT = new RaftProtocol();
    private static final Protocol PLANTED = overriding(
            Protocol.class,
            RAFT,
            Map.of(
                    "name", arguments -> NAME,
                    "create", arguments -> planted(RAFT.create((NodeContext) arguments[0]))));

    private static Node planted(Node node) {
        ParallelFlush correct = node.parallelFlush();
        return correct == null
                ? node
                : overriding(
                        Node.class,
                        node,
                        Map.of("parallelFlush", arguments -> new EarlyCommit(node, correct)));
    }

    private record EarlyCommit(Node node, ParallelFlush correct) implements ParallelFlush {
        /** A refusal may bring a later term, which it would have to save. */
        @Override
        public boolean handles(Message message) {
            return message.type().equals("AppendReply")
                    && message.toString().contains("success=true");
        }

        @Override
        public void onMessage(NodeId from, Message message, Outbox out) {
            node.onMessage(from, message, out);
        }

        @Override
        public boolean sendsEarly(Message message) {
            return correct.sendsEarly(message);
        }

        @Override
        public void flushed() {
            correct.flushed();
        }
    }

    private static <T> T overriding(
            Class<T> type, T original, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Function<Object[], Object> own = methods.get(method.getName());
                    Object result =
                            own == null ? method.invoke(original, arguments) : own.apply(arguments);
                    return original.equals(result) ? proxy : result;
                }));
    }

    @BeforeAll
    static void plant() {
        Protocols.add(PLANTED);
    }

    @AfterAll
    static void remove() {
        Protocols.remove(PLANTED);
    }

    @Test
    void theGeneratorFindsIt() {
        Document found = LongStream.rangeClosed(1, 500)
                .mapToObj(number -> ScenarioGenerator.ofProtocol("raft", number))
                .filter(EarlyCommitTest::showsIt)
                .findFirst()
                .orElseThrow();
        assertThat(Judges.of(found).defects()).as("of the correct Raft").isEmpty();
    }

    private static boolean showsIt(Document scenario) {
        Setup setup = scenario.setup();
        if (setup == null || !ParallelFlush.isOn(setup.cluster().settings())) {
            return false;
        }
        Map<Object, Object> cluster =
                new LinkedHashMap<>((Map<?, ?>) scenario.value(List.of("cluster")));
        return cluster.replace("protocol", "raft", NAME)
                && Judges.of(scenario.with("cluster", cluster)).defects().stream()
                        .anyMatch(defect -> defect.kind().equals(FlushJudge.EARLY_COMMIT));
    }

    @Test
    void aHuntWithPowerCutsFindsALostWrite() throws InterruptedException {
        EditableScenario planted = EditableScenario.of("""
                name: planted
                duration: 2s
                cluster: { protocol: early-commit, nodes: 3, disk: { write: { exponential: { mean: 10ms } } }, settings: { parallel-flush: true } }
                clients: [{ name: c, count: 3, workload: register }]
                """);
        Scope scope = new Scope(
                List.of(RandomFaultKind.POWER_CUT),
                List.of(),
                List.of("durability"),
                List.of(Scope.Part.NODES, Scope.Part.THRESHOLDS),
                Map.of(),
                false);
        Hunt.Budget budget = new Hunt.Budget(3000, Hunt.Budget.UNLIMITED, Part.WHOLE);
        Hunt.Result result = new Hunt(planted, scope)
                .run(1, budget, new ThisMachine(), null, 1, new Hunt.Watcher() {});
        assertThat(result.failedRuns())
                .anyMatch(run -> run.symptom().kind() == FailureSignature.Kind.VIOLATION);
    }
}
