package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the waits of one stretch with the obstacles of the parties that waited. What others met is left out. */
final class StretchStory {

    private static final int FAULTS_AT_MOST = 3;

    private final StoryBuilder story;
    private final NodeId client;
    private final Interval time;
    private final List<NodeId> nodes;
    private final StretchWaits finder;
    private final Obstacles found;
    private final Timeouts timeouts;

    private final List<Path> waits = new ArrayList<>();
    private final List<Claim> obstacles = new ArrayList<>();

    /** The nodes at which the requests were stuck. */
    private final Set<NodeId> waiting = new TreeSet<>();

    /** Nodes that are an obstacle themselves, so that their messages and refusals add nothing. */
    private final List<NodeId> absent = new ArrayList<>();

    StretchStory(StretchWaits finder, Traffic traffic, Timeouts timeouts) {
        this.story = finder.story();
        this.client = finder.client();
        this.time = traffic.time;
        this.nodes = WaitStories.nodes(story.part);
        this.finder = finder;
        this.found = new Obstacles(story, traffic);
        this.timeouts = timeouts;
    }

    OutageClaim.Stretch tell() {
        addNodes();
        waits.addAll(finder.find(absent));
        waits.forEach(
                wait -> waiting.addAll(wait instanceof Path.Repeated some ? some.by() : List.of()));
        addMessages();
        found.drift(nodes).ifPresent(obstacles::add);
        if (!lacksMajority()) {
            addTimeouts();
            addRefusal();
            addHeartbeats();
        }
        addObstacleBeyond();
        if (obstacles.stream().anyMatch(Path.Refused.class::isInstance)) {
            obstacles.removeIf(Path.NeverStood.class::isInstance);
        }
        if (waits.isEmpty()) {
            addRequestsToAbsent();
        }
        if (waits.isEmpty()
                && obstacles.stream()
                        .allMatch(one ->
                                one instanceof Path.Messages some && some.end() == Path.End.LOST)) {
            finder.silence().ifPresent(waits::add);
        }
        return new OutageClaim.Stretch(
                time.fromNanos(),
                time.toNanos(),
                List.copyOf(waits),
                List.copyOf(obstacles),
                time.toNanos() == finder.paths().outage.toNanos()
                        && finder.paths().gaveUpAt(time.toNanos()));
    }

    private void addNodes() {
        found.stopped(nodes).ifPresent(stopped -> {
            obstacles.add(stopped);
            absent.addAll(stopped.down());
            absent.addAll(stopped.paused());
        });
        List<Path> load = finder.load()
                .claims(time, nodes.stream().filter(this::mayBeSlow).toList());
        obstacles.addAll(load);
        Stream.concat(
                        found.mute(nodes, false).stream(),
                        found.mute(nodes, true).filter(mute -> load.isEmpty()).stream())
                .forEach(mute -> {
                    obstacles.add(mute);
                    absent.addAll(mute.nodes());
                });
    }

    /** If no node waits, those that are down matter only to a client that asks them. */
    private void addRequestsToAbsent() {
        if (absent.size() < nodes.size()) {
            finder.asked(absent).ifPresent(waits::add);
        }
        if (waits.isEmpty()
                && 2 * absent.size() < nodes.size()
                && 2 * time.nanos() < finder.paths().outage.nanos()) {
            obstacles.removeIf(Path.Stopped.class::isInstance);
        }
    }

    /** Why the majority on the other side of a partition had no leader of its own. */
    private void addObstacleBeyond() {
        new Claims(obstacles)
                .first(OutageClaim.Sides.class)
                .filter(sides -> sides.client() == null
                        && sides.isMajority(sides.far())
                        && story.timeline().leaderships().stream()
                                .noneMatch(led -> sides.far().contains(led.node())
                                        && led.overlapNanos(time.fromNanos(), time.toNanos()) > 0))
                .flatMap(sides -> Stream.<Path>concat(
                                found
                                        .messages(
                                                some -> sides.isBeyond(some) && some.fault() != null
                                                        ? 0
                                                        : -1)
                                        .stream(),
                                finder.paths().refusals(time, sides.far()).stream())
                        .filter(one -> finder.recurs(one) && !obstacles.contains(one))
                        .findFirst())
                .ifPresent(obstacles::add);
    }

    /** A node that only needless faults slowed down is a bystander. */
    private boolean mayBeSlow(NodeId node) {
        List<FaultChanged> faults = story.timeline().faults().stream()
                .filter(strike -> strike.overlapNanos(time.fromNanos(), time.toNanos()) > 0)
                .map(Span::began)
                .filter(strike -> List.of(FaultType.DISK, FaultType.SLOWNESS)
                                .contains(strike.description().type())
                        && strike.description().parties().contains(node))
                .toList();
        return faults.isEmpty() || faults.stream().anyMatch(story.causes::needs);
    }

    private void addMessages() {
        PartitionSides partition = new PartitionSides(story, found.traffic(), client);
        Optional<OutageClaim.Sides> sides = partition
                .find(waiting)
                .or(() -> Optional.of(finder.waitingLeaders())
                        .filter(some -> !some.isEmpty())
                        .flatMap(partition::find));
        List<NodeId> asked = finder.paths().asked(time);
        List<Path.Messages> all = found.messages(some -> rank(some, asked));
        boolean explained =
                !obstacles.isEmpty() || all.stream().anyMatch(some -> some.fault() != null);
        sides.ifPresent(obstacles::add);
        all.stream()
                .filter(some -> some.end() == Path.End.GIVEN_UP
                        ? finder.recurs(some)
                        : some.fault() != null || some.end() == Path.End.QUEUE_FULL || !explained)
                .limit(FAULTS_AT_MOST)
                .forEach(obstacles::add);
    }

    /** The nearer messages are to the wait, the better they explain it. */
    private long rank(Path.Messages some, List<NodeId> asked) {
        NodeId from = some.by().get(0);
        NodeId to = some.to().get(0);
        // The wait ended without a message that took longer than all of it.
        if (absent.contains(to)
                || (some.end() == Path.End.LATE
                        && some.tookNanos() > finder.paths().outage.nanos()
                        && !story.causes.known())) {
            return -1;
        } else if (from.equals(client) || to.equals(client)) {
            if (some.end() == Path.End.LATE && isRedirectedToWaitingLeader()) {
                return 5;
            }
            return waits.stream()
                            .anyMatch(one ->
                                    one instanceof Path.Waited || one instanceof Path.Refused)
                    ? 3
                    : 0;
        } else if (!Stream.of(from, to)
                .allMatch(party -> nodes.contains(party) || asked.contains(party))) {
            return -1;
        } else if (waiting.contains(from) || waiting.contains(to)) {
            return waiting.contains(from) == waits.stream().anyMatch(Path.Waited.class::isInstance)
                    ? 1
                    : 2;
        }
        return asked.contains(from) || asked.contains(to)
                ? 4
                : some.fault() != null && (story.causes.known() || obstacles.isEmpty()) ? 5 : -1;
    }

    /** Then the requests did arrive, and what the leader lacked says more. */
    private boolean isRedirectedToWaitingLeader() {
        return waits.stream().anyMatch(Path.PutOff.class::isInstance)
                && !finder.waitingLeaders().isEmpty();
    }

    private boolean lacksMajority() {
        return obstacles.stream()
                .anyMatch(one -> (one instanceof Path.Stopped stopped && stopped.noMajority())
                        || (one instanceof OutageClaim.Sides sides
                                && !sides.isMajority(sides.near())));
    }

    /** Time-outs are a cause if they are too short for what is slow, if one of them took most of the time, or if nothing else is. */
    private void addTimeouts() {
        boolean slow = obstacles.stream()
                .anyMatch(one -> one instanceof Path.SlowWork
                        || (one instanceof Path.Messages some && some.end() == Path.End.LATE));
        boolean led = !finder.leaders().isEmpty();
        boolean replaced = story.timeline().leaderships().stream()
                .anyMatch(next -> next.fromNanos() > time.fromNanos()
                        && next.fromNanos() < time.toNanos() + time.nanos() / 2);
        timeouts.claim(
                        time,
                        nodes.stream().filter(node -> !absent.contains(node)).toList())
                .filter(some -> 2 * some.shortestNanos() > time.nanos()
                        ? !led || replaced
                        : !led
                                && some.count() > 2
                                && (slow
                                        || (obstacles.isEmpty()
                                                && (some.answerNanos() > 0
                                                        || waits.stream()
                                                                        .filter(
                                                                                Path.Waited.class
                                                                                        ::isInstance)
                                                                        .count()
                                                                < 2))))
                .ifPresent(obstacles::add);
        if (obstacles.stream()
                .anyMatch(one ->
                        one instanceof Path.Messages some && some.end() == Path.End.GIVEN_UP)) {
            timeouts.claim(time, List.of(client))
                    .filter(some -> some.count() > 1)
                    .ifPresent(obstacles::add);
        }
        boolean idle = waits.size() == 1
                && waits.get(0) instanceof Path.Leaderless
                && obstacles.stream().noneMatch(OutageClaim.TimedOut.class::isInstance);
        if (idle
                && absent.size() < nodes.size()
                && story.timeline().roles().stream()
                        .noneMatch(one -> (one.role().stands() || one.leads())
                                && one.overlapNanos(time.fromNanos(), time.toNanos()) > 0)) {
            obstacles.add(new Path.NeverStood(time.fromNanos(), time.toNanos()));
        }
    }

    /** Only a refusal of a party that waited counts, and not one that follows from an answer that came too late. */
    private void addRefusal() {
        boolean waited = waits.stream().anyMatch(Path.Waited.class::isInstance);
        boolean leaderless = waits.stream().anyMatch(Path.Leaderless.class::isInstance);
        if ((!waited && !leaderless)
                || obstacles.stream()
                        .anyMatch(one -> one instanceof OutageClaim.Mute
                                || (one instanceof OutageClaim.TimedOut late
                                        && late.answerNanos() > 0))) {
            return;
        }
        Collection<NodeId> refused = !waited ? List.of(client) : leaderless ? nodes : waiting;
        finder.paths().refusals(time, refused).stream()
                .filter(one -> finder.recurs(one)
                        || (leaderless
                                && waited
                                && 4 * (one.atNanos() - time.fromNanos()) < time.nanos()
                                && timeouts.claim(time, nodes)
                                                .map(OutageClaim.TimedOut::count)
                                                .orElse(0L)
                                        <= 3))
                .limit(leaderless && !absent.isEmpty() ? 2 : 1)
                .forEach(obstacles::add);
        if (!leaderless) {
            // How the waits ended, or why the client did not get past a node that does not lead.
            boolean bypassed =
                    finder.leaders().stream().noneMatch(led -> waiting.contains(led.node()));
            finder.paths().refusals(time, List.of(client)).stream()
                    .filter(one ->
                            finder.recurs(one) && (bypassed || waiting.containsAll(one.by())))
                    .limit(1)
                    .filter(one -> !obstacles.contains(one))
                    .forEach(obstacles::add);
        }
    }

    /** It needs saying only if the trouble is with the leader, so that another one would have helped. */
    private void addHeartbeats() {
        for (RoleSpan led : finder.leaders()) {
            List<NodeId> leader = List.of(led.node());
            boolean troubled = obstacles.stream()
                    .anyMatch(one ->
                            (one instanceof Path.SlowWork work && work.node().equals(led.node()))
                                    || (one instanceof OutageClaim.Mute mute
                                            && mute.nodes().equals(leader))
                                    || (one instanceof Path.Messages some
                                            && singlesOut(some.fault(), led.node())
                                            && some.to().equals(leader)));
            if (troubled
                    && time.nanos() >= SimTime.SECOND / 2
                    && led.overlapNanos(time.fromNanos(), time.toNanos()) == time.nanos()) {
                found.heartbeats(led.node()).ifPresent(obstacles::add);
            }
        }
    }

    /** A fault on all links would hit the next leader, too. */
    private boolean singlesOut(@Nullable FaultChanged fault, NodeId leader) {
        return fault != null
                && (fault.description().type() == FaultType.PARTITION
                        || (fault.description().parties().contains(leader)
                                && !fault.description().parties().containsAll(nodes)));
    }
}
