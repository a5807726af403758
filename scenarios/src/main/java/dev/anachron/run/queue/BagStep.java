package dev.anachron.run.queue;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.ProgramOrder;
import dev.anachron.check.SerialOrder;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One operation on an unordered queue (a bag), prepared for the search for an order.
 *
 * @param item {@link Value#NIL} if the operation names no item
 * @param called the moment of the operation's call, by {@link ProgramOrder}
 * @param answered the moment of its answer; {@link SimTime#NEVER} for an unknown outcome
 * @param after the numbers of the operations that its client's order puts right before it
 */
record BagStep(
        Operation operation,
        Kind kind,
        Item item,
        long called,
        long answered,
        List<Integer> after) {
    enum Kind {
        PUT,
        MAYBE_PUT,
        TAKE,
        EMPTY,
        MAYBE_TAKE,
        /** A dequeue of another session, whose answer a view need not explain. */
        FOREIGN_TAKE;

        boolean puts() {
            return this == PUT || this == MAYBE_PUT;
        }
    }

    /** Equal items of one queue cannot be told apart. */
    record Item(String queue, Value value) {
        /** The item without a value, which stands for any item of this queue. */
        Item none() {
            return new Item(queue, Value.NIL);
        }
    }

    /**
     * The steps of the operations that did not fail, in the order of their calls. A drain takes its
     * items one by one, in any order, and then finds nothing.
     */
    static List<BagStep> of(List<Operation> operations) {
        List<List<Operation>> calls = calls(operations);
        ProgramOrder order =
                ProgramOrder.of(calls.stream().map(call -> call.getFirst()).toList());
        Map<NodeId, List<Integer>> lastByClient = new HashMap<>();
        List<Integer> initial = List.of();
        List<BagStep> steps = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Operation first = calls.get(i).getFirst();
            if (first.outcome() == Outcome.FAIL) {
                continue;
            }
            List<Integer> before = lastByClient.getOrDefault(first.client(), initial);
            List<Integer> parts = new ArrayList<>();
            for (Operation part : calls.get(i)) {
                Kind kind = kind(part);
                Value value =
                        part.command() instanceof Command.Enqueue put ? put.item() : part.value();
                steps.add(new BagStep(
                        part,
                        kind,
                        new Item(part.command().key(), value),
                        order.called(i),
                        part.ok() ? order.answered(i) : SimTime.NEVER,
                        kind == Kind.EMPTY && !parts.isEmpty() ? List.copyOf(parts) : before));
                parts.add(part.id());
            }
            List<Integer> last = List.of(parts.getLast());
            if (!SerialOrder.isOfClient(first)) {
                initial = last;
            } else if (first.ok()) {
                lastByClient.put(first.client(), last);
            }
        }
        return steps;
    }

    /** The operations of each call. Only a drain has several. */
    private static List<List<Operation>> calls(List<Operation> operations) {
        List<List<Operation>> calls = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= operations.size(); to++) {
            Operation last = operations.get(to - 1);
            boolean goesOn = to < operations.size()
                    && drains(last)
                    && kind(last) == Kind.TAKE
                    && operations.get(to).client().equals(last.client())
                    && operations.get(to).invokedNanos() == last.invokedNanos();
            if (!goesOn) {
                calls.add(operations.subList(from, to));
                from = to;
            }
        }
        return calls;
    }

    private static Kind kind(Operation operation) {
        if (operation.command() instanceof Command.Enqueue) {
            return operation.ok() ? Kind.PUT : Kind.MAYBE_PUT;
        }
        return !operation.ok()
                ? Kind.MAYBE_TAKE
                : operation.value().equals(Value.NIL) ? Kind.EMPTY : Kind.TAKE;
    }

    private static boolean drains(Operation operation) {
        return operation.command() instanceof Command.Dequeue dequeue
                && dequeue.takes() == Command.Dequeue.Takes.ALL;
    }

    /** Whether this step is the end of a drain, or a drain of unknown outcome. */
    boolean takesAll() {
        return drains(operation) && kind(operation) != Kind.TAKE;
    }

    int id() {
        return operation.id();
    }

    BagStep as(Kind other, Item otherItem, List<Integer> otherAfter) {
        return new BagStep(operation, other, otherItem, called, answered, otherAfter);
    }
}
