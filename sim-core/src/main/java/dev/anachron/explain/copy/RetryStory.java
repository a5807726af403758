package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.Executions.Attempts;
import dev.anachron.explain.copy.Executions.Execution;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a story how one request took effect twice: its answer did not arrive and the client
 * retried, or the network duplicated the request.
 */
final class RetryStory {

    private RetryStory() {}

    /**
     * Adds the steps and returns the conclusion if a repetition explains the wrong answer.
     * {@code unexplained} means that no missed change does.
     */
    static Optional<Conclusion> tell(
            Operation answer,
            List<Operation> blamed,
            @Nullable Change change,
            boolean unexplained,
            StoryBuilder story) {
        if (!unexplained && (change == null || answer.version().compareTo(change.version()) <= 0)) {
            return Optional.empty();
        }
        History history = story.part.history();
        long untilNanos = blamed.stream()
                .mapToLong(Operation::latestEffectNanos)
                .reduce(answer.returnedNanos(), Math::max);
        Executions executions = new Executions(
                answer.command().key(),
                Objects.requireNonNull(answer.servedBy()),
                untilNanos,
                story.trace());
        return executions.repeated().stream()
                .filter(attempts -> history.find(attempts.operation)
                        .filter(request -> VersionConflicts.overwrites(request.command())
                                ? isRepetitionRead(attempts, answer, blamed, unexplained)
                                : unexplained)
                        .isPresent())
                .min(Comparator.comparing(attempts ->
                        blamed.stream().noneMatch(other -> other.id() == attempts.operation)))
                .map(attempts -> tellExecutions(attempts, answer, blamed, story));
    }

    /**
     * Whether a read returned the version of a repetition. Only then does a second write of the
     * same value matter.
     */
    private static boolean isRepetitionRead(
            Attempts request, Operation answer, List<Operation> blamed, boolean anyRead) {
        return (anyRead ? blamed.stream() : Stream.of(answer))
                .anyMatch(read -> read.isRead()
                        && request.executions.stream()
                                .skip(1)
                                .anyMatch(again -> again.version().equals(read.version())));
    }

    private static Conclusion tellExecutions(
            Attempts attempts, Operation answer, List<Operation> blamed, StoryBuilder story) {
        Operation operation = story.part.history().find(attempts.operation).orElseThrow();
        Execution first = attempts.executions.get(0);
        Execution second = attempts.executions.get(1);
        story.add(new ReplicationClaim.Executed(
                first.event().atNanos(), operation, first.node(), first.version(), false));
        tellRepetition(attempts, operation, second.event().atNanos(), story);
        story.add(new ReplicationClaim.Executed(
                second.event().atNanos(), operation, second.node(), second.version(), true));
        story.goBackFrom(second.event());
        List<Operation> others = blamed.stream()
                .filter(request -> request.ok()
                        && !request.equals(operation)
                        && !request.equals(answer)
                        && !answer.precedes(request))
                .toList();
        StoryBuilder.last(others, 2).forEach(request -> story.add(result(request)));
        story.add(result(answer));
        long lastNanos = attempts.executions.getLast().event().atNanos();
        return new Conclusion.DoneAgain(
                story.latestNanos(lastNanos), operation, attempts.executions.size());
    }

    /** The step with which a client got its result. */
    static Claim result(Operation operation) {
        NodeId server = operation.servedBy();
        if (operation.isRead()) {
            return EventClaim.Seen.of(operation);
        }
        return operation.command().answers() && server != null
                ? new EventClaim.Completed(operation.returnedNanos(), operation, server, 0)
                : EventClaim.Acknowledged.of(operation);
    }

    private static void tellRepetition(
            Attempts attempts, Operation operation, long againNanos, StoryBuilder story) {
        List<Delivered> arrivals = attempts.arrivals.stream()
                .filter(arrival -> arrival.atNanos() <= againNanos)
                .toList();
        Delivered last = arrivals.isEmpty() ? null : arrivals.getLast();
        if (last != null
                && last.disturbance() != null
                && last.disturbance().effect() == Disturbance.Effect.DUPLICATED) {
            attempts.requests.stream()
                    .filter(sent -> sent.id() == last.id())
                    .forEach(sent -> story.add(
                            new EventClaim.Disturbed(last.atNanos(), last, sent.atNanos(), null)));
            return;
        }
        attempts.requests.stream()
                .filter(sent -> sent.atNanos() > attempts.requests.getFirst().atNanos()
                        && arrivals.stream().anyMatch(arrival -> arrival.id() == sent.id()))
                .reduce((_, later) -> later)
                .ifPresent(retry -> {
                    tellMissingAnswer(attempts, retry.atNanos(), story);
                    story.add(new ReplicationClaim.Retried(retry.atNanos(), operation, retry.to()));
                });
    }

    /**
     * Tells where the answer ended; or the request itself, if no node had answered before the
     * retry.
     */
    private static void tellMissingAnswer(Attempts attempts, long retryNanos, StoryBuilder story) {
        MessageEnds ends = new MessageEnds(story, retryNanos);
        boolean answered = attempts.answers.stream().anyMatch(sent -> sent.atNanos() < retryNanos);
        (answered ? attempts.answers : attempts.requests)
                .stream().filter(sent -> sent.atNanos() < retryNanos).forEach(ends::follow);
        for (TraceEvent event : story.trace().events()) {
            if (ends.isOver(event)) {
                break;
            }
            ends.take(event);
        }
        ends.ends().stream().limit(1).forEach(story::add);
    }
}
