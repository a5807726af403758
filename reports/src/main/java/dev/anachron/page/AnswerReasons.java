package dev.anachron.page;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.Copy;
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
import dev.anachron.report.Texts;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reasons with which a derived answer begins: the decisive steps of a story, or for a wait their summary. */
record AnswerReasons(Judged judged, Claims story, Narrator narrator) {
    private static final int PARTS_AT_MOST = 2;

    /** At most three sentences; none if the story's outcome says all. */
    List<String> sentences() {
        Claims steps = new Claims(ShortAnswer.reasons(story.list()));
        if (ShortAnswer.outcome(story.list()).orElse(null) instanceof Outage outage
                && !steps.has(CoordinationClaim.class)) {
            return ofWait(outage, steps);
        }
        return steps.list().stream()
                .filter(one -> !isConsequence(one, steps))
                .map(this::text)
                .toList();
    }

    /** Whether the reason is a failover, whose sentence names the fault. */
    boolean isFailover() {
        return story.last(Outage.class).flatMap(this::failover).isPresent();
    }

    private static boolean isConsequence(Claim claim, Claims steps) {
        return (claim instanceof OutageClaim.SteppedDown && steps.has(OutageClaim.Unheard.class))
                || (claim instanceof Copy.Behind behind
                        && behind.logged()
                        && steps.all(Copy.Rule.class)
                                .anyMatch(rule -> rule.reason().node().equals(behind.node())));
    }

    private List<String> ofWait(Outage outage, Claims steps) {
        Interval time = new Interval(outage.fromNanos(), outage.atNanos());

        return story.all(TimeSpent.class)
                .filter(spent -> 2 * spent.operation().latencyNanos() > time.nanos())
                .findFirst()
                .or(() -> Optional.ofNullable(outage.slow())
                        .filter(slow -> !story.has(OutageClaim.Candidacies.class))
                        .flatMap(this::amongNodes))
                .flatMap(this::bottleneck)
                .or(() -> overload(time))
                .or(this::shortTimeOut)
                .map(List::of)
                .or(() -> failover(outage)
                        .map(text -> Stream.concat(Stream.of(text), timer(time)).toList()))
                .orElseGet(() -> obstacles(steps, time));
    }

    /** No request of the wait may have been answered, so none has a critical path. */
    private Optional<String> overload(Interval time) {
        return story.all(Path.Queue.class)
                .filter(queue -> 3 * queue.longestNanos() > time.nanos()
                        && Findings.number(judged, "queue-growth") > 0
                        && judged.run().faults().isEmpty())
                .findFirst()
                .map(queue -> queue.node() + " could not keep up: a message waited "
                        + SimTime.length(queue.longestNanos()) + " in its queue.");
    }

    /** A wait that ended with a timer needs both what went wrong and the timer. */
    private List<String> obstacles(Claims steps, Interval time) {
        List<Claim> telling = steps.list().stream()
                .filter(one -> !(one instanceof TimeSpent)
                        && !(one instanceof RollCall call && isRoutine(call, time)))
                .toList();
        Stream<String> timer = timer(time).filter(text -> telling.size() < 2);
        List<String> all = Stream.concat(telling.stream().map(one -> dated(one, time)), timer)
                .toList();
        return all.isEmpty()
                ? steps.list().stream().map(one -> dated(one, time)).toList()
                : all;
    }

    /** The timer that took most of the wait, if one did. */
    private Stream<String> timer(Interval time) {
        return story.all(TimeSpent.class)
                .filter(spent -> spent.parts().get(0).kind() == Kind.TIMER
                        && 2 * spent.parts().get(0).nanos() > time.nanos())
                .limit(1)
                .map(spent -> Texts.sentence(spent(spent, spent.parts().subList(0, 1))));
    }

    private static boolean isRoutine(RollCall call, Interval time) {
        return !call.hasObstacle() && !call.peers().isEmpty() && isShort(call, time);
    }

    private static boolean isShort(RollCall call, Interval time) {
        return 2 * (call.untilNanos() - call.atNanos()) < time.nanos();
    }

    /** Without its time, a short wait would pass for the reason of a whole outage. */
    private String dated(Claim claim, Interval time) {
        return (claim instanceof RollCall call && isShort(call, time)
                        ? "At " + SimTime.moment(call.atNanos()) + ", "
                        : "")
                + text(claim);
    }

    /** A story omits a critical path that leads through other requests, as with batches. Its parts among nodes still count. */
    private Optional<TimeSpent> amongNodes(Operation slow) {
        Dossier run = judged.dossier().part(slow);
        List<Part> parts = new ArrayList<>();
        CriticalPaths.of(
                run.trace(),
                run.timeline(),
                Map.of(slow.id(), slow.invokedNanos()),
                (id, all) -> parts.addAll(all));
        parts.removeIf(one -> !run.shard().nodes().containsAll(one.parties()));
        return 2 * parts.stream().mapToLong(Part::nanos).sum() > slow.latencyNanos()
                ? Optional.of(new TimeSpent(slow.returnedNanos(), slow, parts))
                : Optional.empty();
    }

    /** The resource that took most of an operation's time; empty if the operation mainly waited for timers. */
    private Optional<String> bottleneck(TimeSpent spent) {
        Kind kind = spent.parts().stream()
                .map(AnswerReasons::resource)
                .max(Comparator.comparingLong(
                        one -> parts(spent, one).mapToLong(Part::nanos).sum()))
                .orElse(Kind.OTHER);
        if (kind == Kind.TIMER || kind == Kind.OTHER) {
            return Optional.empty();
        }
        Part longest = parts(spent, kind).findFirst().orElseThrow();
        List<Part> told = parts(spent, kind)
                .filter(one -> 4 * one.nanos() >= longest.nanos())
                .limit(PARTS_AT_MOST)
                .toList();
        NodeId node = longest.parties().get(0);
        String load =
                Findings.number(judged, "queue-growth") > 0 ? " could not keep up" : " was busy";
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
            default -> "The main cost was the network";
        };
        // Why a node needed the slow peer at all, such as a quorum of all replicas.
        String need = story.all(RollCall.class)
                .filter(call -> !call.what().isEmpty()
                        && 2 * (call.untilNanos() - call.atNanos()) > longest.nanos()
                        && (kind != Kind.NETWORK || longest.parties().contains(call.caller()))
                        && call.peers().stream()
                                .anyMatch(peer -> longest.parties().contains(peer.node())))
                .findFirst()
                .map(call -> "; " + call.caller() + " waited for " + call.what())
                .orElse("");
        return Optional.of(cause + ": " + spent(spent, told) + need + ".");
    }

    private static Stream<Part> parts(TimeSpent spent, Kind resource) {
        return spent.parts().stream().filter(one -> resource(one) == resource);
    }

    private static Kind resource(Part part) {
        return switch (part.kind()) {
            case DISK_QUEUE -> Kind.DISK;
            case QUEUE -> Kind.WORK;
            default -> part.kind();
        };
    }

    private String spent(TimeSpent spent, List<Part> parts) {
        Operation slow = spent.operation();
        return "one "
                + (slow.isRead()
                        ? "read"
                        : slow.command() instanceof Command.Write ? "write" : "request")
                + " needed "
                + parts.stream().map(narrator::part).collect(Collectors.joining(", and "));
    }

    private boolean isRetried(NodeId node) {
        return story.all(Path.Queue.class)
                .anyMatch(
                        queue -> queue.node().equals(node) && 2 * queue.outdated() > queue.taken());
    }

    private boolean hasDiskFault(NodeId node, TimeSpent spent) {
        return judged.dossier().timeline().faults().stream()
                .filter(strike ->
                        strike.overlapNanos(spent.operation().invokedNanos(), spent.atNanos()) > 0)
                .map(strike -> strike.began().description())
                .anyMatch(fault ->
                        fault.type() == FaultType.DISK && fault.parties().contains(node));
    }

    /** Candidates stood again before the votes could arrive. */
    private Optional<String> shortTimeOut() {
        return story.all(RollCall.class)
                .filter(call -> story.has(OutageClaim.Candidacies.class)
                        && call.tooFew()
                        && call.peers().stream().allMatch(peer -> peer.delay() != null))
                .flatMap(call -> candidacy(call).stream()
                        .flatMap(nanos -> call.peers().stream()
                                .flatMap(peer -> Stream.ofNullable(peer.delay()))
                                .filter(delay -> delay.nanos() > nanos)
                                .map(delay -> "Elections kept failing: " + call.caller()
                                        + " timed out after " + SimTime.length(nanos)
                                        + ", but a vote needed " + narrator.part(delay) + ".")))
                .findFirst();
    }

    /** The length of the caller's candidacy, if its next one followed at once. */
    private Optional<Long> candidacy(RollCall call) {
        long midNanos = (call.atNanos() + call.untilNanos()) / 2;
        List<RoleSpan> roles = judged.dossier().timeline().roles().stream()
                .filter(role -> role.node().equals(call.caller()) && role.toNanos() > midNanos)
                .limit(2)
                .filter(role -> role.role().stands())
                .toList();
        return roles.size() == 2
                ? Optional.of(roles.get(1).fromNanos() - roles.get(0).fromNanos())
                : Optional.empty();
    }

    /** The wait for the first leader, or for the successor of a lost one, if that or the retry after it was most of the outage. */
    private Optional<String> failover(Outage outage) {
        Interval time = new Interval(outage.fromNanos(), outage.atNanos());
        ClusterTimeline timeline = judged.dossier().parts().stream()
                .filter(part -> part.shard().name().equals(outage.shard()))
                .findFirst()
                .orElse(judged.dossier())
                .timeline();
        List<RoleSpan> leaders = timeline.leaderships().stream()
                .filter(led -> led.fromNanos() <= time.toNanos())
                .toList();
        if (leaders.isEmpty()
                || story.has(OutageClaim.Candidacies.class)
                || new Claims(ShortAnswer.reasons(story.list()))
                        .all(RollCall.class)
                        .anyMatch(RollCall::tooFew)) {
            return Optional.empty();
        }
        RoleSpan next = leaders.get(leaders.size() - 1);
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
        long strikes = timeline.faults().stream()
                .filter(strike -> strike.overlapNanos(time.fromNanos(), time.toNanos()) > 0)
                .count();
        String timeOut = story.first(OutageClaim.TimedOut.class)
                .map(late -> ", after an election time-out")
                .orElse("");
        long sinceNanos;
        String fate;
        if (stops.size() == 1 && stops.get(0).began().node().equals(former.node())) {
            sinceNanos = stops.get(0).fromNanos();
            fate = stops.get(0).began().change() == ProcessChanged.Change.PAUSED
                    ? " was paused"
                    : " went down";
        } else {
            sinceNanos = stops.isEmpty() ? cutOffNanos(former.node(), next.node()) : 0;
            fate = " was cut off by a partition";
        }
        long overlapNanos = time.overlapNanos(sinceNanos, next.fromNanos());
        boolean decisive = 2 * overlapNanos > time.nanos()
                || (overlapNanos > 0 && strikes <= 1 && timer(time).findAny().isPresent());
        return decisive && former.contains(sinceNanos - 1)
                ? Optional.of("The leader " + former.node() + fate + ", and " + next.node()
                        + (next.node().equals(former.node()) ? " led again " : " took over ")
                        + SimTime.length(next.fromNanos() - sinceNanos) + " later" + timeOut + ".")
                : Optional.empty();
    }

    /** When a partition came between a leader and its successor; 0 if the story shows none. */
    private long cutOffNanos(NodeId leader, NodeId successor) {
        return story.all(RollCall.class)
                .filter(call -> call.caller().equals(successor))
                .flatMap(call -> call.peers().stream())
                .filter(peer -> peer.node().equals(leader))
                .flatMap(peer -> Stream.ofNullable(peer.fault()))
                .filter(fault -> fault.description().type() == FaultType.PARTITION)
                .mapToLong(fault -> fault.atNanos())
                .min()
                .orElse(0);
    }

    private String text(Claim claim) {
        return narrator.sentence(claim).text();
    }
}
