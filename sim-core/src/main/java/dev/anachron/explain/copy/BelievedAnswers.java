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

/** Tells which replies a client counted, if Byzantine nodes gave all of them. */
final class BelievedAnswers {

    private BelievedAnswers() {}

    /** Tells the replies, and returns true, if honest nodes answered otherwise or several liars agreed. */
    static boolean tell(Operation operation, StoryBuilder story) {
        Set<NodeId> liars = story.trace().aftermath().liars();
        NodeId server = operation.servedBy();
        if (server == null || !liars.contains(server)) {
            return false;
        }
        List<Delivered> answers = answers(operation, story.trace());
        List<Delivered> equal = answers.stream()
                .filter(got -> got.atNanos() <= operation.returnedNanos()
                        && value(got).equals(operation.value()))
                .toList();
        // Later ones of the same instant came after the client had decided.
        List<NodeId> counted = Tally.union(
                senders(equal.stream().takeWhile(got -> !got.from().equals(server))),
                List.of(server));
        List<Delivered> honest = answers.stream()
                .filter(got -> !liars.contains(got.from()) && !value(got).equals(operation.value()))
                .toList();
        if (equal.isEmpty()
                || !liars.containsAll(counted)
                || (counted.size() == 1 && honest.isEmpty())) {
            return false;
        }
        story.add(new ReplicationClaim.Believed(operation.returnedNanos(), operation, counted));
        List<Delivered> late = honest.stream()
                .filter(got -> got.atNanos() >= operation.returnedNanos())
                .toList();
        if (!late.isEmpty()) {
            Value truth = value(late.getFirst());
            story.add(new ReplicationClaim.Contradicted(
                    late.getFirst().atNanos(),
                    operation,
                    senders(late.stream().filter(got -> value(got).equals(truth))),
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
                .filter(got -> got.to().equals(operation.client())
                        && got.message() instanceof Response.Done done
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
