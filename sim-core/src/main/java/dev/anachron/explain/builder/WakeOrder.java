package dev.anachron.explain.builder;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains a race after a pause. A resumed node handles its waiting messages in a new order; this
 * finds the message that {@code message} overtook, or was overtaken by, so that the story can
 * mention it.
 *
 * @param waited the messages that waited when the node woke, in the order of handling; empty if
 *     this one was not among them
 */
record WakeOrder(StoryBuilder story, Delivered message, List<Delivered> waited) {
    static WakeOrder of(Delivered message, StoryBuilder story) {
        List<Delivered> waited = story.facts
                .upTo(ProcessChanged.class, message.atNanos())
                .filter(change -> change.change() == ProcessChanged.Change.RESUMED
                        && change.node().equals(message.to())
                        && change.atNanos() > message.arrivedNanos())
                .reduce((_, later) -> later)
                .map(woke -> story.trace()
                        .of(Delivered.class)
                        .filter(delivered -> delivered.to().equals(message.to())
                                && delivered.arrivedNanos() < woke.atNanos()
                                && delivered.atNanos() >= woke.atNanos())
                        .toList())
                .orElse(List.of());
        return new WakeOrder(story, message, waited);
    }

    /**
     * The most relevant message that the node handled after this one. In order of preference: news
     * of a later epoch, the story's change, another message of the story, or any message of a node
     * that had arrived earlier.
     */
    Optional<Delivered> next() {
        List<Delivered> later = waited.stream()
                .dropWhile(delivered -> !delivered.equals(message))
                .filter(delivered -> !delivered.from().equals(message.from()))
                .sorted(Comparator.comparingLong(Delivered::arrivedNanos))
                .toList();
        List<NodeId> nodes = story.nodes();
        RoleSpan role = story.timeline().role(message.to(), message.atNanos() - 1);
        return Stream.<Predicate<Delivered>>of(
                        delivered -> role != null && namesLaterEpoch(delivered, role),
                        delivered -> nodes.contains(delivered.from()) && bringsChange(delivered),
                        delivered -> isStoryMessage(delivered) || isStoryRequest(delivered),
                        delivered -> nodes.contains(delivered.from())
                                && delivered.arrivedNanos() < message.arrivedNanos())
                .flatMap(matters -> later.stream().filter(matters).findFirst().stream())
                .findFirst();
    }

    /**
     * The claim that another request of the story was handled before this message, although it had
     * arrived later.
     */
    Optional<EventClaim.Disturbed> overtaker() {
        return waited.stream()
                .takeWhile(delivered -> !delivered.equals(message))
                .filter(delivered -> !delivered.from().equals(message.from())
                        && delivered.arrivedNanos() > message.arrivedNanos()
                        && isStoryRequest(delivered))
                .findFirst()
                .flatMap(first -> story.trace()
                        .of(Sent.class)
                        .filter(sent -> sent.id() == first.id())
                        .findFirst()
                        .map(sent -> new EventClaim.Disturbed(
                                first.atNanos(), first, sent.atNanos(), message)));
    }

    private boolean isStoryRequest(Delivered request) {
        return story.steps()
                .all(Claim.OfOperation.class)
                .map(Claim.OfOperation::operation)
                .anyMatch(operation -> operation.client().equals(request.from())
                        && operation.invokedNanos() <= request.arrivedNanos()
                        && request.atNanos() <= operation.returnedNanos());
    }

    private static boolean namesLaterEpoch(Delivered other, RoleSpan role) {
        return DescriptionSearch.number(other.message(), role.role().era()).orElse(role.epoch())
                > role.epoch();
    }

    private boolean bringsChange(Delivered other) {
        return story.steps()
                .all(ReplicationClaim.Made.class)
                .anyMatch(made -> DescriptionSearch.saysVersion(
                        other.message(), made.change().version()));
    }

    private boolean isStoryMessage(Delivered other) {
        return story.steps()
                .all(Path.Messages.class)
                .anyMatch(messages -> messages.by().contains(other.from())
                        && messages.to().contains(other.to())
                        && messages.types().contains(other.message().type())
                        && messages.atNanos() <= other.arrivedNanos());
    }
}
