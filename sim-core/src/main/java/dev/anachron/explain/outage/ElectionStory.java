package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the story of repeated elections. For the first changes of leader, it tells why the leader
 * stepped down and why its rival had not heard it.
 */
public record ElectionStory(StoryBuilder story, Interval time) {
    private static final int CHANGES_AT_MOST = 2;

    public List<Claim> tell() {
        List<RoleSpan> leaders = story.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() <= time.toNanos())
                .toList();
        List<Stretch> changes = new ArrayList<>();
        story.state(leaders.getFirst().began());
        for (int i = 1; i < leaders.size() && i <= CHANGES_AT_MOST; i++) {
            Stretch change = explainChange(leaders.get(i - 1), leaders.get(i));
            change.claims().forEach(story::add);
            story.state(leaders.get(i).began());
            if (!change.claims().isEmpty()) {
                changes.add(change);
            }
        }
        story.faults().driftingClocks().forEach(story::add);
        return story.end(
                time.fromNanos(),
                story.latestNanos(0),
                new OutageClaim.Elections(
                        time.toNanos(),
                        time.fromNanos(),
                        story.part.shard().name(),
                        story.timeline().elections().size(),
                        changes));
    }

    /**
     * The silence that made a follower stand against this leader, if the leader's own disk or work
     * caused it.
     */
    Stream<Claim> ownSilence(RoleSpan led) {
        return story.timeline()
                .leaderships(led.fromNanos() + 1)
                .limit(1)
                .flatMap(next -> explainChange(led, next).claims().stream())
                .filter(claim ->
                        claim instanceof OutageClaim.Unheard silence && silence.delay() != null);
    }

    /** Why one leader gave way to the next. */
    private Stretch explainChange(RoleSpan led, RoleSpan next) {
        List<Claim> claims = new ArrayList<>();
        NodeId rival = next.node();
        if (led.ended() instanceof Noted end && end.atNanos() <= next.fromNanos()) {
            List<Input> inputs = story.inputsBefore(end);
            if (!inputs.isEmpty()) {
                claims.add(new OutageClaim.SteppedDown(end.atNanos(), end, inputs.getFirst()));
                // The news of a later epoch may come through a third node.
                rival = inputs.getFirst() instanceof Delivered message
                        ? story.timeline().roles().stream()
                                .filter(role -> role.role().stands()
                                        && role.epoch() > led.epoch()
                                        && role.fromNanos() <= end.atNanos())
                                .map(RoleSpan::node)
                                .findFirst()
                                .orElse(message.from())
                        : led.node();
            }
            if (inputs.size() > 1 && inputs.getFirst() instanceof TimerFired) {
                Interval timeout = new Interval(inputs.get(1).atNanos(), end.atNanos());
                RollCall call = RollCalls.ofLeader(story, led.node(), timeout, story.nodes());
                if (call.hasObstacle()) {
                    claims.add(call);
                }
            }
        }
        // The node that misses the leader first need not be the one that takes over.
        candidacyTimer(rival, led, next)
                .or(() -> story.nodes().stream()
                        .flatMap(node -> candidacyTimer(node, led, next).stream())
                        .min(Comparator.comparingLong(TimerFired::atNanos)))
                .ifPresent(timer -> claims.addAll(unheard(timer, led)));
        long beganNanos = claims.stream()
                .mapToLong(claim -> claim.atNanos()
                        - (claim instanceof OutageClaim.Unheard silence ? silence.nanos() : 0))
                .min()
                .orElse(next.fromNanos());
        return new Stretch(new Interval(beganNanos, next.fromNanos()), claims);
    }

    /**
     * The timer that made a rival begin its last unbroken series of candidacies against this
     * leader.
     */
    private Optional<TimerFired> candidacyTimer(NodeId rival, RoleSpan leader, RoleSpan next) {
        long untilNanos = leader.ended() instanceof Noted
                ? Math.min(leader.toNanos(), next.fromNanos())
                : next.fromNanos();
        RoleSpan first = null;
        boolean wasStanding = false;
        for (RoleSpan role : story.timeline().roles()) {
            if (role.node().equals(rival)
                    && !rival.equals(leader.node())
                    && role.fromNanos() > leader.fromNanos()
                    && role.fromNanos() <= untilNanos) {
                boolean stands = role.role().stands() || role.leads();
                first = stands && !wasStanding ? role : first;
                wasStanding = stands;
            }
        }
        return Optional.ofNullable(first)
                .flatMap(role -> story.inputsBefore(role.began()).stream().findFirst())
                .map(input -> input instanceof TimerFired fired ? fired : null);
    }

    /** For how long a follower had not heard its leader when a timer fired, and why. */
    private List<Claim> unheard(TimerFired fired, RoleSpan led) {
        NodeId node = fired.node();
        long heardNanos = story.facts
                .upTo(Delivered.class, fired.atNanos() - 1)
                .filter(message ->
                        message.from().equals(led.node()) && message.to().equals(node))
                .mapToLong(Delivered::atNanos)
                .reduce(Math.min(led.fromNanos(), fired.atNanos()), Math::max);
        Interval silence = new Interval(heardNanos, fired.atNanos());
        // The silence explains no timeout if the last message came from a node that led no more,
        // or if a restart has set the follower's timer anew.
        if (story.timeline().roles().stream()
                        .anyMatch(role -> role.node().equals(led.node())
                                && role.fromNanos() >= led.toNanos()
                                && role.fromNanos() < silence.fromNanos())
                || story.timeline()
                        .crashes(node, 0)
                        .anyMatch(down ->
                                down.overlapNanos(silence.fromNanos(), silence.toNanos()) > 0)) {
            long endNanos = Math.min(led.toNanos(), fired.atNanos());
            return stop(led, new Interval(led.fromNanos(), endNanos + 1)).stream()
                    .toList();
        }
        RollCall call = RollCalls.ofLeader(story, led.node(), silence, List.of(node));
        boolean endedInSilence = led.toNanos() > heardNanos && led.toNanos() < fired.atNanos();
        Optional<Claim> obstacle = stop(
                        led, endedInSilence ? new Interval(heardNanos, led.toNanos() + 1) : silence)
                .or(() -> Optional.of(call).filter(RollCall::hasObstacle));
        boolean sent = !call.peers().isEmpty();
        Part delay = sent || obstacle.isPresent() ? null : delay(led.node(), node, heardNanos);
        Claim unheard = new OutageClaim.Unheard(
                fired.atNanos(), node, led.node(), silence.nanos(), sent, delay);
        return Stream.concat(Stream.of(unheard), obstacle.stream()).toList();
    }

    /** The claim that a leader was down or paused at the end of an interval. */
    private Optional<Claim> stop(RoleSpan led, Interval interval) {
        return StretchStory.stopped(story, List.of(led.node()), interval).map(Claim.class::cast);
    }

    /**
     * What kept the leader from sending its next message to a node; null if that was not the
     * leader's own doing.
     */
    private @Nullable Part delay(NodeId leader, NodeId node, long sinceNanos) {
        CriticalPaths paths = new CriticalPaths(story.timeline());
        for (TraceEvent event : story.trace().events()) {
            paths.take(event);
            if (event instanceof Sent sent
                    && sent.atNanos() > sinceNanos
                    && sent.from().equals(leader)
                    && sent.to().equals(node)) {
                Part longest = paths.before(sent, sinceNanos).getFirst();
                return longest.parties().equals(List.of(leader)) ? longest : null;
            }
        }
        return null;
    }
}
