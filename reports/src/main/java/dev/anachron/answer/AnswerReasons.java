package dev.anachron.answer;

import dev.anachron.base.Digits;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.explain.Claims;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Outage;
import dev.anachron.explain.OutageClaim.TimeSpent;
import dev.anachron.explain.Path;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains the outage of a story in one sentence, for the answer. It tries these reasons in order:
 * a bottleneck, an overloaded node, an election timeout that is too short, and a failover.
 */
record AnswerReasons(Judged judged, Claims story, Narrator narrator) {

    /**
     * The reason; empty if the story is about no wait, or none of the usual reasons explains it.
     */
    Optional<String> sentence() {
        if (!(ShortAnswer.outcome(story.list()).orElse(null) instanceof Outage outage)
                || new Claims(ShortAnswer.reasons(story.list())).has(CoordinationClaim.class)) {
            return Optional.empty();
        }
        Interval time = new Interval(outage.fromNanos(), outage.atNanos());
        return story.all(TimeSpent.class)
                .filter(spent -> 2 * spent.operation().latencyNanos() > time.nanos())
                .findFirst()
                .or(() -> Optional.ofNullable(outage.slow())
                        .filter(slow -> !story.has(OutageClaim.Candidacies.class))
                        .flatMap(this::timeAmongNodes))
                .flatMap(this::bottleneck)
                .or(() -> overload(time))
                .or(this::shortElectionTimeout)
                .or(() -> failover(outage));
    }

    /**
     * Blames a growing queue. This needs no critical path, which is missing if no request of the
     * wait was answered.
     */
    private Optional<String> overload(Interval time) {
        if (!(isQueueGrowing() && judged.faults().isEmpty())) {
            return Optional.empty();
        }
        return story.all(Path.Queue.class)
                .filter(queue -> 3 * queue.longestNanos() > time.nanos())
                .findFirst()
                .map(queue -> queue.node() + " could not keep up: a message waited "
                        + SimTime.length(queue.longestNanos()) + " in its queue.")
                .or(this::longestQueue);
    }

    private Optional<String> longestQueue() {
        return judged.dossier().load().nodes().stream()
                .max(Comparator.comparingInt(node -> Collections.max(node.longestQueues())))
                .map(node -> node.node() + " could not keep up: up to "
                        + Digits.grouped(Collections.max(node.longestQueues()))
                        + " messages waited in its queue.");
    }

    private boolean isQueueGrowing() {
        return Findings.number(judged, Measures.QUEUE_GROWTH) > 0;
    }

    private boolean waitedForTimer(Interval time) {
        return story.all(TimeSpent.class)
                .map(spent -> spent.parts().getFirst())
                .anyMatch(part -> part.kind() == Kind.TIMER && 2 * part.nanos() > time.nanos());
    }

    /**
     * The time that a slow operation spent among the nodes, if that was most of it. A story omits a
     * critical path that leads through other requests, as with batches.
     */
    private Optional<TimeSpent> timeAmongNodes(Operation slow) {
        Dossier run = judged.dossier().part(slow);
        List<Part> parts = new ArrayList<>();
        CriticalPaths.of(
                run.trace(),
                run.timeline(),
                Map.of(slow.id(), slow.invokedNanos()),
                (id, all) -> parts.addAll(all));
        parts.removeIf(part -> !run.shard().nodes().containsAll(part.parties()));
        return 2 * parts.stream().mapToLong(Part::nanos).sum() > slow.latencyNanos()
                ? Optional.of(new TimeSpent(slow.returnedNanos(), slow, parts))
                : Optional.empty();
    }

    /**
     * The resource that took most of an operation's time; empty if the operation mainly waited for
     * timers.
     */
    private Optional<String> bottleneck(TimeSpent spent) {
        Kind kind = spent.parts().stream()
                .map(AnswerReasons::resource)
                .max(Comparator.comparingLong(resource ->
                        parts(spent, resource).mapToLong(Part::nanos).sum()))
                .orElse(Kind.OTHER);
        if (kind == Kind.TIMER || kind == Kind.OTHER) {
            return Optional.empty();
        }
        Part longest = parts(spent, kind).findFirst().orElseThrow();

        NodeId node = longest.parties().getFirst();
        String load = isQueueGrowing() ? " could not keep up" : " was busy";
        String cause = switch (longest.kind()) {
            case DISK_QUEUE ->
                node + "'s disk" + (hasDiskFault(node, spent) ? " had a fault" : load);
            case DISK ->
                hasDiskFault(node, spent)
                        ? node + "'s disk had a fault"
                        : "The main cost was writing to disk";
            case QUEUE -> node + load + (isRetried(node) ? " with requests and their retries" : "");
            case WORK -> "The main cost was processing";
            case PAUSE -> node + " was paused";
            default ->
                "The main cost was the network"
                        + (2 * longest.nanos() > spent.operation().latencyNanos()
                                ? " between " + NodeId.list(longest.parties())
                                : "");
        };
        return Optional.of(cause + ".");
    }

    private static Stream<Part> parts(TimeSpent spent, Kind resource) {
        return spent.parts().stream().filter(part -> resource(part) == resource);
    }

    private static Kind resource(Part part) {
        return switch (part.kind()) {
            case DISK_QUEUE -> Kind.DISK;
            case QUEUE -> Kind.WORK;
            default -> part.kind();
        };
    }

    private boolean isRetried(NodeId node) {
        return story.all(Path.Queue.class)
                .anyMatch(
                        queue -> queue.node().equals(node) && 2 * queue.outdated() > queue.taken());
    }

    private boolean hasDiskFault(NodeId node, TimeSpent spent) {
        return judged.timeline().faults().stream()
                .filter(strike ->
                        strike.overlapNanos(spent.operation().invokedNanos(), spent.atNanos()) > 0)
                .map(strike -> strike.began().description())
                .anyMatch(fault ->
                        fault.type() == FaultType.DISK && fault.parties().contains(node));
    }

    /**
     * Blames an election timeout so short that candidates stood again before the replies could
     * arrive. A granted vote shows that better than a refusal.
     */
    private Optional<String> shortElectionTimeout() {
        return lateReply(true).or(() -> lateReply(false));
    }

    private Optional<String> lateReply(boolean granted) {
        return story.all(RollCall.class)
                .filter(call -> story.has(OutageClaim.Candidacies.class)
                        && call.tooFew()
                        && call.peers().stream().allMatch(peer -> peer.delay() != null))
                .flatMap(call -> candidacyNanos(call).stream()
                        .flatMap(nanos -> call.peers().stream()
                                .filter(peer -> peer.why().isEmpty() == granted)
                                .flatMap(peer -> Stream.ofNullable(peer.delay()))
                                .filter(delay -> delay.nanos() > nanos)
                                .map(delay -> "Elections kept failing: " + call.caller()
                                        + " timed out after " + SimTime.length(nanos)
                                        + (granted ? ", but a vote" : ", but even a refusal")
                                        + " needed " + narrator.part(delay) + ".")))
                .findFirst();
    }

    /** The length of the caller's candidacy, if its next one followed at once. */
    private Optional<Long> candidacyNanos(RollCall call) {
        long midNanos = (call.atNanos() + call.untilNanos()) / 2;
        List<RoleSpan> roles = judged.timeline().roles().stream()
                .filter(role -> role.node().equals(call.caller()) && role.toNanos() > midNanos)
                .limit(2)
                .filter(role -> role.role().stands())
                .toList();
        return roles.size() == 2
                ? Optional.of(roles.get(1).fromNanos() - roles.get(0).fromNanos())
                : Optional.empty();
    }

    /**
     * The wait for the first leader, or for the successor of a lost one, if that or the retry after
     * it was most of the outage.
     */
    private Optional<String> failover(Outage outage) {
        Interval time = new Interval(outage.fromNanos(), outage.atNanos());
        ClusterTimeline timeline = judged.dossier().parts().stream()
                .filter(part -> part.shard().name().equals(outage.shard()))
                .findFirst()
                .orElse(judged.dossier())
                .timeline();
        List<RoleSpan> leaders = timeline.leaderships().stream()
                .filter(leadership -> leadership.fromNanos() <= time.toNanos())
                .toList();
        if (leaders.isEmpty()
                || story.has(OutageClaim.Candidacies.class)
                || new Claims(ShortAnswer.reasons(story.list()))
                        .all(RollCall.class)
                        .anyMatch(RollCall::tooFew)) {
            return Optional.empty();
        }
        RoleSpan next = leaders.getLast();
        if (leaders.size() == 1) {
            return Optional.of("The cluster had no leader until its first election ended at "
                            + SimTime.moment(next.fromNanos()) + ".")
                    .filter(text -> 2 * time.overlapNanos(0, next.fromNanos()) > time.nanos()
                            && timeline.faults().stream()
                                    .allMatch(strike -> strike.fromNanos() > next.fromNanos()));
        }
        RoleSpan former = leaders.get(leaders.size() - 2);
        List<Span<ProcessChanged>> stops = timeline.stops().stream()
                .filter(stop -> stop.overlapNanos(time.fromNanos(), next.fromNanos()) > 0)
                .toList();
        long faultCount = timeline.faults().stream()
                .filter(strike -> strike.overlapNanos(time.fromNanos(), time.toNanos()) > 0)
                .count();
        String timeOut = story.first(OutageClaim.TimedOut.class)
                .map(late -> ", after an election timeout")
                .orElse("");
        long sinceNanos;
        String fate;
        if (stops.size() == 1 && stops.getFirst().began().node().equals(former.node())) {
            sinceNanos = stops.getFirst().fromNanos();
            fate = stops.getFirst().began().change() == ProcessChanged.Change.PAUSED
                    ? " was paused"
                    : " went down";
        } else {
            sinceNanos = stops.isEmpty() ? cutOffNanos(former.node(), next.node()) : 0;
            fate = " was cut off";
        }
        long overlapNanos = time.overlapNanos(sinceNanos, next.fromNanos());
        boolean decisive = 2 * overlapNanos > time.nanos()
                || (overlapNanos > 0 && faultCount <= 1 && waitedForTimer(time));
        return decisive && former.contains(sinceNanos - 1)
                ? Optional.of("The leader " + former.node() + fate + ", and " + next.node()
                        + (next.node().equals(former.node()) ? " led again " : " took over ")
                        + SimTime.length(next.fromNanos() - sinceNanos) + " later" + timeOut + ".")
                : Optional.empty();
    }

    /** When a partition came between a leader and its successor; 0 if the story shows none. */
    private long cutOffNanos(NodeId leader, NodeId successor) {
        return story.all(RollCall.class)
                .flatMap(call -> call.peers().stream()
                        .filter(peer -> List.of(call.caller(), peer.node())
                                .containsAll(List.of(leader, successor))))
                .flatMap(peer -> Stream.ofNullable(peer.fault()))
                .filter(fault -> fault.description().type() == FaultType.PARTITION)
                .mapToLong(fault -> fault.atNanos())
                .min()
                .orElse(0);
    }
}
