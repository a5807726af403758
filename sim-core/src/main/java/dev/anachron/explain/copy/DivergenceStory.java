package dev.anachron.explain.copy;

import dev.anachron.base.Version;
import dev.anachron.check.WrongAnswers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the story of two reads that differ long after the last change: replicas applied two writes
 * in different orders, or one write never arrived.
 */
public final class DivergenceStory {

    private DivergenceStory() {}

    public static List<Claim> of(Operation firstRead, Operation secondRead, StoryBuilder story) {
        if (firstRead.servedBy() == null || secondRead.servedBy() == null) {
            return List.of();
        }
        long changedNanos = story.acknowledgedChanges(firstRead.command().key())
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElse(0);
        long endNanos = Math.max(firstRead.returnedNanos(), secondRead.returnedNanos());
        Conclusion diverged = new Conclusion.Diverged(
                endNanos,
                /* operation= */ secondRead,
                /* other= */ firstRead,
                Math.min(firstRead.invokedNanos(), secondRead.invokedNanos()) - changedNanos);
        Optional<ReplicationClaim.KeptLast> atFirst =
                keptLast(firstRead, secondRead.version(), story.trace());
        Optional<ReplicationClaim.KeptLast> atSecond =
                keptLast(secondRead, firstRead.version(), story.trace());
        if (atFirst.isPresent() && atSecond.isPresent()) {
            VersionConflicts.tell(atFirst.get().first(), atFirst.get().last(), story);
            Stream.of(
                            atFirst.get(),
                            atSecond.get(),
                            EventClaim.Seen.of(firstRead),
                            EventClaim.Seen.of(secondRead))
                    .forEach(story::add);
            return story.end(
                    Math.min(
                            atFirst.get().first().atNanos(),
                            atFirst.get().last().atNanos()),
                    endNanos,
                    diverged);
        }
        Operation staleRead =
                WrongAnswers.of(firstRead, List.of(firstRead), story.part).missed() != null
                        ? firstRead
                        : secondRead;
        UnnotedLosses unnoted = new UnnotedLosses(story);
        if (unnoted.nodesNoteNothing()
                && unnoted.tellMerge(
                        firstRead.command().key(),
                        changedNanos,
                        endNanos,
                        reason -> reason.node().equals(firstRead.servedBy())
                                || reason.node().equals(secondRead.servedBy()))) {
            Stream.of(EventClaim.Seen.of(firstRead), EventClaim.Seen.of(secondRead))
                    .forEach(story::add);
            return story.end(changedNanos, endNanos, diverged);
        }
        story.add(EventClaim.Seen.of(staleRead.equals(firstRead) ? secondRead : firstRead));
        return ReadStory.of(
                WrongAnswers.of(staleRead, List.of(staleRead), story.part),
                usual -> diverged,
                story);
    }

    /**
     * The claim that a read's node first held the {@code rival} version and then replaced it with
     * the version that the read returned.
     */
    private static Optional<ReplicationClaim.KeptLast> keptLast(
            Operation read, Version rival, Trace trace) {
        boolean hadRival = false;
        for (Noted noted : trace.events().noted(Fact.Stored.class)) {
            Fact.Stored stored = (Fact.Stored) noted.fact();
            if (noted.node().equals(read.servedBy())
                    && stored.holding() == Fact.Stored.Holding.TAKEN) {
                if (hadRival
                        && stored.version().equals(read.version())
                        && noted.cause() != TraceEvent.NO_INPUT) {
                    return Stamps.of(rival, noted.atNanos(), trace)
                            .flatMap(first -> Stamps.of(read.version(), noted.atNanos(), trace)
                                    .map(last -> new ReplicationClaim.KeptLast(
                                            noted.atNanos(), noted.node(), first, last)));
                }
                hadRival |= stored.version().equals(rival) && !rival.equals(read.version());
            }
        }
        return Optional.empty();
    }
}
