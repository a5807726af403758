package dev.anachron.explain.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.check.coordination.SessionLifetime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.spi.SessionMessage;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the story of a broken promise of a coordination service, such as two holders of one lock
 * or a session that ended too early.
 */
public final class SessionStory {
    private static final int STEPS_AT_MOST = 6;

    private SessionStory() {}

    /**
     * Returns the story of the facts that a checker gave as evidence; the last one broke the
     * promise.
     */
    public static List<Claim> of(List<Noted> facts, StoryBuilder story) {
        Noted last = facts.getLast();
        if (last.fact() instanceof Fact.SessionEnds) {
            return ofEarlyEnd(last, story);
        }
        List<Claim> allSteps = SessionSteps.of(story.part).stream()
                .filter(step -> step.atNanos() <= last.atNanos())
                .toList();
        List<Claim> recent = StoryBuilder.last(allSteps, STEPS_AT_MOST);
        for (Claim step : allSteps) {
            if (step instanceof EventClaim.Holder holder && facts.contains(holder.noted())) {
                if (holder.noted().equals(last) && followsNews(last, story.trace())) {
                    story.add(new CoordinationClaim.Unlisted(last.atNanos(), last.node()));
                }
                story.add(step);
            } else if (recent.contains(step)) {
                story.add(step);
            }
        }
        tellAnswers(facts, story);
        facts.forEach(story::goBackFrom);
        return story.end(
                recent.isEmpty() ? 0 : recent.getFirst().atNanos(),
                last.atNanos(),
                facts.size() > 1 ? new Conclusion.Broken(last.atNanos(), facts) : null);
    }

    /**
     * Whether the last thing that a client noted before it took a lock was the news of a change.
     */
    private static boolean followsNews(Noted taken, Trace trace) {
        return trace.of(Noted.class)
                .takeWhile(noted -> !noted.equals(taken))
                .filter(noted -> noted.node().equals(taken.node()))
                .reduce((_, later) -> later)
                .filter(noted ->
                        noted.fact() instanceof Fact.Informed informed && informed.isNews())
                .isPresent();
    }

    private static void tellAnswers(List<Noted> facts, StoryBuilder story) {
        CausalGraph.causes(story.trace().events(), facts).forEach((event, links) -> {
            Noted noted = (Noted) event;
            if (noted.fact() instanceof Fact.Informed
                    && !links.isEmpty()
                    && links.getFirst().input() instanceof Delivered answer) {
                story.add(new EventClaim.Informed(noted.atNanos(), noted, answer.from()));
                tellConnection(noted, answer.from(), facts.getFirst().atNanos(), story);
            }
        });
    }

    /**
     * Tells when a client last connected to the server that informed it, if that was after a
     * moment.
     */
    private static void tellConnection(
            Noted informed, NodeId server, long sinceNanos, StoryBuilder story) {
        story.facts
                .upTo(Delivered.class, informed.atNanos() - 1)
                .filter(message -> message.atNanos() > sinceNanos
                        && message.from().equals(informed.node())
                        && message.to().equals(server))
                .flatMap(message -> message.message() instanceof SessionMessage.Connect connect
                        ? Stream.of(new CoordinationClaim.Connected(
                                message.atNanos(),
                                message.from(),
                                server,
                                connect.seen().position()))
                        : Stream.empty())
                .reduce((_, later) -> later)
                .ifPresent(story::add);
    }

    private static List<Claim> ofEarlyEnd(Noted end, StoryBuilder story) {
        long sinceNanos = SessionLifetime.silentSinceNanos(end, story.trace());
        Optional<Noted> election = story.timeline().leaderships().stream()
                .map(Span::began)
                .filter(noted -> noted.node().equals(end.node()) && noted.atNanos() == sinceNanos)
                .findFirst();
        election.ifPresent(story::state);
        story.state(end);
        story.add(new CoordinationClaim.EndedEarly(
                end.atNanos(), end, sinceNanos, election.isPresent()));
        return story.end(sinceNanos, end.atNanos(), null);
    }
}
