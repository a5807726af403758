package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Tally;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Explains a wrong answer that a client accepted from Byzantine nodes alone: adds the replies that
 * it counted, and the honest ones that came late.
 */
final class BelievedAnswers {

    private BelievedAnswers() {}

    /**
     * Tells the replies, and returns true, if honest nodes answered otherwise or several liars
     * agreed.
     */
    static boolean tell(Operation operation, StoryBuilder story) {
        Set<NodeId> liars = story.trace().aftermath().liars();
        NodeId server = operation.servedBy();
        if (server == null || !liars.contains(server)) {
            return false;
        }
        List<Delivered> answers = answers(operation, story.trace());
        List<Delivered> matching = answers.stream()
                .filter(reply -> reply.atNanos() <= operation.returnedNanos()
                        && value(reply).equals(operation.value()))
                .toList();
        // The client decided on the server's reply, so later replies of that instant did not count.
        List<NodeId> counted = Tally.union(
                senders(matching.stream().takeWhile(reply -> !reply.from().equals(server))),
                List.of(server));
        List<Delivered> honest = answers.stream()
                .filter(reply ->
                        !liars.contains(reply.from()) && !value(reply).equals(operation.value()))
                .toList();
        if (matching.isEmpty()
                || !liars.containsAll(counted)
                || (counted.size() == 1 && honest.isEmpty())) {
            return false;
        }
        story.add(new ReplicationClaim.Believed(operation.returnedNanos(), operation, counted));
        List<Delivered> late = honest.stream()
                .filter(reply -> reply.atNanos() >= operation.returnedNanos())
                .toList();
        if (!late.isEmpty()) {
            Value truth = value(late.getFirst());
            story.add(new ReplicationClaim.Contradicted(
                    late.getFirst().atNanos(),
                    operation,
                    senders(late.stream().filter(reply -> value(reply).equals(truth))),
                    truth));
        }
        return true;
    }

    private static List<Delivered> answers(Operation operation, Trace trace) {
        long serial = trace.of(Sent.class)
                .filter(sent -> sent.atNanos() >= operation.invokedNanos()
                        && sent.from().equals(operation.client())
                        && sent.message() instanceof Request request
                        && request.command().equals(operation.command()))
                .mapToLong(sent -> ((Request) sent.message()).serial())
                .findFirst()
                .orElse(0);
        return trace.of(Delivered.class)
                .filter(reply -> reply.to().equals(operation.client())
                        && reply.message() instanceof Response.Done done
                        && done.serial() == serial)
                .toList();
    }

    private static Value value(Delivered answer) {
        return ((Response.Done) answer.message()).value();
    }

    private static List<NodeId> senders(Stream<Delivered> answers) {
        return answers.map(Delivered::from).distinct().sorted().toList();
    }
}
