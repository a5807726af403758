package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Catalogues;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;
import dev.anachron.sweep.Design.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hunt finds the mistakes that its own clients would hide. */
class WrittenClientsTest {
    private static final Scope LIVENESS = Scope.of(List.of("liveness"));

    private record Store(Function<NodeContext, Node> nodes) implements Protocol {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public Node create(NodeContext context) {
            return nodes.apply(context);
        }
    }

    /** Ignores each request until its client sends it again. */
    private static Node secondCopy() {
        Set<String> seen = new HashSet<>();
        Node register = register();
        return (from, message, out) -> {
            if (message instanceof Request request
                    && !seen.add(request.client() + " " + request.serial())) {
                register.onMessage(from, message, out);
            }
        };
    }

    private static Node register() {
        Map<String, Value> held = new HashMap<>();
        return (from, message, out) -> {
            if (message instanceof Request request) {
                Value before = held.getOrDefault(request.command().key(), Value.NIL);
                Value after = request.command().appliedTo(before);
                held.put(request.command().key(), after);
                Value answer = request.command().answer(before, after);
                out.reply(request, request.done(answer, Version.NONE, Version.NONE));
            }
        };
    }

    private record NoOp() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("no-op");
        }
    }

    /** Commits entries for ever, but never a command. */
    private static final class EndlessNoOps implements Node {
        private long index;

        @Override
        public void start(Outbox out) {
            out.setTimer(new NoOp(), 10 * SimTime.MILLI);
            out.setTimer(new Later(), 100 * SimTime.MILLI);
        }

        @Override
        public void onTimer(Timer timer, Outbox out) {
            if (timer instanceof NoOp) {
                Version entry = new Version(1, ++index);
                out.note(new Fact.Append(entry, timer));
                out.note(new Fact.Commit(index));
                out.note(new Fact.Apply(entry, timer, null, true));
                out.setTimer(timer, SimTime.MILLI / 5);
            }
        }

        @Override
        public void onMessage(NodeId from, Message message, Outbox out) {}
    }

    private record Later() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("later");
        }
    }

    private static EditableScenario scenario(Function<NodeContext, Node> nodes, String rest) {
        return EditableScenario.of(
                "name: t\ncluster: { protocol: store, nodes: 1 }\n" + rest,
                Catalogues.with(new Store(nodes)));
    }

    private static Hunt.Result hunt(EditableScenario scenario, Scope scope, long runs)
            throws InterruptedException {
        return new Hunt(scenario, scope)
                .run(
                        1,
                        new Hunt.Budget(runs, Hunt.Budget.UNLIMITED, Part.WHOLE),
                        new ThisMachine(),
                        null,
                        1,
                        new Hunt.Watcher() {});
    }

    private static List<FailureSignature.Kind> symptoms(Hunt.Result result) {
        return result.failedRuns().stream().map(run -> run.symptom().kind()).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duration: 5s\nclients: [{ name: c, workload: register }]",
                "duration: 100ms\nclients: [{ name: c, count: 4, workload: counter, rate: 20/s }]",
                "duration: 2s\nclients: [{ name: c, workload: register, timeout: 20s }]",
                "duration: 5s\nclients: [{ name: c, workload: register }]\nfaults: [{ at: 1s, crash: n1 }]"
            })
    void theFirstRunShowsAStoreThatAnswersNothing(String rest) throws InterruptedException {
        assertThat(symptoms(hunt(scenario(_ -> secondCopy(), rest), LIVENESS, 1)))
                .containsExactly(FailureSignature.Kind.STALL);
    }

    @Test
    void aClientThatRetriesAsWrittenIsServedByThatStore() throws InterruptedException {
        EditableScenario retrying = scenario(
                _ -> secondCopy(),
                "duration: 5s\nclients: [{ name: c, workload: register, retry: 50ms }]");

        assertThat(hunt(retrying, LIVENESS, 1).statistics().tested()).containsKey("liveness");
    }

    @Test
    void laterRunsKeepTheRetries() throws InterruptedException {
        Function<NodeContext, Node> brokenByRestart =
                context -> context.clock().wallNanos() == 0 ? register() : secondCopy();
        Scope crashes = new Scope(
                List.of(RandomFaultKind.CRASH),
                List.of(),
                List.of("liveness"),
                List.of(),
                Map.of(),
                false);

        Hunt.Result result = hunt(
                scenario(
                        brokenByRestart,
                        "duration: 1s\nclients: [{ name: c, workload: register }]"),
                crashes,
                50);

        assertThat(symptoms(result)).containsExactly(FailureSignature.Kind.STALL);
        assertThat(result.failedRuns().getFirst().yaml()).contains("crash").doesNotContain("retry");
    }

    @Test
    void theFirstRunHasTheWrittenScriptAndDuration() throws InterruptedException {
        Function<NodeContext, Node> forgetsLate = context -> {
            Node early = register();
            Node late = register();
            return (from, message, out) -> (context.clock().wallNanos() < SimTime.seconds(100)
                            ? early
                            : late)
                    .onMessage(from, message, out);
        };
        EditableScenario scenario = scenario(forgetsLate, """
                duration: 120s
                clients: [{ name: c }]
                script: [{ at: 1s, client: c, write: { x: 1 } }, { at: 110s, client: c, read: x }]
                """);

        Hunt.Result result = hunt(scenario, Scope.OPEN, 1);

        assertThat(symptoms(result)).containsExactly(FailureSignature.Kind.VIOLATION);
        assertThat(result.failedRuns().getFirst().yaml()).contains("110s").doesNotContain("faults");
    }

    @Test
    void endlessEntriesWithoutCommandsAreNoBacklog() throws InterruptedException {
        EditableScenario scenario = scenario(
                _ -> new EndlessNoOps(),
                "duration: 1s\nclients: [{ name: c, workload: register }]");

        assertThat(symptoms(hunt(scenario, LIVENESS, 1)))
                .containsExactly(FailureSignature.Kind.STALL);
    }

    @Test
    void aClientThatStillWaitsForItsTimeoutShowsNoStall() {
        EditableScenario scenario = EditableScenario.of("""
                name: t
                duration: 30s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register, retry: 300s, timeout: 300s }]
                faults: [{ at: 2s, for: 1s, partition: [[c], [n1, n2, n3]] }]
                """);

        assertThat(new Oracle(new HuntedScenario(scenario, Scope.OPEN))
                        .symptom(scenario.setup().orElseThrow(), 1))
                .isNull();
    }
}
