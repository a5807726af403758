package dev.anachron.picture.view.summary;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.MessageLog;
import dev.anachron.report.text.Texts;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.TraceEvent.Delivered;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the messages that the claims of a story name, and says what happened to each. */
record NamedMessages(KeyEvents keyEvents) {
    /**
     * A message of the story.
     *
     * @param name such as {@code copy of 92}
     * @param fate such as {@code takes 400 ms}; empty if nothing happened to it
     */
    record Named(Arrow message, String name, String fate) {
        String label() {
            return Texts.joined(" ", name, fate);
        }
    }

    Stream<Named> namedBy(Claim claim) {

        return switch (claim) {
            case Path.Messages some ->
                some.to().stream()
                        .flatMap(receiver -> firstTo(some, receiver).stream())
                        .map(arrow -> new Named(arrow, name(arrow), fate(arrow, some.end())));
            case Path.Refused refused ->
                keyEvents.messages().firstRefused(refused).stream()
                        .map(arrow -> new Named(arrow, name(arrow), "is refused"));
            case EventClaim.Disturbed late ->
                delivery(late.message())
                        .map(arrow -> new Named(
                                arrow, name(arrow), fate(arrow, late.message().disturbance())));
            case EventClaim.Outdated outdated ->
                delivery(outdated.message())
                        .map(arrow -> new Named(
                                arrow, "outdated " + arrow.message().type(), delayPhrase(arrow)));
            case ConsensusClaim.Miscounted miscounted ->
                delivery(miscounted.reply())
                        .map(arrow -> new Named(arrow, name(arrow), "is wrongly counted"));
            case EventClaim.Stated stated
            when stated.noted().fact() instanceof Fact.Voted vote ->
                log().causedBy(stated.noted().cause()).stream()
                        .filter(arrow -> arrow.sent().to().equals(vote.candidate()))
                        .map(arrow -> new Named(arrow, "its vote", ""));
            case GeneralsClaim.Passed passed ->
                log().sentBetween(passed.atNanos(), Long.MAX_VALUE)
                        .filter(arrow -> passed.orders().contains(arrow.sent()))
                        .map(arrow -> new Named(
                                arrow, ((OralMessage) arrow.message()).plan().text(), ""));
            default -> Stream.empty();
        };
    }

    private MessageLog log() {
        return keyEvents.messages().log;
    }

    private Stream<Arrow> delivery(Delivered delivered) {
        return keyEvents.messages().delivery(delivered.number()).stream();
    }

    /**
     * The first of a claim's messages that went to this receiver. A picture shows only that one.
     */
    private Optional<Arrow> firstTo(Path.Messages some, NodeId receiver) {
        boolean lost = List.of(Path.End.LOST, Path.End.RECEIVER_DOWN, Path.End.QUEUE_FULL)
                .contains(some.end());
        return log().sentBetween(some.atNanos(), some.untilNanos())
                .filter(arrow -> arrow.sent().to().equals(receiver)
                        && some.by().contains(arrow.sent().from()))
                .filter(arrow -> arrow.lost() == lost
                        && some.types().contains(arrow.message().type()))
                .findFirst();
    }

    /**
     * Whether the message is a copy of a change that another message had brought to its receiver.
     */
    boolean isRepeatedCopy(Arrow message) {
        return keyEvents
                .claims(ReplicationClaim.Made.class)
                .filter(made -> isCopy(message, made))
                .anyMatch(made -> keyEvents
                                .messages()
                                .appendedNanos(
                                        message.sent().to(), made.change().version(), 0)
                        < message.handledNanos());
    }

    private String name(Arrow message) {
        if (message.message() instanceof Request) {
            return "request";
        } else if (message.message() instanceof Response) {
            return "answer";
        }
        return keyEvents
                .claims(ReplicationClaim.Made.class)
                .filter(made -> isCopy(message, made))
                .findFirst()
                .map(made -> "copy of " + Captions.name(made.change()))
                .orElse(Captions.brief(message.message().type()));
    }

    /**
     * Whether the message carries the change. Heartbeats mention its version, too, so a copy also
     * has its value, or is the leader's first mention to that node.
     */
    private boolean isCopy(Arrow message, ReplicationClaim.Made made) {
        Predicate<Arrow> mentionsVersion = arrow ->
                DescriptionSearch.saysVersion(arrow.message(), made.change().version());
        if (!mentionsVersion.test(message)) {
            return false;
        }
        return made.noted().fact() instanceof Fact.Written written
                ? DescriptionSearch.holdsItem(message.message(), written.value())
                : message.sent().from().equals(made.noted().node())
                        && log().sentBetween(0, message.sentNanos() - 1)
                                .filter(arrow -> arrow.to().equals(message.to()))
                                .noneMatch(mentionsVersion);
    }

    private static String fate(Arrow message, Path.End end) {
        return switch (end) {
            case HELD -> "is held" + waitPhrase(message);
            case RECEIVER_PAUSED, QUEUED, BEHIND_DISK -> "waits" + waitPhrase(message);
            case IGNORED -> "is ignored";
            default -> message.lost() ? "is lost" : delayPhrase(message);
        };
    }

    private static String fate(Arrow message, @Nullable Disturbance disturbance) {
        if (disturbance == null) {
            return fate(message, Path.End.RECEIVER_PAUSED);
        }
        return switch (disturbance.effect()) {
            case HELD -> fate(message, Path.End.HELD);
            case DUPLICATED -> "is duplicated";
            case ALTERED -> "is altered";
            default -> delayPhrase(message);
        };
    }

    private static String delayPhrase(Arrow message) {
        return message.came() ? "takes " + SimTime.length(nanos(message)) : "is still under way";
    }

    private static String waitPhrase(Arrow message) {
        return message.came() ? " for " + SimTime.length(nanos(message)) : "";
    }

    /** The time from the sending of a delivered message until it was handled. */
    static long nanos(Arrow message) {
        return message.handledNanos() - message.sentNanos();
    }
}
