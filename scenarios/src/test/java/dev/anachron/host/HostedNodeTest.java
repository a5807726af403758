package dev.anachron.host;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.InvariantChecker;
import dev.anachron.check.invariant.StateMachineSafety;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.section.Catalogues;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a library gets from its node. The library is a lambda that n1 runs at each start. */
@SuppressWarnings("FutureReturnValueIgnored")
class HostedNodeTest {
    private static final NodeId N2 = new NodeId("n2");

    private final List<String> seen = new ArrayList<>();

    record Promise(int number) {}

    private Run run(String faults, Consumer<HostedNode> library) {
        return runOnBoth(faults, node -> {
            if (!node.context().self().equals(N2)) {
                library.accept(node);
            }
        });
    }

    private Run runOnBoth(String faults, Consumer<HostedNode> library) {
        Protocol protocol = new Protocol() {
            @Override
            public String name() {
                return "hosted";
            }

            @Override
            public Node create(NodeContext context) {
                return new HostedNode(context) {
                    @Override
                    protected void boot() {
                        library.accept(this);
                    }

                    @Override
                    protected void receive(NodeId from, Object message) {
                        seen.add("n2 got " + message);
                    }

                    @Override
                    protected void serve(Request request) {}
                };
            }
        };
        EditableScenario draft = EditableScenario.of(
                "name: t\nduration: 1s\ncluster: { protocol: hosted, nodes: 2 }\nfaults: " + faults,
                Catalogues.with(protocol));
        return Simulation.run(draft.setup().orElseThrow(), 1);
    }

    private Runnable noting(HostedNode node, String what) {
        return () ->
                seen.add(what + " at " + node.context().clock().nowNanos() / SimTime.millis(1));
    }

    @Test
    void tasksRunInOrderAndInVirtualTime() {
        run("[]", node -> {
            node.executor().schedule(noting(node, "later"), 250, MILLISECONDS);
            node.executor()
                    .schedule(noting(node, "cancelled"), 10, MILLISECONDS)
                    .cancel(true);
            node.executor().schedule(noting(node, "never"), Long.MAX_VALUE, MILLISECONDS);
            node.executor().scheduleAtFixedRate(noting(node, "tick"), 100, 200, MILLISECONDS);
            node.executor().schedule(node.executor()::shutdown, 600, MILLISECONDS);
            node.executor().execute(noting(node, "first"));
            node.executor().submit(noting(node, "second"));
        });
        assertThat(seen)
                .containsExactly(
                        "first at 0",
                        "second at 0",
                        "tick at 100",
                        "later at 250",
                        "tick at 300",
                        "tick at 500");
    }

    @Test
    void anExceptionOfATaskIsTheNodesUnlessAResultIsAwaited() {
        Runnable failing = () -> {
            throw new IllegalStateException("torn");
        };
        assertThat(catchThrowable(() -> run(
                        "[]",
                        node -> node.executor().scheduleAtFixedRate(failing, 5, 5, MILLISECONDS))))
                .hasMessageContainingAll("at 0.005", "n1 failed", "torn");
        Run run = run("[]", node -> node.executor().submit(Executors.callable(failing)));
        assertThat(run.trace().log()).singleElement().asString().contains("in its future", "torn");
    }

    @Test
    void waitingForATaskFailsInsteadOfHanging() {
        run("[]", node -> {
            Future<?> task = node.executor().submit(() -> {});
            seen.add(String.valueOf(catchThrowable(task::get)));
        });
        assertThat(seen).singleElement().asString().contains("can only run on the same thread");
    }

    @ParameterizedTest(name = "{0}: the disk has {1}")
    @CsvSource({"send flush, []", "flush send, [Promise[number=1]]", "send, []"})
    void aCrashAfterAMessageLosesWhatWasNotFlushedBeforeIt(String steps, String kept) {
        run("[{ when: { sent: Promise }, restart: it }]", node -> {
            if (!seen.isEmpty()) {
                seen.add("the disk has " + node.journal().recovered());
                return;
            }
            seen.add("started");
            node.journal().write(new Promise(1));
            for (String step : steps.split(" ")) {
                if (step.equals("send")) {
                    node.send(N2, new Promise(1));
                } else {
                    node.journal().flush();
                }
            }
        });
        assertThat(seen)
                .containsExactlyInAnyOrder(
                        "started", "n2 got Promise[number=1]", "the disk has " + kept);
    }

    @ParameterizedTest(name = "with the faults {0}: {1}")
    @CsvSource(
            delimiter = '|',
            value = {"[] | 1", "[{ when: { sent: Promise }, crash: it }] | 0"})
    void aTruncationIsNotedOnlyIfItsFlushHappens(String faults, int truncations) {
        Run run = run(faults, node -> {
            node.journal().write("truncation");
            node.log().truncated(1);
            node.send(N2, new Promise(1));
            node.journal().flush();
        });
        assertThat(run.trace()
                        .of(TraceEvent.Noted.class)
                        .filter(one -> one.fact() instanceof Fact.Truncate))
                .hasSize(truncations);
    }

    @Test
    void aFlushAfterAMessageStillReachesTheDisk() {
        run("[{ at: 500ms, restart: n1 }]", node -> {
            seen.add("the disk has " + node.journal().recovered());
            node.journal().write(new Promise(1));
            node.send(N2, "hello");
            node.journal().flush();
        });
        assertThat(seen).contains("the disk has []", "the disk has [Promise[number=1]]");
    }

    private static Request request(String client, Command command) {
        return new Request(
                new NodeId(client),
                1,
                1,
                command,
                ConsistencyLevel.STRONG,
                Version.NONE,
                VersionVector.NONE,
                0,
                false,
                null);
    }

    @Test
    void aSnapshotKnowsRetries() {
        Request first = request("c1", new Command.Write("x", 1));
        Request second = request("c2", new Command.Write("x", 2));
        Request read = request("c3", new Command.Read("x"));
        List<Object> snapshots = new ArrayList<>();
        run("[{ at: 500ms, restart: n1 }]", node -> {
            if (snapshots.isEmpty()) {
                node.log().appended(1, 1, Registers.Change.of(first));
                node.log().appended(2, 1, Registers.Change.of(second));
                snapshots.add(node.registers().snapshot(2));
            } else {
                node.registers().install(snapshots.get(0));
                node.log().appended(3, 2, Registers.Change.of(first));
                node.registers().applyUpTo(3);
                seen.add(Value.brief(
                        Objects.requireNonNull(node.registers().answer(read)).value()));
            }
        });
        assertThat(seen).containsExactly("2");
    }

    private static Registers.Change write(long value) {
        return Registers.Change.of(request("c" + value, new Command.Write("x", value)));
    }

    /**
     * The log writes 1, changes members, and writes 3 and 4. Both nodes apply {@code index=value},
     * or only a value.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            right,                   1=1 3=3 4=4,     VALID,   4
            right without indexes,   1 3 4,           VALID,   4
            behind,                  1=1 3=3,         VALID,   3
            skipped,                 1=1 4=4,         INVALID, 4
            first skipped,           3=3 4=4,         INVALID, 4
            skipped without indexes, 1 4,             INVALID, 4
            repeated,                1=1 3=3 3=3 4=4, INVALID, 4
            reordered,               1=1 4=4 3=3,     INVALID, 3
            wrong,                   1=1 3=3 4=9,     INVALID, 9
            invented,                1=1 3=3 4=4 5=9, INVALID, 9
            """)
    void mistakesInApplyingReachCheckerAndClients(
            String mistake, String steps, Verdict.Status safety, String x) {
        Run run = runOnBoth("[]", node -> {
            Registers registers = node.registers();
            registers.requireEachChange();
            for (int i = 1; i <= 4; i++) {
                node.log().appended(i, 1, i == 2 ? new Phrase("members") : write(i));
            }
            registers.applyUpTo(1);
            for (String step : steps.split(" ")) {
                String[] parts = step.split("=");
                if (parts.length == 1) {
                    registers.applyNext(write(Long.parseLong(step)));
                } else {
                    registers.apply(Long.parseLong(parts[0]), write(Long.parseLong(parts[1])));
                }
            }
            registers.applyUpTo(4);
            Request read = request("reader", new Command.Read("x"));
            seen.add(Value.brief(Objects.requireNonNull(registers.answer(read)).value()));
        });
        Verdict verdict = new InvariantChecker(new StateMachineSafety())
                .check(new Dossier(run.history(), run.trace()));
        assertThat(verdict.status()).as(mistake).isEqualTo(safety);
        assertThat(seen).containsExactly(x, x);
    }
}
