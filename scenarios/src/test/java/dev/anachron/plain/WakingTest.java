package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A woken node keeps only the order of each sender. */
class WakingTest {
    private static final NodeId N1 = new NodeId("n1");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local      | pause: n1                                   | 20 | 80
            local      | pause: { on: n1, timers-first: true }       | 20 | 80
            local      | pause: { on: n1, within: handler }          | 20 | 80
            local      | gc: { on: n1, every: 1ms, pause: 2s }       | 20 | 80
            lease      | pause: n1                                   |  0 |  0
            lease      | pause: { on: n1, timers-first: true }       |  0 |  0
            read-index | pause: n1                                   |  0 |  0
            read-index | pause: { on: n1, timers-first: true }       |  0 |  0
            """)
    void aWokenLeaderReturnsAnOldValueInSomeSeedsUnlessItChecks(
            String reads, String fault, long least, long most) throws Exception {
        Case woken = Case.all("""
                duration: 4s
                cluster: { protocol: raft, nodes: 3, settings: { reads: %s, preferred-starts: true } }
                network: { latency: 1ms..5ms }
                clients: [{ name: ann }, { name: ben, retry: 1s, timeout: 2s }]
                faults: [{ at: 500ms, for: 1500ms, %s }]
                script:
                  - { at: 300ms, client: ann, write: { x: 1 } }
                  - { at: 1200ms, client: ann, asks: n2, write: { x: 2 } }
                  - { at: 1900ms, client: ben, asks: n1, read: x }
                """.formatted(reads, fault)).get(0);

        List<Value> answers = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> Case.operations(woken.run(seed), "ben", 0, 4).get(0))
                .map(Operation::value)
                .toList();

        assertThat(answers).isSubsetOf(Value.of(1), Value.of(2));
        assertThat(answers.stream().filter(Value.of(1)::equals).count()).isBetween(least, most);
    }

    /** Handlers are slow, so n1 still works off one pause when the next fault strikes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | faults: [{ at: 1s, for: 500ms, pause: n1 }]
            true  | faults: [{ at: 1s, for: 500ms, pause: { on: n1, timers-first: true } }]
            false | faults: [{ at: 1s, for: 500ms, pause: n1 }, { at: 1505ms, for: 200ms, pause: n1 }]
            false | faults: [{ at: 1s, for: 500ms, pause: n1 }, { at: 1505ms, for: 10ms, crash: n1 }, { at: 2s, for: 300ms, pause: n1 }]
            false | faults: [{ at: 1s, gc: { on: n1, every: 1ms..30ms, pause: 50ms..200ms } }]
            true  | faults: [{ at: 1s, gc: { on: all, every: 300ms, pause: 200ms, timers-first: true } }]
            false | nemesis: { from: 100ms, havoc: 2500ms, every: 50ms..100ms, kinds: { pause: { lasts: 200ms..300ms } } }
            """)
    void sendersAreInterleavedAndTimersKeepTheirEnd(boolean timersFirst, String faults)
            throws Exception {
        Run run = Case.all("""
                duration: 3s
                cluster: { protocol: gossip, nodes: 3, handler-time: 1ms }
                network: { latency: 1ms..5ms }
                clients:
                  - { name: open, sees: [n1], workload: counter, rate: 100/s, arrivals: open }
                  - { name: hasty, sees: [n1], workload: counter, rate: 20/s, arrivals: closed, timeout: 50ms }
                """ + faults).get(0).run(1);
        List<Delivered> handled = run.trace()
                .of(Delivered.class)
                .filter(one -> one.to().equals(N1))
                .toList();

        assertThat(arrivals(handled, Delivered::from))
                .allSatisfy(of -> assertThat(of).isSorted());
        assertThat(arrivals(handled, one -> one.from().owner()))
                .as("the connections of an open client are senders of their own")
                .anyMatch(of -> !of.equals(of.stream().sorted().toList()));
        assertThat(handled).extracting(Delivered::id).doesNotHaveDuplicates();
        assertThat(waitedWith(run))
                .anyMatch(inputs -> inputs.contains(true) && inputs.contains(false))
                .allSatisfy(timers -> assertThat(timers)
                        .isSortedAccordingTo((one, other) -> timersFirst
                                ? Boolean.compare(other, one)
                                : Boolean.compare(one, other)));
    }

    private static Collection<List<Long>> arrivals(
            List<Delivered> handled, Function<Delivered, NodeId> sender) {
        Map<NodeId, List<Long>> bySender = handled.stream()
                .collect(Collectors.groupingBy(
                        sender,
                        LinkedHashMap::new,
                        Collectors.mapping(Delivered::arrivedNanos, Collectors.toList())));
        return bySender.values();
    }

    /**
     * For each waking of n1, whether each input that had waited for it is a timer, in the order of
     * handling.
     */
    private static List<List<Boolean>> waitedWith(Run run) {
        List<List<Boolean>> wakings = new ArrayList<>();
        long wokeNanos = 0;
        for (TraceEvent event : run.trace().events()) {
            if (!event.place().equals(N1.name())) {
                continue;
            }
            if (event instanceof ProcessChanged changed
                    && changed.change() == ProcessChanged.Change.RESUMED) {
                wakings.add(new ArrayList<>());
                wokeNanos = changed.atNanos();
            } else if ((event instanceof Delivered message && message.arrivedNanos() < wokeNanos)
                    || (event instanceof TimerFired timer && timer.dueNanos() < wokeNanos)) {
                wakings.get(wakings.size() - 1).add(event instanceof TimerFired);
            }
        }
        return wakings;
    }
}
