package dev.anachron.check.order.dependency;

import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * The order of each client's operations over all its connections: one precedes another if it was
 * answered before the other began. Callers must not modify the arrays that they get.
 *
 * <p>If many operations overlap, an edge for each pair would take quadratic memory. So edges meet
 * in <i>junctions</i>, which are nodes of a graph but no operations:
 *
 * <pre>
 *   c     |--- a ---|   |--- d ---|           a ─┐     ┌─▶ d
 *   c~2     |--- b ---|   |--- e ---|         b ─┴─▶ j ┴─▶ e
 * </pre>
 */
public final class ClientOrder {
    private static final int NONE = Source.NONE;

    private final int[][] steps;
    private final boolean[] overlaps;
    private final boolean anyOpen;
    private final int[] client;

    /** By operation, the places of its beginning and its answer among its client's steps. */
    private final int[] beginStep;

    private final int[] answerStep;

    /** By client and step, the last operation that was answered before that step. */
    private final int[][] lastAnswer;

    /** A graph that receives the edges of this order. */
    public interface Graph {
        /** A new node. */
        int junction();

        void add(int before, int after);
    }

    /**
     * Builds the order from the steps of each client.
     *
     * @param steps by client, as {@link #steps} returns them
     * @param overlaps by client, whether it is open: it has several connections
     */
    public ClientOrder(int operations, int[][] steps, boolean[] overlaps) {
        this.steps = steps;
        this.overlaps = overlaps;
        this.client = new int[operations];
        this.beginStep = new int[operations];
        this.answerStep = new int[operations];
        this.lastAnswer = new int[steps.length][];
        Arrays.fill(answerStep, Integer.MAX_VALUE);
        boolean anyOverlap = false;
        for (int clientIndex = 0; clientIndex < steps.length; clientIndex++) {
            anyOverlap |= overlaps[clientIndex];
            index(clientIndex);
        }
        this.anyOpen = anyOverlap;
    }

    private void index(int clientIndex) {
        lastAnswer[clientIndex] = new int[steps[clientIndex].length];
        int last = NONE;
        for (int at = 0; at < steps[clientIndex].length; at++) {
            int step = steps[clientIndex][at];
            lastAnswer[clientIndex][at] = last;
            if (step >= 0) {
                client[step] = clientIndex;
                beginStep[step] = at;
            } else {
                last = ~step;
                answerStep[last] = at;
            }
        }
    }

    /** The order of operations, which are numbered by their places in the list. */
    public static ClientOrder of(List<Operation> operations) {
        List<List<SessionStep>> all =
                List.copyOf(SessionStep.byClient(operations).values());
        int[][] steps = new int[all.size()][];
        boolean[] overlaps = new boolean[all.size()];
        for (int clientIndex = 0; clientIndex < steps.length; clientIndex++) {
            List<SessionStep> ofClient = all.get(clientIndex);
            steps[clientIndex] = new int[ofClient.size()];
            for (int at = 0; at < ofClient.size(); at++) {
                SessionStep step = ofClient.get(at);
                steps[clientIndex][at] = step.answer() ? ~step.place() : step.place();
                overlaps[clientIndex] |= !step.operation()
                        .client()
                        .equals(ofClient.getFirst().operation().client());
            }
        }
        return new ClientOrder(operations.size(), steps, overlaps);
    }

    public int clients() {
        return steps.length;
    }

    public int client(int operation) {
        return client[operation];
    }

    /** Whether a client has several connections, so that its operations may overlap. */
    public boolean isOpen(int clientIndex) {
        return overlaps[clientIndex];
    }

    public boolean anyOpen() {
        return anyOpen;
    }

    /**
     * A client's steps in order: {@code i} where operation i begins, and the negative {@code ~i}
     * where it is answered.
     */
    public int[] steps(int clientIndex) {
        return steps[clientIndex];
    }

    /** A client's answered operations that match, in the order of their beginnings. */
    public int[] select(int clientIndex, IntPredicate matches) {
        return Arrays.stream(steps[clientIndex])
                .filter(step -> step >= 0 && isAnswered(step) && matches.test(step))
                .toArray();
    }

    /** A client's answered operations, in the order of their answers. */
    public int[] answers(int clientIndex) {
        return Arrays.stream(steps[clientIndex])
                .filter(step -> step < 0)
                .map(step -> ~step)
                .toArray();
    }

    /** Whether the operation is an answered one of this client. */
    public boolean isAnswerOf(int clientIndex, int operation) {
        return client[operation] == clientIndex && isAnswered(operation);
    }

    private boolean isAnswered(int operation) {
        return answerStep[operation] != Integer.MAX_VALUE;
    }

    public boolean precedes(int first, int second) {
        return client[first] == client[second] && answerStep[first] < beginStep[second];
    }

    /** The client's last answer before an operation began; {@link Source#NONE} for none. */
    public int lastBefore(int operation) {
        return lastAnswer[client[operation]][beginStep[operation]];
    }

    /** The client's answer before that of an answered operation; {@link Source#NONE} for none. */
    public int previousAnswer(int operation) {
        return lastAnswer[client[operation]][answerStep[operation]];
    }

    /**
     * Adds paths from each operation of an open client to those that it precedes, if both match.
     */
    public void linkOpen(Graph graph, IntPredicate both) {
        linkOpen(graph, _ -> 0, both, both);
    }

    /**
     * Calls {@link #link} for all open clients. The order of the others is that of their chains.
     */
    public void linkOpen(Graph graph, IntUnaryOperator group, IntPredicate from, IntPredicate to) {
        for (int clientIndex = 0; clientIndex < steps.length; clientIndex++) {
            if (overlaps[clientIndex]) {
                link(clientIndex, graph, group, from, to);
            }
        }
    }

    /**
     * Adds paths from a client's operations {@code from} to those {@code to} of the same group that
     * they precede. An operation gets at most two edges and one junction.
     */
    public void link(
            int clientIndex,
            Graph graph,
            IntUnaryOperator group,
            IntPredicate from,
            IntPredicate to) {
        Map<Integer, Latest> groups = new LinkedHashMap<>();
        for (int step : steps[clientIndex]) {
            int operation = step < 0 ? ~step : step;
            if ((step < 0 ? from : to).test(operation)) {
                Latest latest =
                        groups.computeIfAbsent(group.applyAsInt(operation), _ -> new Latest());
                if (step < 0) {
                    latest.answer(operation, to.test(operation), graph);
                } else {
                    latest.begin(operation, graph);
                }
            }
        }
    }

    /**
     * While {@link #link} passes a client's steps: the graph node that comes after all answers of
     * one group so far.
     */
    private final class Latest {
        private int node = NONE;
        private int lastAnswered = NONE;

        /** Whether the node is a junction from which no edge starts yet. */
        private boolean takesMore;

        void begin(int operation, Graph graph) {
            if (node != NONE) {
                graph.add(node, operation);
                takesMore = false;
            }
        }

        void answer(int operation, boolean linked, Graph graph) {
            if (node == NONE || (linked && precedes(lastAnswered, operation))) {
                node = operation;
                takesMore = false;
            } else {
                if (!takesMore) {
                    int junction = graph.junction();
                    graph.add(node, junction);
                    node = junction;
                    takesMore = true;
                }
                graph.add(operation, node);
            }
            lastAnswered = operation;
        }
    }
}
