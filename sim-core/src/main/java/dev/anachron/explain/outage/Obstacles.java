package dev.anachron.explain.outage;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** What the necessary faults did to nodes and messages in a stretch of time. */
public record Obstacles(StoryBuilder story, Traffic traffic) {

    private static final long SHORT_NANOS = 50 * SimTime.MILLI;

    /** A clock that is off by less than a tenth decides no time-out. */
    private static final long DRIFT_PPB = SimTime.SECOND / 10;

    /** A node that crashes by its own exception is no fault of the scenario, so no other run can leave it out. */
    static boolean isNeeded(Span<ProcessChanged> stop, StoryBuilder story) {
        FaultChanged strike = story.strike(stop.began().fault());
        return strike == null
                || strike.description().type() == FaultType.EXCEPTION
                || story.causes.needs(strike);
    }

    private long fromNanos() {
        return traffic.time.fromNanos();
    }

    private long toNanos() {
        return traffic.time.toNanos();
    }

    private boolean fillsMost(Span<?> span) {
        return 2 * span.overlapNanos(fromNanos(), toNanos()) > traffic.time.nanos();
    }

    /** Those of these nodes that did not run. */
    Optional<Path.Stopped> stopped(List<NodeId> nodes) {
        List<Span<ProcessChanged>> stops = story.timeline().stops().stream()
                .filter(stop -> nodes.contains(stop.began().node()) && fillsMost(stop))
                .toList();
        int total = WaitStories.nodes(story.part).size();
        // If the others elect a leader, some of these had no vote.
        boolean votes = !story.trace().shards().divided()
                && story.timeline().leaderships().stream()
                        .noneMatch(led ->
                                stops.stream().allMatch(stop -> stop.contains(led.fromNanos())))
                && story.timeline().roles().stream().anyMatch(one -> one.role().stands());
        return stops.isEmpty()
                ? Optional.empty()
                : Optional.of(new Path.Stopped(
                        stops.stream().mapToLong(Span::fromNanos).reduce(fromNanos(), Math::max),
                        stops.stream().mapToLong(Span::toNanos).reduce(toNanos(), Math::min),
                        nodes(stops, ProcessChanged.Change.CRASHED),
                        nodes(stops, ProcessChanged.Change.PAUSED),
                        total,
                        votes && 2 * stops.size() >= total));
    }

    private static List<NodeId> nodes(
            List<Span<ProcessChanged>> stops, ProcessChanged.Change change) {
        return stops.stream()
                .map(Span::began)
                .filter(one -> one.change() == change)
                .map(ProcessChanged::node)
                .sorted()
                .toList();
    }

    /** Those of these nodes that fell silent as traitors, or with a faulty disk. */
    Optional<OutageClaim.Mute> mute(List<NodeId> nodes, boolean disk) {
        Map<NodeId, Long> last = disk ? traffic.lastOrdinaryNanos : traffic.lastSentNanos;
        List<NodeId> mute = story.timeline().faults().stream()
                .filter(strike -> fillsMost(strike) && story.causes.needs(strike.began()))
                .map(strike -> strike.began().description())
                .filter(fault -> fault.type() == (disk ? FaultType.DISK : FaultType.BYZANTINE))
                .flatMap(fault -> fault.parties().stream())
                .filter(node -> nodes.contains(node)
                        && story.timeline().stoppedNanos(node, fromNanos(), toNanos()) == 0)
                .filter(node ->
                        last.getOrDefault(node, 0L) <= fromNanos() + traffic.time.nanos() / 2)
                .distinct()
                .sorted()
                .toList();
        long sinceNanos = mute.stream()
                .mapToLong(node -> last.getOrDefault(node, 0L))
                .reduce(fromNanos(), Math::max);
        return mute.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutageClaim.Mute(sinceNanos, toNanos(), mute, disk));
    }

    /** The greatest drift of the timers of these nodes. */
    Optional<OutageClaim.TimerDrift> drift(List<NodeId> nodes) {
        long middleNanos = fromNanos() + traffic.time.nanos() / 2;
        List<ClockChanged> changes = story.trace()
                .of(ClockChanged.class)
                .filter(one -> nodes.contains(one.node()))
                .toList();
        Map<NodeId, ClockChanged> clocks = new TreeMap<>();
        changes.stream()
                .filter(one -> one.atNanos() <= middleNanos)
                .forEach(one -> clocks.put(one.node(), one));
        clocks.values().removeIf(clock -> !isNeeded(clock));
        long drift = clocks.values().stream()
                .map(one -> one.monotonic().driftPpb())
                .max(Comparator.comparingLong(Math::abs))
                .orElse(0L);
        clocks.values().removeIf(clock -> clock.monotonic().driftPpb() != drift);
        return Math.abs(drift) < DRIFT_PPB
                ? Optional.empty()
                : Optional.of(new OutageClaim.TimerDrift(
                        clocks.values().stream()
                                .mapToLong(ClockChanged::atNanos)
                                .reduce(fromNanos(), Math::max),
                        changes.stream()
                                .filter(one -> one.atNanos() > middleNanos
                                        && clocks.containsKey(one.node()))
                                .mapToLong(ClockChanged::atNanos)
                                .reduce(toNanos(), Math::min),
                        List.copyOf(clocks.keySet()),
                        drift));
    }

    private boolean isNeeded(ClockChanged clock) {
        return !story.causes.known()
                || story.causes.ways().stream().anyMatch(way -> way.clocks().contains(clock.node()))
                || story.timeline().faults().stream()
                        .map(Span::began)
                        .anyMatch(strike -> strike.description().type() == FaultType.CLOCK
                                && strike.description().parties().contains(clock.node())
                                && story.causes.needs(strike));
    }

    /**
     * For each necessary fault the messages that it ended, and those that were late by themselves.
     *
     * @param rank only the messages with the lowest rank are told, and none with a negative one
     */
    List<Path.Messages> messages(ToLongFunction<Path.Messages> rank) {
        Map<Object, Path.Messages> byFault = new LinkedHashMap<>();
        List<Path.Messages> links = traffic.messages.byLink().stream()
                .filter(some -> matters(some) && rank.applyAsLong(some) >= 0)
                .sorted(Comparator.comparingLong(rank).thenComparingLong(some -> -some.count()))
                .toList();
        Map<Object, Long> ranks = new LinkedHashMap<>();
        for (Path.Messages some : links) {
            FaultChanged fault = some.fault();
            Object key = fault == null ? some.end() : story.causes.planned().applyAsInt(fault);
            ranks.putIfAbsent(key, rank.applyAsLong(some));
            if (ranks.getOrDefault(key, 0L) == rank.applyAsLong(some)) {
                byFault.merge(key, some, Obstacles::plusIfAlike);
            }
        }
        return byFault.values().stream().map(some -> withWayBack(some, links)).toList();
    }

    /** A slow link costs its time twice. */
    private static Path.Messages withWayBack(Path.Messages some, List<Path.Messages> links) {
        return links.stream()
                .filter(back -> back.end() == Path.End.LATE
                        && back.by().equals(some.to())
                        && back.to().equals(some.by())
                        && Objects.equals(back.fault(), some.fault())
                        && 4 * Math.abs(back.tookNanos() - some.tookNanos()) < some.tookNanos())
                .reduce(some, Obstacles::plusIfAlike);
    }

    /** Both directions of a cut in one claim would suggest losses within its sides. */
    private static Path.Messages plusIfAlike(Path.Messages one, Path.Messages other) {
        FaultChanged fault = one.fault();
        boolean crosses = fault != null
                && fault.description().type() == FaultType.PARTITION
                && (one.to().containsAll(other.by()) || one.by().containsAll(other.to()));
        if (crosses || one.end() != other.end() || one.purpose() != other.purpose()) {
            return one;
        }
        return one.atNanos() <= other.atNanos() ? one.plus(other) : other.plus(one);
    }

    private boolean matters(Path.Messages some) {
        boolean isShort = some.end() == Path.End.LATE
                && some.tookNanos() > 0
                && some.tookNanos() < Math.min(SHORT_NANOS, traffic.time.nanos() / 8);
        return some.fault() == null
                ? some.end() != Path.End.UNDER_WAY && !isShort
                : traffic.messages.isNeeded(some) && (story.causes.known() || !isShort);
    }

    public static boolean isCut(Path.Messages some) {
        FaultChanged fault = some.fault();
        return fault != null && fault.description().type() == FaultType.PARTITION;
    }

    /** Only if enough nodes heard the leader that the others could not have elected a new one. */
    Optional<OutageClaim.HeartbeatsWentOn> heartbeats(NodeId leader) {
        List<RoleSpan> roles = story.timeline().roles();
        List<NodeId> nodes = WaitStories.nodes(story.part);
        Set<NodeId> stood = roles.stream()
                .filter(one -> (one.role().stands() || one.leads())
                        && one.overlapNanos(fromNanos(), toNanos()) > 0)
                .map(RoleSpan::node)
                .collect(Collectors.toCollection(TreeSet::new));
        List<NodeId> followers = traffic.periodic.values().stream()
                .filter(beats -> beats.by().contains(leader)
                        && beats.count() > 2
                        && 3 * (beats.lastNanos() - beats.firstNanos()) > 2 * traffic.time.nanos())
                .map(beats -> beats.to().get(0))
                .filter(node -> nodes.contains(node) && !stood.contains(node))
                .sorted()
                .toList();
        return followers.isEmpty()
                        || 2 * (followers.size() + 1) <= nodes.size()
                        || roles.stream()
                                .noneMatch(
                                        one -> one.role().stands() && one.fromNanos() < fromNanos())
                ? Optional.empty()
                : Optional.of(new OutageClaim.HeartbeatsWentOn(
                        fromNanos(), toNanos(), leader, followers));
    }
}
