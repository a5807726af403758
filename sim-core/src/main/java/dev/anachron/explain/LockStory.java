package dev.anachron.explain;

import dev.anachron.base.Command;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lock.Holds;
import dev.anachron.check.lock.Holds.Hold;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The story of a write by a client that had lost its lock. */
final class LockStory {
    private LockStory() {}

    /** Empty if the writer still had the lock, since then something else was wrong. */
    static List<Claim> of(Operation write, StoryBuilder story) {
        Command.Write command = (Command.Write) write.command();
        Holds holds = new Holds();
        List<Noted> taken = new ArrayList<>();
        Noted late = null;
        for (Insight event : story.trace().events().insights()) {
            if (late == null && event instanceof Noted noted) {
                holds.take(noted);
                if (FencedWrites.isTaken(noted)) {
                    taken.add(noted);
                    late = FencedWrites.command(noted).equals(command) ? noted : null;
                }
            }
        }
        Hold own = holds.of(command);
        return own == null || late == null ? List.of() : tell(write, own, taken, holds, story);
    }

    private static List<Claim> tell(
            Operation write, Hold own, List<Noted> taken, Holds holds, StoryBuilder story) {
        History history = story.part.history();
        Noted late = taken.get(taken.size() - 1);
        Noted newer = taken.stream()
                .filter(noted -> noted.node().equals(late.node())
                        && FencedWrites.command(noted).token() > own.token())
                .max(Comparator.comparingLong(
                        noted -> FencedWrites.command(noted).token()))
                .orElse(null);
        FencedWrites.LostUpdate update = FencedWrites.lost(history).stream()
                .filter(lost -> lost.by().equals(write) || lost.lost().equals(write))
                .findFirst()
                .orElse(null);
        Noted ended = own.ended();
        if (ended == null && newer == null && update == null) {
            return List.of();
        }
        Hold next = own.successor();
        Stream.ofNullable(ended).forEach(story::state);
        for (Hold hold : next == null ? List.of(own) : List.of(own, next)) {
            story.state(hold.given());
            since(hold, history)
                    .filter(one -> one.ok()
                            && one.isRead()
                            && one.command().key().equals(write.command().key()))
                    .findFirst()
                    .ifPresent(read ->
                            story.add(new Step.Seen(read.returnedNanos(), read, null, List.of())));
        }
        for (Noted noted : taken) {
            Hold other = holds.of(FencedWrites.command(noted));
            if (other != null
                    && !other.client().equals(own.client())
                    && noted.atNanos() >= own.given().atNanos()
                    && FencedWrites.command(noted).key().equals(write.command().key())) {
                story.add(new Step.Taken(noted.atNanos(), noted, other.client()));
            }
        }
        long sentNanos = story.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() >= write.invokedNanos()
                        && sent.from().equals(write.client())
                        && sent.to().equals(late.node()))
                .mapToLong(Sent::atNanos)
                .findFirst()
                .orElse(write.invokedNanos());
        story.add(new Step.SentUnderLock(
                sentNanos, write, ended != null && ended.atNanos() <= sentNanos ? ended : null));
        story.add(new Step.TakenLate(late.atNanos(), write, late, newer));
        story.goBackFrom(late);
        boolean both = next != null
                && since(next, history)
                        .anyMatch(one -> one.command() instanceof Command.Write other
                                && other.token() == next.token());
        return story.end(
                own.given().atNanos(),
                late.atNanos(),
                new Conclusion.SharedLock(
                        story.latestNanos(late.atNanos()),
                        write,
                        next == null ? null : next.client(),
                        both,
                        update));
    }

    /** The operations of a holder since it was given the lock. */
    private static Stream<Operation> since(Hold hold, History history) {
        return history.operations().stream()
                .filter(one -> one.client().equals(hold.client())
                        && one.invokedNanos() >= hold.given().atNanos());
    }
}
