package dev.anachron.explain.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lock.Holds;
import dev.anachron.check.lock.Holds.Hold;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.NodeRules;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the stories about a lock with a lease: a client wrote after losing the lock, two clients
 * held it at once, or a storage refused a late write.
 */
public final class LockStory {
    private static final int WRITES_AT_MOST = 2;

    private LockStory() {}

    /**
     * The story of a write; empty if the writer still had the lock, since then something else was
     * wrong.
     */
    public static List<Claim> of(Operation write, StoryBuilder story) {
        Command.Write command = (Command.Write) write.command();
        Holds holds = new Holds();
        List<Noted> storedWrites = new ArrayList<>();
        Noted lateWrite = null;
        for (Insight event : story.trace().events().insights()) {
            if (lateWrite == null && event instanceof Noted noted) {
                holds.take(noted);
                if (FencedWrites.isTaken(noted)) {
                    storedWrites.add(noted);
                    lateWrite = FencedWrites.command(noted).equals(command) ? noted : null;
                }
            }
        }
        Hold writersHold = holds.of(command);
        return writersHold == null || lateWrite == null
                ? List.of()
                : tell(write, writersHold, storedWrites, holds, story);
    }

    private static List<Claim> tell(
            Operation write,
            Hold writersHold,
            List<Noted> storedWrites,
            Holds holds,
            StoryBuilder story) {
        History history = story.part.history();
        Noted lateWrite = storedWrites.getLast();
        Noted newer = storedWrites.stream()
                .filter(noted -> noted.node().equals(lateWrite.node())
                        && FencedWrites.command(noted).token() > writersHold.token())
                .max(Comparator.comparingLong(
                        noted -> FencedWrites.command(noted).token()))
                .orElse(null);
        LostUpdate update = LostUpdate.underLock(story.part).stream()
                .filter(lost -> lost.by().equals(write) || lost.lost().equals(write))
                .findFirst()
                .orElse(null);
        Noted ended = writersHold.ended();
        if (ended == null && newer == null && update == null) {
            return List.of();
        }
        Hold next = writersHold.successor();
        tellEnd(writersHold, story);
        for (Hold hold : next == null ? List.of(writersHold) : List.of(writersHold, next)) {
            story.state(hold.given());
            operationsSince(hold, history)
                    .filter(operation -> operation.ok()
                            && operation.isRead()
                            && operation.command().key().equals(write.command().key()))
                    .findFirst()
                    .ifPresent(read -> story.add(EventClaim.Seen.of(read)));
        }
        tellOtherWrites(write, writersHold, storedWrites, holds, story);
        tellSending(write, lateWrite.node(), ended, story);
        new NodeRules(story).tellRuleOf(lateWrite);
        story.add(new EventClaim.TakenLate(lateWrite.atNanos(), write, lateWrite, newer));
        story.goBackFrom(lateWrite);
        if (update != null) {
            storingStep(update.lost().equals(write) ? update.by() : update.lost(), story)
                    .ifPresent(story::add);
        }
        long endNanos = story.latestNanos(0);
        Optional<EventClaim.Taken> successorWrite = Stream.ofNullable(next)
                .flatMap(hold -> operationsSince(hold, history)
                        .filter(operation -> operation.command() instanceof Command.Write other
                                && other.token() == hold.token()))
                .findFirst()
                .flatMap(operation -> storingStep(operation, story))
                .filter(step -> step.atNanos() <= endNanos);
        successorWrite.ifPresent(story::add);
        return story.end(
                writersHold.given().atNanos(),
                endNanos,
                new Conclusion.SharedLock(
                        endNanos,
                        write,
                        next == null ? null : next.client(),
                        successorWrite.isPresent(),
                        update));
    }

    /** The step in which a storage took a write; empty if none did. */
    private static Optional<EventClaim.Taken> storingStep(Operation write, StoryBuilder story) {
        return story.trace()
                .of(Noted.class)
                .filter(noted -> FencedWrites.isTaken(noted)
                        && FencedWrites.command(noted).equals(write.command()))
                .findFirst()
                .map(noted -> new EventClaim.Taken(noted.atNanos(), noted, write.client()));
    }

    /** The operations of a holder since it was given the lock. */
    private static Stream<Operation> operationsSince(Hold hold, History history) {
        return history.operations().stream()
                .filter(operation -> operation.client().equals(hold.client())
                        && operation.invokedNanos() >= hold.given().atNanos());
    }

    private static void tellOtherWrites(
            Operation write,
            Hold writersHold,
            List<Noted> storedWrites,
            Holds holds,
            StoryBuilder story) {
        List<Claim> others = new ArrayList<>();
        for (Noted noted : storedWrites) {
            Hold other = holds.of(FencedWrites.command(noted));
            if (other != null
                    && !other.client().equals(writersHold.client())
                    && noted.atNanos() >= writersHold.given().atNanos()
                    && FencedWrites.command(noted).key().equals(write.command().key())) {
                others.add(new EventClaim.Taken(noted.atNanos(), noted, other.client()));
            }
        }
        others.stream().limit(WRITES_AT_MOST).forEach(story::add);
    }

    private static void tellSending(
            Operation write, NodeId storage, @Nullable Noted ended, StoryBuilder story) {
        long sentNanos = story.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() >= write.invokedNanos()
                        && sent.from().equals(write.client())
                        && sent.to().equals(storage))
                .mapToLong(Sent::atNanos)
                .findFirst()
                .orElse(write.invokedNanos());
        story.add(new EventClaim.SentUnderLock(
                sentNanos, write, ended != null && ended.atNanos() <= sentNanos ? ended : null));
    }

    /**
     * Tells how a hold ended. The service records every release as the holder's, so the request
     * shows whether another token released the lock.
     */
    private static void tellEnd(Hold hold, StoryBuilder story) {
        Noted ended = hold.ended();
        if (ended == null) {
            return;
        }
        Fact.Lease lease = (Fact.Lease) ended.fact();
        if (lease.change() == Fact.Lease.Change.EXPIRED) {
            NodeRules rules = new NodeRules(story);
            rules.tellRuleOf(hold.given());
            rules.tellClock(ended.node(), ended.atNanos());
        }
        Delivered input = story.facts
                .upTo(Delivered.class, ended.atNanos())
                .filter(message -> lease.change() == Fact.Lease.Change.RELEASED
                        && message.number() == ended.cause())
                .findFirst()
                .orElse(null);
        if (input != null
                && input.message() instanceof Request request
                && request.command() instanceof Command.Release release
                && release.token() != lease.token()) {
            story.add(new CoordinationClaim.WrongRelease(
                    ended.atNanos(), ended, request.client(), release.token()));
            story.goBackFrom(ended);
        } else {
            story.state(ended);
        }
    }

    /** The story of two holds at once; empty unless their service crashed between them. */
    public static List<Claim> ofTwoHolds(Noted given, Noted again, StoryBuilder story) {
        if (!given.node().equals(again.node())
                || story.timeline()
                        .crashes(again.node(), given.atNanos())
                        .noneMatch(crash -> crash.fromNanos() <= again.atNanos())) {
            return List.of();
        }
        story.state(given);
        story.state(again);
        story.add(new CoordinationClaim.Forgotten(again.atNanos(), given, again));
        return story.end(given.atNanos(), again.atNanos(), null);
    }

    /** The story of a write that failed; empty unless a node said why it refused it. */
    public static List<Claim> ofRefused(Operation write, StoryBuilder story) {
        Reason refusal = story.facts
                .refusals(write.invokedNanos(), write.returnedNanos())
                .filter(reason -> reason.party().equals(write.client()))
                .reduce((_, later) -> later)
                .orElse(null);
        if (refusal == null) {
            return List.of();
        }
        Holds holds = new Holds();
        story.facts.upTo(refusal.atNanos()).forEach(holds::take);
        Hold writersHold = holds.of((Command.Write) write.command());
        if (writersHold == null) {
            return List.of();
        }
        story.state(writersHold.given());
        tellEnd(writersHold, story);
        Stream.ofNullable(writersHold.successor()).map(Hold::given).forEach(story::state);
        tellSending(write, refusal.node(), writersHold.ended(), story);
        story.add(new NodeClaim.Refusal(refusal.atNanos(), refusal));
        return story.end(writersHold.given().atNanos(), refusal.atNanos(), null);
    }
}
