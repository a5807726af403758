package dev.anachron.explain.builder;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.spi.Fact;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.CausalGraph.Link;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds to a story the unusual messages that led to its decisive events: messages of an old epoch,
 * and messages that a fault delayed or altered.
 */
record DisturbedCauses(StoryBuilder story) {
    private static final int MESSAGES_AT_MOST = 3;

    /**
     * How many causes of an event are examined: the request, its answer, and one exchange between
     * nodes.
     */
    private static final int NEAR_CAUSES = 4;

    /**
     * Tells at most one unusual message for each decisive event, and the message that overtook it
     * at a woken node.
     */
    void tell(List<TraceEvent> decisive) {
        Set<Claim> found = new LinkedHashSet<>();
        for (List<Link> links :
                CausalGraph.causes(story.trace().events(), decisive).values()) {
            Optional<Claim> outdated = links.stream()
                    .limit(1)
                    .flatMap(link -> outdated(link).stream())
                    .findFirst();
            outdated.or(() -> links.stream()
                            .limit(NEAR_CAUSES)
                            .flatMap(link -> disturbed(link).stream())
                            .findFirst())
                    .ifPresent(found::add);
        }
        Claims selected = new Claims(found.stream().limit(MESSAGES_AT_MOST).toList());
        selected.list().forEach(story::add);
        selected.all(EventClaim.Disturbed.class)
                .flatMap(late -> WakeOrder.of(late.message(), story).overtaker().stream())
                .filter(overtaker -> selected.all(EventClaim.Disturbed.class)
                        .noneMatch(disturbed -> disturbed.message().equals(overtaker.message())))
                .forEach(story::add);
    }

    /**
     * The claim that a message came from an earlier epoch than its receiver's. A message names its
     * epoch with the protocol's word, such as "term".
     */
    private Optional<Claim> outdated(Link link) {
        if (!(link.input() instanceof Delivered message)) {
            return Optional.empty();
        }
        RoleSpan receiver = story.timeline().role(message.to(), message.atNanos() - 1);
        if (receiver == null) {
            return Optional.empty();
        }
        Fact.Role role = receiver.role();
        long epoch = DescriptionSearch.number(message.message(), role.era()).orElse(role.epoch());
        return epoch < role.epoch()
                ? Optional.of(new EventClaim.Outdated(message.atNanos(), message, role, epoch))
                : Optional.empty();
    }

    /**
     * The claim that a fault affected a message, or that a woken node handled the message before
     * another that had waited.
     */
    private Optional<Claim> disturbed(Link link) {
        Sent sent = link.sent();
        if (sent == null || !(link.input() instanceof Delivered message)) {
            return Optional.empty();
        }
        Disturbance disturbance = message.disturbance();
        Span<ProcessChanged> stop = story.timeline().stop(message.to(), message.arrivedNanos());
        int stoppedBy = stop == null ? TraceEvent.NO_FAULT : stop.began().fault();
        FaultChanged fault =
                story.faults().strike(disturbance == null ? stoppedBy : disturbance.fault());
        Delivered next = WakeOrder.of(message, story).next().orElse(null);
        return fault != null || next != null
                ? Optional.of(
                        new EventClaim.Disturbed(message.atNanos(), message, sent.atNanos(), next))
                : Optional.empty();
    }
}
