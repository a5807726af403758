package dev.anachron.check;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Keeps the order of each client's operations, even if a client sends its next call at the same
 * instant as it gets an answer.
 *
 * <p>Operations of different clients that meet at an instant are concurrent. But a client that
 * calls again at that instant had its answer before. So an instant is divided into parts: first
 * come the calls of clients that got no answer at this instant, then the answers to clients that
 * call again, then these calls, and then all other answers.
 *
 * <p>Each operation gets its own moments, of which only the order has a meaning. If no client calls
 * at the instant of its last answer, they are equal to the times of the history.
 *
 * <p>Without this order a client could miss its own write. Adding a nanosecond between answer and
 * call would order the operations of other clients, too.
 */
public final class ProgramOrder {
    private static final int[] NONE = {};

    private final List<Operation> operations;
    /**
     * By operation, the part of the instant in which it was called; empty if no instant is divided.
     */
    private int[] calledIn = NONE;
    /**
     * By operation, one more than the part of the instant in which it was answered; 0 for the last
     * part.
     */
    private int[] answeredIn = NONE;

    private final long beginNanos;
    private int partsPerInstant = 1;

    private ProgramOrder(List<Operation> operations) {
        this.operations = operations;
        this.beginNanos = operations.isEmpty() ? 0 : operations.getFirst().invokedNanos();
    }

    /**
     * Computes the moments.
     *
     * @param operations the operations in the order of their calls
     */
    public static ProgramOrder of(List<Operation> operations) {
        ProgramOrder order = new ProgramOrder(operations);
        order.divideInstants();
        return order;
    }

    /** The moment at which an operation was called. */
    public long called(int place) {
        long nanos = operations.get(place).invokedNanos();
        return partsPerInstant == 1
                ? nanos
                : (nanos - beginNanos) * partsPerInstant + calledIn[place];
    }

    /**
     * The moment at which an operation was answered or given up; {@link SimTime#NEVER} if neither
     * happened.
     */
    public long answered(int place) {
        long nanos = operations.get(place).returnedNanos();
        if (partsPerInstant == 1 || nanos == SimTime.NEVER) {
            return nanos;
        }
        int part = (answeredIn[place] == 0 ? partsPerInstant : answeredIn[place]) - 1;
        return (nanos - beginNanos) * partsPerInstant + part;
    }

    /** An operation with its moments in place of its times. */
    public Operation moved(int place) {
        Operation operation = operations.get(place);
        return partsPerInstant == 1 ? operation : operation.at(called(place), answered(place));
    }

    /** The operations with their moments in place of their times. */
    public static List<Operation> moved(List<Operation> operations) {
        ProgramOrder order = of(operations);
        return order.partsPerInstant == 1
                ? operations
                : IntStream.range(0, operations.size()).mapToObj(order::moved).toList();
    }

    private void divideInstants() {
        Map<NodeId, Last> lastByClient = new LinkedHashMap<>();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            Last last = lastByClient.get(operation.client());
            if (last == null) {
                last = new Last();
                lastByClient.put(operation.client(), last);
            } else if (last.answeredNanos == operation.invokedNanos()) {
                orderWithinInstant(last.place, i);
            }
            if (operation.outcome() != Outcome.INFO) {
                last.place = i;
                last.answeredNanos = operation.returnedNanos();
            }
        }
    }

    private static final class Last {
        private int place;
        private long answeredNanos = SimTime.NEVER;
    }

    /**
     * Puts the answer to one operation into an earlier part of the instant than the client's next
     * call.
     */
    private void orderWithinInstant(int before, int next) {
        if (partsPerInstant == 1) {
            calledIn = new int[operations.size()];
            answeredIn = new int[operations.size()];
        }
        Operation last = operations.get(before);
        int part = last.invokedNanos() == last.returnedNanos() ? calledIn[before] + 1 : 1;
        answeredIn[before] = part + 1;
        calledIn[next] = part + 1;
        partsPerInstant = Math.max(partsPerInstant, part + 3);
    }
}
