package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.cli.Ran;
import dev.anachron.protocol.Protocols;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Protocol;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A planted Raft leader handles acknowledgements during its flush, and so counts a copy that is not on its disk. */
@Tag("slow")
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
            return message.type().equals("AppendReply") && message.toString().contains("success=true");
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
        Document found = LongStream.rangeClosed(1, 3000)
                .mapToObj(ScenarioGenerator::numbered)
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
    void aHuntWithPowerCutsFindsALostWrite(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("planted.yaml"), """
                duration: 2s
                cluster: { protocol: early-commit, nodes: 3, disk: { write: { exponential: { mean: 10ms } } }, settings: { parallel-flush: true } }
                clients: [{ name: c, count: 3, workload: register }]
                """);
        Ran ran = Ran.of("hunt", file.toString(), "--out", folder.resolve("out").toString(), "--runs=1500", "--jobs=1",
                "--faults=power-cut,partition", "--promise=durability", "--keep=nodes,thresholds");
        System.out.println(ran);
        assertThat(ran.out()).contains("durability is violated");
    }
}
