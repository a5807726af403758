package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.LeaderLost;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The story of repeated elections: for each leader, which node first doubted it, and why that had not heard it. */
final class ElectionStory {

    private static final int EXAMINED_AT_MOST = 8;
    private static final int TOLD_AT_MOST = 2;

    /** So far back a leader that gave up is followed. */
    private static final long RECENT_NANOS = 300 * SimTime.MILLI;

    /** The role with which the end of a leader began. */
    private static final class Doubt {
        final RoleSpan led;
        final Noted noted;

        /** When the node last heard the leader, and when its timer fired. */
        long heardNanos;

        @Nullable
        TimerFired fired;

        Doubt(RoleSpan led, Noted noted) {
            this.led = led;
            this.noted = noted;
            this.heardNanos = isOwn()
                    ? Math.max(led.fromNanos(), noted.atNanos() - RECENT_NANOS)
                    : led.fromNanos();
        }

        boolean isOwn() {
            return noted.node().equals(led.node());
        }

        long atNanos() {
            return fired == null ? noted.atNanos() : fired.atNanos();
        }

        Interval silence() {
            return new Interval(Math.min(heardNanos, atNanos()), atNanos());
        }
    }

    private final StoryBuilder story;
    private final Interval time;
    private final Load load;

    private final Clocks clocks = new Clocks();

    /** The shortest timer, by their own clocks, on which leaders sent to other nodes; 0 if none fired. */
    private long heartbeatNanos;

    ElectionStory(StoryBuilder story, Interval time) {
        this.story = story;
        this.time = time;
        this.load = new Load(story.timeline(), time.fromNanos(), time.toNanos());
    }

    List<Claim> tell() {
        List<RoleSpan> leaders = story.timeline().leaderships();
        List<Doubt> doubts = IntStream.range(1, Math.min(leaders.size(), EXAMINED_AT_MOST + 1))
                .mapToObj(i -> doubt(leaders.get(i - 1), leaders.get(i)))
                .toList();
        List<LeaderLost> losses = losses(doubts);
        List<LeaderLost> commonest = losses.stream()
                .collect(Collectors.groupingBy(
                        lost -> lost.obstacles().stream()
                                .<Object>map(Object::getClass)
                                .findFirst(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(
                        alike -> alike.get(0).obstacles().isEmpty() ? 0 : alike.size()))
                .orElseThrow();
        long untilNanos = time.fromNanos();
        for (LeaderLost lost : Stream.concat(commonest.stream(), losses.stream())
                .distinct()
                .limit(TOLD_AT_MOST)
                .toList()) {
            int index = losses.indexOf(lost);
            story.state(leaders.get(index).began());
            story.add(lost);
            story.state(leaders.get(index + 1).began());
            untilNanos = Math.max(untilNanos, leaders.get(index + 1).fromNanos());
        }
        List<Claim> claims = new ArrayList<>(story.end(time.fromNanos(), untilNanos, null));
        claims.add(new OutageClaim.Elections(
                time.toNanos(),
                time.fromNanos(),
                story.part.shard().name(),
                leaders.size(),
                commonest.get(0)));
        return claims;
    }

    /** A leader gave up by itself, or some node began the epoch that ended it; that may have asked for pre-votes before. */
    private Doubt doubt(RoleSpan led, RoleSpan next) {
        long epoch = next.epoch();
        if (led.ended() instanceof Noted end
                && end.fact() instanceof Fact.Role role
                && end.atNanos() < next.fromNanos()) {
            if (role.epoch() == led.epoch()
                    && !led.node().equals(next.node())
                    && story.timeline().roles().stream()
                            .noneMatch(one -> one.role().stands()
                                    && one.fromNanos() > led.fromNanos()
                                    && one.fromNanos() < end.atNanos())) {
                return new Doubt(led, end);
            }
            epoch = role.epoch();
        }
        long later = epoch;
        List<RoleSpan> bids = story.timeline().rolesAsNoted().stream()
                .filter(one ->
                        (one.role().stands() || one.leads() || one.role().kind() == RoleKind.LEADER)
                                && one.fromNanos() > led.fromNanos()
                                && one.fromNanos() <= next.fromNanos())
                .toList();
        RoleSpan first =
                bids.stream().filter(one -> one.epoch() == later).findFirst().orElse(next);
        for (int i = bids.indexOf(first) - 1; i >= 0; i--) {
            first = first.began().equals(bids.get(i).ended()) ? bids.get(i) : first;
        }
        return new Doubt(led, first.began());
    }

    /** One pass finds the silences, and a second one their messages. */
    private List<LeaderLost> losses(List<Doubt> doubts) {
        Timeouts timeouts = new Timeouts(story.timeline(), time);
        for (TraceEvent event : story.trace().events()) {
            timeouts.take(event);
            load.take(event);
            clocks.take(event);
            doubts.forEach(doubt -> take(event, doubt, timeouts));
        }
        List<Traffic> traffic = doubts.stream()
                .map(doubt -> new Traffic(story, doubt.silence()))
                .toList();
        for (TraceEvent event : story.trace().events()) {
            traffic.forEach(one -> one.take(event));
        }
        return IntStream.range(0, doubts.size())
                .mapToObj(i -> loss(doubts.get(i), traffic.get(i)))
                .toList();
    }

    private void take(TraceEvent event, Doubt doubt, Timeouts timeouts) {
        NodeId leader = doubt.led.node();
        if (event instanceof Delivered message
                && !doubt.isOwn()
                && message.atNanos() < doubt.noted.atNanos()
                && message.from().equals(leader)
                && message.to().equals(doubt.noted.node())) {
            doubt.heardNanos = Math.max(doubt.heardNanos, message.atNanos());
        } else if (event.atNanos() == doubt.noted.atNanos() && event.equals(doubt.noted)) {
            doubt.fired = timeouts.behind(event).orElse(null);
        } else if (event instanceof Sent sent
                && sent.from().equals(leader)
                && sent.to().equals(doubt.noted.node())
                && sent.atNanos() > doubt.led.fromNanos()
                && doubt.led.contains(sent.atNanos())) {
            timeouts.behind(sent).filter(timeouts::ticks).ifPresent(fired -> {
                long nanos = clocks.shown(leader, false, fired.dueNanos())
                        - clocks.shown(leader, false, timeouts.setNanos(fired));
                heartbeatNanos = heartbeatNanos == 0 ? nanos : Math.min(heartbeatNanos, nanos);
            });
        }
    }

    private LeaderLost loss(Doubt doubt, Traffic traffic) {
        NodeId leader = doubt.led.node();
        NodeId node = doubt.noted.node();
        List<NodeId> nodes = WaitStories.nodes(story.part);
        boolean unheard = doubt.fired != null && !doubt.isOwn();
        List<NodeId> suspects = doubt.isOwn() ? nodes : List.of(leader);
        Obstacles found = new Obstacles(story, traffic);
        List<Claim> obstacles = new ArrayList<>();
        found.stopped(suspects).ifPresent(obstacles::add);
        obstacles.addAll(load.claims(traffic.time, suspects));
        found.mute(suspects, false)
                .or(() -> found.mute(suspects, true))
                .filter(mute -> obstacles.isEmpty())
                .ifPresent(obstacles::add);
        if (obstacles.isEmpty()) {
            found
                    .messages(some -> some.by().contains(leader) && some.to().contains(node)
                            ? 0
                            : !unheard
                                            && some.fault() != null
                                            && nodes.containsAll(some.by())
                                            && nodes.containsAll(some.to())
                                            && (some.by().contains(leader)
                                                    || some.to().contains(leader))
                                    ? 1
                                    : -1)
                    .stream()
                    .limit(1)
                    .forEach(obstacles::add);
        }
        if (obstacles.isEmpty()) {
            found.drift(List.of(leader, node)).ifPresent(obstacles::add);
        }
        if (unheard
                && obstacles.stream()
                        .allMatch(one -> one instanceof OutageClaim.TimerDrift
                                || one instanceof Path.Messages)) {
            rareHeartbeats(doubt).ifPresent(obstacles::add);
        }
        return new LeaderLost(
                doubt.atNanos(),
                leader,
                node,
                unheard ? traffic.time.nanos() : 0,
                List.copyOf(obstacles));
    }

    /** Heartbeats are rare if a time-out does not outlast two of them. */
    private Optional<Claim> rareHeartbeats(Doubt doubt) {
        NodeId leader = doubt.led.node();
        long pacePpb = SimTime.SECOND
                + clocks.changes().getOrDefault(leader, List.of()).stream()
                        .filter(one -> one.atNanos() <= doubt.atNanos())
                        .mapToLong(one -> one.monotonic().driftPpb())
                        .reduce(0, (one, later) -> later);
        long everyNanos =
                pacePpb == 0 ? 0 : Math.round((double) heartbeatNanos * SimTime.SECOND / pacePpb);
        return 2 * everyNanos > doubt.silence().nanos()
                ? Optional.of(new OutageClaim.RareHeartbeats(doubt.atNanos(), leader, everyNanos))
                : Optional.empty();
    }
}
