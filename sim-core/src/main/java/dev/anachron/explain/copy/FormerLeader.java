package dev.anachron.explain.copy;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells of a node that still led after another one had taken over, and whether it had heard of
 * that.
 */
final class FormerLeader {

    private FormerLeader() {}

    /**
     * Tells that a node still led although another one led a later epoch; returns whether that is
     * so.
     */
    static boolean tell(NodeId node, long atNanos, StoryBuilder story) {
        RoleSpan leadership = story.timeline().role(node, atNanos);
        if (leadership == null || !leadership.leads()) {
            return false;
        }
        Optional<Noted> later = story.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() <= atNanos && led.epoch() > leadership.epoch())
                .max(Comparator.comparingLong(RoleSpan::epoch))
                .map(Span::began);
        later.ifPresent(election -> {
            new NodeRules(story).tellChoice(election);
            story.state(election);
            story.add(news(node, election, atNanos, story.trace())
                    .<Claim>map(message -> new ReplicationClaim.LedOn(
                            atNanos, leadership.began(), election, message))
                    .orElse(new EventClaim.Unaware(atNanos, leadership.began(), election)));
        });
        return later.isPresent();
    }

    /** The first message after an election that came from the winner or named its epoch. */
    private static Optional<Delivered> news(
            NodeId node, Noted election, long untilNanos, Trace trace) {
        Fact.Role role = (Fact.Role) election.fact();
        Set<Long> newsIds = new TreeSet<>();
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() >= untilNanos) {
                break;
            } else if (event instanceof Sent sent
                    && sent.atNanos() >= election.atNanos()
                    && sent.to().equals(node)
                    && (sent.from().equals(election.node())
                            || DescriptionSearch.saysNumber(
                                    sent.message(), role.era(), role.epoch()))) {
                newsIds.add(sent.id());
            } else if (event instanceof Delivered message && newsIds.contains(message.id())) {
                return Optional.of(message);
            }
        }
        return Optional.empty();
    }
}
