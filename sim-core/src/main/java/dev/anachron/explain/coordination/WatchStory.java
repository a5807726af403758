package dev.anachron.explain.coordination;

import dev.anachron.base.ZnodeRequest;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.explain.Claim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Builds the two stories about watches: a client used an outdated copy of a watched value, or one
 * change woke many clients at once.
 */
public final class WatchStory {
    private static final int STEPS_AT_MOST = 4;

    private WatchStory() {}

    /**
     * The story of an old copy; empty unless the read used a copy of a watched value, and missed an
     * acknowledged write.
     */
    public static List<Claim> ofCopy(Operation read, StoryBuilder story) {

        List<Operation> writes = story.acknowledgedChanges(read.command().key())
                .filter(write -> write.precedes(read))
                .toList();
        Optional<Operation> missed = writes.stream()
                .filter(write -> read.version().precedes(write.version()))
                .findFirst();
        List<Claim> contacts = missed.isEmpty()
                ? List.of()
                : StoryBuilder.last(contacts(read, story.trace()), STEPS_AT_MOST);
        if (contacts.isEmpty()) {
            return List.of();
        }
        Operation write = missed.orElseThrow();
        StoryBuilder.last(writes.subList(0, writes.indexOf(write) + 1), 2)
                .forEach(operation -> story.add(EventClaim.Acknowledged.of(operation)));
        contacts.forEach(story::add);
        story.add(new CoordinationClaim.OldCopy(
                read.returnedNanos(), read, write, why(read, contacts.getLast())));
        return story.end(write.invokedNanos(), read.returnedNanos(), null);
    }

    /**
     * The answers and notifications about the value that the client got before the read ended. Each
     * answer belongs to the client's last request.
     */
    private static List<Claim> contacts(Operation read, Trace trace) {
        List<Claim> contacts = new ArrayList<>();
        boolean watch = false;
        for (TraceEvent event : trace.events()) {
            if (event instanceof TraceEvent.Completed end && end.operation() == read.id()) {
                break;
            }
            if (event instanceof Sent sent
                    && sent.from().equals(read.client())
                    && sent.message() instanceof Request request
                    && request.command() instanceof ZnodeRequest asked) {
                watch = asked.watch();
            } else if (event instanceof Noted noted
                    && noted.node().equals(read.client())
                    && noted.fact() instanceof Fact.Informed informed
                    && informed.path().equals(read.command().key())) {
                contacts.add(contact(noted, informed, watch));
            }
        }
        return contacts;
    }

    private static Claim contact(Noted noted, Fact.Informed informed, boolean watch) {
        if (!informed.isNews()) {
            return new CoordinationClaim.Fetched(noted.atNanos(), noted, watch);
        }
        Wakings.Waking waking = new Wakings.Waking(
                noted.atNanos(), informed.path(), informed.children(), List.of(noted.node()));
        return new EventClaim.Woken(noted.atNanos(), waking);
    }

    private static CoordinationClaim.OldCopy.Why why(Operation read, Claim lastContact) {
        if (!(lastContact instanceof CoordinationClaim.Fetched fetched)) {
            return CoordinationClaim.OldCopy.Why.NOT_READ_YET;
        } else if (!read.value().equals(((Fact.Informed) fetched.answer().fact()).seen())) {
            return CoordinationClaim.OldCopy.Why.ANSWER_IGNORED;
        }
        return fetched.watch()
                ? CoordinationClaim.OldCopy.Why.NOT_TOLD
                : CoordinationClaim.OldCopy.Why.NO_WATCH;
    }

    /** Tells of the change that woke most clients. */
    public static List<Claim> ofHerd(StoryBuilder story) {
        List<Wakings.Waking> wakings = story.part.answer(Wakings.OF);
        if (wakings.isEmpty()) {
            return List.of();
        }
        Wakings.Waking largest = Collections.max(
                wakings, Comparator.comparingInt(waking -> waking.clients().size()));
        List<Claim> steps = SessionSteps.of(story.part);
        int largestIndex = steps.indexOf(new EventClaim.Woken(largest.atNanos(), largest));
        StoryBuilder.last(steps.subList(0, largestIndex + 1), STEPS_AT_MOST).forEach(story::add);
        story.add(new CoordinationClaim.Herd(
                largest.atNanos(),
                wakings.stream().mapToLong(waking -> waking.clients().size()).sum(),
                largest.clients().size()));
        return story.end(0, largest.atNanos(), null);
    }
}
