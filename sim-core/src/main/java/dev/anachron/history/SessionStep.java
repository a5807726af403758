package dev.anachron.history;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The beginning or the answer of an operation. {@link #byClient} lists these steps in the order in
 * which a client saw them, so that a checker of session guarantees can compare each operation with
 * the answers that its client already had.
 *
 * @param place the operation's index in the list that was given
 * @param answer whether the client gets the answer now; otherwise the operation begins
 */
public record SessionStep(int place, Operation operation, boolean answer) {
    private static final Comparator<SessionStep> BY_ANSWER = Comparator.comparingLong(
                    (SessionStep step) -> step.operation.returnedNanos())
            .thenComparingInt(SessionStep::place);

    /**
     * For each client, with all its connections, the steps in its own order. Only operations with
     * the outcome {@link Outcome#OK} have an answer.
     *
     * @param operations in the order of their beginnings
     */
    public static Map<NodeId, List<SessionStep>> byClient(List<Operation> operations) {
        Map<NodeId, Session> sessions = new LinkedHashMap<>();
        for (int place = 0; place < operations.size(); place++) {
            Operation operation = operations.get(place);
            sessions.computeIfAbsent(operation.client().owner(), _ -> new Session())
                    .begin(place, operation);
        }
        Map<NodeId, List<SessionStep>> steps = new LinkedHashMap<>();
        sessions.forEach((client, session) -> steps.put(client, session.finished()));
        return steps;
    }

    private static final class Session {
        private final List<SessionStep> steps = new ArrayList<>();
        private final Queue<SessionStep> due = new PriorityQueue<>(BY_ANSWER);

        /** By connection, the answer that is not among the steps yet. */
        private final Map<NodeId, SessionStep> awaited = new LinkedHashMap<>();

        void begin(int place, Operation operation) {
            while (!due.isEmpty() && due.peek().operation.precedesInSession(operation)) {
                answer(due.remove());
            }
            // A connection may call again at the very instant of its answer.
            SessionStep last = awaited.remove(operation.client());
            if (last != null) {
                steps.add(last);
            }
            steps.add(new SessionStep(place, operation, false));
            if (operation.ok()) {
                SessionStep answer = new SessionStep(place, operation, true);
                due.add(answer);
                awaited.put(operation.client(), answer);
            }
        }

        private void answer(SessionStep step) {
            NodeId connection = step.operation.client();
            SessionStep last = awaited.get(connection);
            if (last != null && last.place == step.place) {
                steps.add(awaited.remove(connection));
            }
        }

        List<SessionStep> finished() {
            while (!due.isEmpty()) {
                answer(due.remove());
            }
            return steps;
        }
    }
}
