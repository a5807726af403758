package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Command.Dequeue.Takes;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.ModelJudgement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Compares the verdicts on small random histories of both kinds of queue with a search through all
 * orders.
 */
class QueueOracleTest {
    private static final int HISTORIES = Integer.getInteger("anachron.queues", 1_500);

    /** @param items the item of an enqueue, or those that came out */
    private record Call(
            int client,
            String function,
            String queue,
            long from,
            long to,
            Outcome outcome,
            List<Long> items) {}

    /** A part of a call: a drain has one for each item, and an empty one. */
    private record Part(int call, Operation operation) {}

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void verdictsAgreeWithBruteForce() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Call> calls = calls(new Random(31L * seed * seed + seed));
            Map<String, Status> bag = compared(parts(calls, Takes.ANY), "unordered");
            if (calls.stream().noneMatch(call -> call.function.equals("drain"))) {
                compared(parts(calls, Takes.FIRST), "fifo").forEach((model, status) -> {
                    if (status == Status.VALID) {
                        assertThat(bag.get(model)).as("%s of %s", model, calls).isEqualTo(status);
                    }
                });
            }
        }
        for (String kind : List.of("fifo ", "unordered ")) {
            for (String model : List.of("linearizable ", "sequential ")) {
                assertThat(counts.get(kind + model + Status.VALID)).isGreaterThan(HISTORIES / 10);
                assertThat(counts.get(kind + model + Status.INVALID)).isGreaterThan(HISTORIES / 20);
            }
        }
        assertThat(counts)
                .doesNotContainKeys(
                        "unordered linearizable UNKNOWN", "unordered sequential UNKNOWN");
    }

    @Test
    void anUnknownOutcomeDoesNotHideTheOrderOfItsNeighbours() {
        List<Call> calls = List.of(
                new Call(0, "enqueue", "x", 0, 3, Outcome.OK, List.of(1L)),
                new Call(0, "enqueue", "x", 3, 3, Outcome.INFO, List.of(2L)),
                new Call(0, "dequeue", "x", 3, 3, Outcome.OK, List.of()));
        assertThat(compared(parts(calls, Takes.ANY), "unordered"))
                .containsEntry("linearizable", Status.INVALID);
        assertThat(compared(parts(calls, Takes.FIRST), "fifo"))
                .containsEntry("linearizable", Status.INVALID);
    }

    private Map<String, Status> compared(List<Part> parts, String kind) {
        List<Operation> operations = parts.stream().map(Part::operation).toList();
        Map<String, Status> verdicts = new TreeMap<>();
        new ModelJudgement(new History(operations), null)
                .findings(AskedPromises.all())
                .forEach(finding -> verdicts.put(finding.subject().key(), finding.status()));
        BiPredicate<Part, Part> ofClient = (first, second) -> first.call == second.call
                ? isEmpty(second.operation) && !isEmpty(first.operation)
                : first.call < second.call
                        && first.operation.ok()
                        && first.operation.client().equals(second.operation.client());
        BiPredicate<Part, Part> inTime = ofClient.or((first, second) ->
                first.operation.latestEffectNanos() < second.operation.invokedNanos());
        Map<String, Boolean> expected = new TreeMap<>();
        expected.put("linearizable", new Orders(parts, inTime, any -> true).exist());
        expected.put("sequential", new Orders(parts, ofClient, any -> true).exist());
        if (kind.equals("unordered")) {
            expected.put(
                    "pram",
                    operations.stream()
                            .map(Operation::client)
                            .distinct()
                            .allMatch(client -> new Orders(
                                            parts, ofClient, one -> one.client().equals(client))
                                    .exist()));
        }
        verdicts.forEach((model, status) ->
                counts.merge(kind + " " + model + " " + status, 1, Integer::sum));
        expected.forEach((model, holds) -> assertThat(verdicts.get(model))
                .as(() -> kind + " " + model + ": "
                        + operations.stream()
                                .map(one -> one.text() + " " + one.command() + " "
                                        + one.invokedNanos() + ".." + one.returnedNanos() + "\n")
                                .toList())
                .isIn(holds ? Status.VALID : Status.INVALID, Status.UNKNOWN));
        return verdicts;
    }

    private static boolean isEmpty(Operation one) {
        return one.command() instanceof Command.Dequeue && one.value().equals(Value.NIL);
    }

    /** @param explained the operations whose answers the order must give */
    private record Orders(
            List<Part> parts,
            BiPredicate<Part, Part> precedes,
            Predicate<Operation> explained,
            Set<State> seen) {
        private record Held(String queue, Value item) {}

        private record State(long done, List<Held> held) {}

        Orders(List<Part> parts, BiPredicate<Part, Part> precedes, Predicate<Operation> explained) {
            this(parts, precedes, explained, new HashSet<>());
        }

        boolean exist() {
            return from(0, List.of());
        }

        private boolean from(long done, List<Held> held) {
            List<Part> open = parts.stream()
                    .filter(one -> (done >> one.operation.id() & 1) == 0
                            && one.operation.outcome() != Outcome.FAIL)
                    .toList();
            return open.stream().noneMatch(one -> one.operation.ok())
                    || (seen.add(new State(done, held))
                            && open.stream()
                                    .filter(next -> open.stream()
                                            .noneMatch(other -> precedes.test(other, next)))
                                    .map(Part::operation)
                                    .anyMatch(next -> after(next, held).stream()
                                            .anyMatch(after -> from(done | bit(next), after))));
        }

        /** A drain of unknown outcome may go on at any time. */
        private static long bit(Operation one) {
            boolean goesOn = !one.ok()
                    && one.command() instanceof Command.Dequeue take
                    && take.takes() == Takes.ALL;
            return goesOn ? 0 : 1L << one.id();
        }

        private List<List<Held>> after(Operation one, List<Held> held) {
            String queue = one.command().key();
            if (one.command() instanceof Command.Enqueue put) {
                List<Held> more = new ArrayList<>(held);
                more.add(new Held(queue, put.item()));
                return List.of(more);
            }
            Takes takes = ((Command.Dequeue) one.command()).takes();
            boolean free = !one.ok() || !explained.test(one);
            List<Held> candidates = held.stream()
                    .filter(item -> item.queue.equals(queue))
                    .limit(takes == Takes.FIRST ? 1 : held.size())
                    .toList();
            List<List<Held>> all = new ArrayList<>();
            if (free || (candidates.isEmpty() && isEmpty(one))) {
                all.add(held);
            }
            // A drain whose items are not known may take any of them.
            int most = free && takes == Takes.ALL && isEmpty(one) ? candidates.size() : 1;
            for (int chosen = 1; chosen < 1 << candidates.size(); chosen++) {
                int first = Integer.numberOfTrailingZeros(chosen);
                if (Integer.bitCount(chosen) <= most
                        && (free || candidates.get(first).item.equals(one.value()))) {
                    List<Held> rest = new ArrayList<>(held);
                    for (int i = 0; i < candidates.size(); i++) {
                        if ((chosen >> i & 1) == 1) {
                            rest.remove(candidates.get(i));
                        }
                    }
                    all.add(rest);
                }
            }
            return Collections.unmodifiableList(all);
        }
    }

    /**
     * The calls to a queue that sometimes errs. Only the steps of one client meet at an instant.
     */
    private static List<Call> calls(Random random) {
        int clients = 1 + random.nextInt(3);
        int values = random.nextBoolean() ? 2 : Integer.MAX_VALUE;
        boolean drains = random.nextInt(3) == 0;
        boolean inOrder = random.nextBoolean();
        List<String> names = random.nextInt(5) == 0 ? List.of("x", "y") : List.of("x");
        Map<String, List<Long>> queues = new TreeMap<>();
        long[] free = {0, 1, 2};
        List<Call> calls = new ArrayList<>();
        for (int i = 3 + random.nextInt(7), fresh = 0; i > 0; i--) {
            int client = random.nextInt(clients);
            long from = free[client] + 3L * random.nextInt(3);
            long to = from + 3L * random.nextInt(random.nextBoolean() ? 3 : 7);
            free[client] = to;
            String name = names.get(random.nextInt(names.size()));
            List<Long> queue = queues.computeIfAbsent(name, _ -> new ArrayList<>());
            Outcome outcome = random.nextInt(5) > 0
                    ? Outcome.OK
                    : random.nextInt(4) > 0 ? Outcome.INFO : Outcome.FAIL;
            boolean happens = outcome == Outcome.OK || random.nextBoolean();
            String function = random.nextInt(9) < 4
                    ? "enqueue"
                    : drains && random.nextInt(3) == 0 ? "drain" : "dequeue";
            List<Long> items = new ArrayList<>();
            if (function.equals("enqueue")) {
                items.add(1L + fresh++ % values);
                queue.addAll(happens ? items : List.of());
            } else if (happens && random.nextInt(6) > 0) {
                while (!queue.isEmpty() && (items.isEmpty() || function.equals("drain"))) {
                    items.add(queue.remove(inOrder ? 0 : random.nextInt(queue.size())));
                }
            } else if (random.nextInt(3) == 0) {
                items.add(1L + random.nextInt(3));
            }
            calls.add(new Call(client, function, name, from, to, outcome, items));
        }
        calls.sort(Comparator.comparingLong(Call::from));
        return calls;
    }

    private static List<Part> parts(List<Call> calls, Takes takes) {
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            boolean puts = call.function.equals("enqueue");
            boolean drains = call.function.equals("drain");
            Command command = puts
                    ? new Command.Enqueue(call.queue, Value.of(call.items.get(0)))
                    : new Command.Dequeue(call.queue, drains ? Takes.ALL : takes);
            List<Value> answers = new ArrayList<>();
            if (!puts && call.outcome == Outcome.OK) {
                call.items.forEach(item -> answers.add(Value.of(item)));
            }
            if (answers.isEmpty() || drains) {
                answers.add(Value.NIL);
            }
            for (Value answer : answers) {
                parts.add(new Part(
                        i,
                        new Operation(
                                parts.size(),
                                new NodeId("p" + call.client),
                                call.client,
                                command,
                                call.from,
                                call.to,
                                call.outcome,
                                answer,
                                Version.NONE,
                                Version.NONE,
                                null)));
            }
        }
        return parts;
    }
}
