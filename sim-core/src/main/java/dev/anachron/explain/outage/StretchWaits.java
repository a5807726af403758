package dev.anachron.explain.outage;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.Reason;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where the requests of a client were stuck in one stretch of an outage. */
record StretchWaits(
        StoryBuilder story, NodeId client, Interval time, RequestPaths paths, Load load) {

    private static final int WAITS_AT_MOST = 2;

    /**
     * The first of these that filled the stretch: an election, a wait for the client's sake, refusals, or silence.
     *
     * @param stuck nodes that could not have gone on even if they had got what they waited for
     */
    List<Path> find(List<NodeId> stuck) {
        if (2 * story.timeline().stoppedNanos(client, time.fromNanos(), time.toNanos())
                > time.nanos()) {
            return silence().stream().toList();
        }
        List<NodeId> able = WaitStories.nodes(story.part).stream()
                .filter(node -> runs(node) && !stuck.contains(node) && !load.isStuck(node, time))
                .toList();
        List<Path> waits = new ArrayList<>();
        Optional<Path> leaderless = leaderless();
        leaderless.ifPresent(waits::add);
        List<RoleSpan> leaders = leaders();
        if (leaderless.isPresent()
                || (!leaders.isEmpty() && leaders.stream().noneMatch(led -> runs(led.node())))) {
            waits.addAll(lasting(one -> one.party().equals(one.node())
                    && able.contains(one.node())
                    && !leads(one.node())));
        }
        if (waits.isEmpty()) {
            waits.addAll(lasting(one -> one.party().equals(client) && able.contains(one.node())));
        }
        if (waits.isEmpty()) {
            refusal(able).or(this::putOff).ifPresent(waits::add);
        }
        if (waits.isEmpty()) {
            // The client itself, or its router.
            waits.addAll(lasting(one -> one.party().equals(client)
                    && !WaitStories.nodes(story.part).contains(one.node())
                    && runs(one.node())));
        }
        if (waits.isEmpty()) {
            paths.kept(time, this::isRemembered).ifPresent(waits::add);
        }
        return waits;
    }

    /** Other nodes only wait for a leader, so its own wait says all, unless it is a traitor. */
    private List<Path.Waited> lasting(Predicate<Reason> wanted) {
        List<Path.Waited> all = paths.waits.lasting(time, wanted);
        List<Path.Waited> ofLeaders = all.stream()
                .filter(one -> one.by().stream()
                        .anyMatch(node -> leads(node)
                                && !story.trace().aftermath().liars().contains(node)))
                .toList();
        return Stream.of(ofLeaders, all)
                .map(some -> some.stream().limit(WAITS_AT_MOST).toList())
                .filter(some -> !some.isEmpty() && standForStretch(some))
                .findFirst()
                .orElse(List.of());
    }

    /** Waits must cover most of the stretch, unless the lack of a leader does. */
    private boolean standForStretch(List<Path.Waited> waits) {
        return 2 * WaitTimes.coveredNanos(waits) > time.nanos() || leaderless().isPresent();
    }

    /** The leaders that kept the client waiting, even if too briefly to stand for the stretch. */
    Set<NodeId> waitingLeaders() {
        return paths
                .waits
                .lasting(time, one -> one.party().equals(client) && leads(one.node()))
                .stream()
                .flatMap(one -> one.by().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A node that has stopped or changed its role may have dropped the request. */
    private boolean isRemembered(Delivered request) {
        RoleSpan role = story.timeline().role(request.to(), time.fromNanos());
        return story.timeline().stoppedNanos(request.to(), request.atNanos(), time.toNanos()) == 0
                && (role == null || role.fromNanos() <= request.atNanos());
    }

    private boolean runs(NodeId node) {
        return story.timeline().stop(node, time.fromNanos()) == null
                && 4 * story.timeline().stoppedNanos(node, time.fromNanos(), time.toNanos())
                        <= time.nanos();
    }

    private boolean leads(NodeId node) {
        RoleSpan role = story.timeline().role(node, time.fromNanos());
        return role != null
                && role.leads()
                && OutageStory.FEW * role.overlapNanos(time.fromNanos(), time.toNanos())
                        > time.nanos();
    }

    /** The nodes that led for most of the stretch. */
    List<RoleSpan> leaders() {
        return story.timeline().leaderships().stream()
                .filter(led ->
                        2 * led.overlapNanos(time.fromNanos(), time.toNanos()) > time.nanos())
                .toList();
    }

    /** Why a node does not lead is no cause if it sends the client to one that does. */
    private Optional<Path> refusal(List<NodeId> able) {
        List<NodeId> guides = paths.putOff(time).stream()
                .filter(one -> recurs(one)
                        && one.answer() instanceof Response.Redirect to
                        && leaders().stream()
                                .anyMatch(led -> led.node().equals(to.leader())
                                        && able.contains(led.node())))
                .flatMap(one -> one.by().stream())
                .toList();
        return paths.refusals(time, List.of(client)).stream()
                .filter(one -> recurs(one) && !guides.containsAll(one.by()))
                .<Path>map(one -> one)
                .findFirst();
    }

    private Optional<Path> putOff() {
        return paths.putOff(time).stream()
                .filter(one -> recurs(one)
                        || one.answer() instanceof Response.Lost
                        || one.answer() instanceof Response.Refused)
                .<Path>map(one -> one)
                .findFirst();
    }

    /** Whether something happened again and again, over a quarter of the stretch. */
    boolean recurs(Path path) {
        return 4 * (path.untilNanos() - path.atNanos()) >= time.nanos();
    }

    /** The longest time in which the client sent nothing, if that is most of the stretch. */
    Optional<Path> silence() {
        long middleNanos = time.fromNanos() + time.nanos() / 2;
        List<Sent> sent = paths.sent(time);
        int next = BinarySearch.firstIndex(sent, one -> one.atNanos() > middleNanos);
        long fromNanos = next == 0 ? time.fromNanos() : sent.get(next - 1).atNanos();
        long toNanos = next == sent.size() ? time.toNanos() : sent.get(next).atNanos();
        return 2 * time.overlapNanos(fromNanos, toNanos) <= time.nanos()
                ? Optional.empty()
                : Optional.of(new Path.Silent(
                        fromNanos,
                        toNanos,
                        client,
                        2 * story.timeline().stoppedNanos(client, fromNanos, toNanos)
                                > toNanos - fromNanos,
                        next == 0 ? null : sent.get(next - 1).to(),
                        paths.gaveUpAt(toNanos)));
    }

    /** The client's requests to these nodes. */
    Optional<Path> asked(List<NodeId> nodes) {
        List<Sent> sent = paths.sent(time);
        List<NodeId> all = sent.stream().map(Sent::to).distinct().sorted().toList();
        List<NodeId> asked = all.stream().filter(nodes::contains).toList();
        return asked.isEmpty()
                ? Optional.empty()
                : Optional.of(new Path.Asked(
                        sent.get(0).atNanos(), time.toNanos(), client, asked, asked.equals(all)));
    }

    /** The longest time without a leader, if that is most of the stretch and the protocol needs one. */
    private Optional<Path> leaderless() {
        if (story.timeline().roles().stream()
                .noneMatch(one -> one.leads()
                        || (one.role().stands() && one.role().kind() != RoleKind.PROPOSER))) {
            return Optional.empty();
        }
        List<Interval> gaps = new ArrayList<>();
        long sinceNanos = time.fromNanos();
        for (Span<Noted> led : story.timeline().timesWithLeader()) {
            if (led.fromNanos() > sinceNanos) {
                gaps.add(new Interval(sinceNanos, Math.min(led.fromNanos(), time.toNanos())));
            }
            sinceNanos = Math.max(sinceNanos, Math.min(led.toNanos(), time.toNanos()));
        }
        gaps.add(new Interval(sinceNanos, time.toNanos()));
        return gaps.stream()
                .filter(gap -> 2 * gap.nanos() > time.nanos())
                .findFirst()
                .map(gap -> new Path.Leaderless(gap.fromNanos(), gap.toNanos()));
    }
}
