package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains a lost change in a store whose nodes record neither versions nor a log. It infers the
 * loss from their saves, messages and refusals.
 */
record UnnotedLosses(StoryBuilder story) {

    /** Whether the nodes note neither versions nor a log. */
    boolean nodesNoteNothing() {
        return Stream.of(Fact.Written.class, Fact.Apply.class, Fact.Append.class, Fact.Role.class)
                .noneMatch(story.facts::hasNoted);
    }

    /**
     * Tells of a crash of the change's node before it had saved anything; returns whether there was
     * one.
     */
    boolean tellUnsaved(Operation change, long untilNanos) {
        NodeId node = change.servedBy();
        boolean silent = true;
        boolean answered = false;
        for (TraceEvent event : story.trace().events()) {
            if (event.atNanos() < change.invokedNanos()) {
                continue;
            }
            if (event.atNanos() > untilNanos
                    || (event instanceof Saved saved && saved.node().equals(node))) {
                break;
            } else if (event instanceof Sent sent && sent.from().equals(node)) {
                boolean toNode = story.facts.isNode(sent.to());
                silent &= !toNode;
                answered |= !toNode;
            } else if (event instanceof ProcessChanged crash
                    && crash.node().equals(node)
                    && crash.change() == ProcessChanged.Change.CRASHED
                    && answered) {
                story.add(new ReplicationClaim.Unsaved(
                        crash.atNanos(), change, crash.node(), silent));
                return true;
            }
        }
        return false;
    }

    /**
     * Tells if the node of a change had forgotten an earlier change, whose number it may have used
     * again; returns whether it had.
     */
    boolean tellForgottenBefore(Operation change) {
        Optional<Operation> earlier = story.timeline().stops().stream()
                .map(Span::began)
                .filter(stop -> stop.node().equals(change.servedBy())
                        && stop.atNanos() < change.invokedNanos())
                .reduce((_, later) -> later)
                .flatMap(stop -> lastChange(change.command().key(), stop.node(), stop.atNanos()));
        return earlier.isPresent() && tellUnsaved(earlier.get(), change.invokedNanos());
    }

    /**
     * Tells of the first merge in which a node refused another node's data, and of the last changes
     * before it; returns whether there was one.
     */
    boolean tellMerge(String key, long sinceNanos, long untilNanos, Predicate<Reason> concerned) {
        if (changes(key, untilNanos).anyMatch(change -> change.command() instanceof Command.Add)) {
            return tellMergedAdditions(key, untilNanos);
        }

        Optional<Reason> first = story.facts
                .refusals(sinceNanos, untilNanos)
                .filter(reason -> story.facts.isNode(reason.party())
                        && !reason.party().equals(reason.node())
                        && concerned.test(reason))
                .findFirst();
        first.ifPresent(reason -> {
            story.add(new ReplicationClaim.Decided(reason.atNanos(), reason));
            StoryBuilder.last(changes(key, reason.atNanos()).toList(), 2)
                    .forEach(change -> story.add(EventClaim.Acknowledged.of(change)));
        });
        return first.isPresent();
    }

    /**
     * Tells of the first merge of two counters that each had an addition which the other lacked;
     * returns whether there was one.
     */
    boolean tellMergedAdditions(String key, long untilNanos) {
        ChangeSpread.Meeting meeting = new ChangeSpread(
                        changes(key, untilNanos).toList(), untilNanos, story.part)
                .firstMeeting()
                .orElse(null);
        if (meeting == null) {
            return false;
        }
        Optional<Reason> rule = story.facts
                .refusals(meeting.message().atNanos(), untilNanos)
                .filter(reason -> reason.cause() == meeting.message().number()
                        && reason.party().equals(meeting.message().from()))
                .findFirst();
        rule.ifPresent(reason -> {
            story.add(RetryStory.result(meeting.held()));
            story.add(RetryStory.result(meeting.brought()));
            boolean heldLast = meeting.held().id() > meeting.brought().id();
            tellUnreached(
                    heldLast ? meeting.brought() : meeting.held(),
                    heldLast ? meeting.held() : meeting.brought());
            story.add(new ReplicationClaim.Decided(reason.atNanos(), reason));
        });
        return rule.isPresent();
    }

    /**
     * Tells that no chain of messages had led from a change to the node of an answer; returns
     * whether that is so.
     */
    boolean tellUnreached(Operation change, Operation answer) {
        NodeId node = answer.servedBy();
        long atNanos = Exchange.of(answer, story.trace()).answeredNanos();
        if (node == null
                || !story.facts.isNode(node)
                || new ChangeSpread(List.of(change), atNanos, story.part).reached(node)) {
            return false;
        }
        story.add(new ReplicationClaim.Lacked(atNanos, Change.of(change), node));
        return true;
    }

    private Optional<Operation> lastChange(String key, NodeId node, long untilNanos) {
        return changes(key, untilNanos)
                .filter(change -> node.equals(change.servedBy()))
                .reduce((_, later) -> later);
    }

    private Stream<Operation> changes(String key, long untilNanos) {
        return story.acknowledgedChanges(key)
                .filter(change -> change.returnedNanos() <= untilNanos);
    }
}
