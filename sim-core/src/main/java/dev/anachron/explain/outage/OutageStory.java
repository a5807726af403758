package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Deadline;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Outlasted;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.explain.OutageClaim.TimeSpent;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Peer;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.coordination.SessionSteps;
import dev.anachron.explain.copy.NodeRules;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.Refusals;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Builds the story of a time in which a client was not served. It cuts that time into stretches in
 * which no fault, process or leader changed, explains the longest ones with {@link StretchStory},
 * and adds the elections and the client's timeouts.
 */
public record OutageStory(
        StoryBuilder story, NodeId client, Interval time, Outage.Kind kind, List<NodeId> replicas) {
    private static final int STRETCHES_AT_MOST = 3;
    private static final int EXAMINED_AT_MOST = 8;

    /** A story ends when its stretches cover this share of the outage. */
    private static final double COVERED_SHARE = 0.75;

    public List<Claim> tell() {
        List<Operation> late = requests()
                .filter(request -> request.ok()
                        && request.returnedNanos() > time.fromNanos()
                        && request.returnedNanos() <= time.toNanos()
                        && (spans(request) || Deadline.isMissed(request, story.part)))
                .toList();
        // One slow answer may explain most of the time.
        Optional<Operation> slow = late.stream()
                .filter(operation -> operation.invokedNanos() >= time.fromNanos()
                        && 2 * operation.latencyNanos() >= time.nanos())
                .max(Comparator.comparingLong(Operation::latencyNanos));
        tellSteppingDown();
        Optional<TimeSpent> spent = slow.flatMap(request -> timeSpent(request, story.part));
        boolean queued = spent.filter(path -> path.parts().getFirst().kind() == Kind.QUEUE)
                .isPresent();
        List<Stretch> stretches = stretches(queued);
        stretches.forEach(stretch -> stretch.claims().stream()
                .filter(claim -> !repeats(claim))
                .sorted(Comparator.comparing(claim -> claim instanceof RollCall))
                .forEach(story::add));
        spent.filter(path -> !retriedDuringFailover(path)).ifPresent(story::add);
        tellElections(
                slow.map(operation -> Exchange.of(operation, story.trace()).answeredNanos())
                        .orElse(time.toNanos()));
        tellGivingUp();
        SessionSteps.between(story.part, time.fromNanos(), time.toNanos(), client)
                .forEach(story::add);
        story.faults().driftingClocks().forEach(story::add);
        // Retries keep a queue long after the fault that began it.
        long sinceNanos = queued && story.steps().has(Path.Queue.class) ? 0 : time.fromNanos();
        Operation spanning = slow.filter(this::spans).orElse(null);
        Claim outage = new OutageClaim.Outage(
                time.toNanos(),
                time.fromNanos(),
                client,
                shard(),
                kind,
                replicas,
                spanning,
                stretches,
                lastsToEnd(),
                !late.isEmpty(),
                Refusals.reached(client, time, story.trace()));
        List<Claim> claims = story.end(sinceNanos, time.toNanos(), outage);
        outlasting().filter(_ -> spanning == null).ifPresent(claims::add);
        return claims;
    }

    private boolean lastsToEnd() {
        return time.toNanos() >= story.trace().endNanos()
                && requests()
                        .noneMatch(request ->
                                request.ok() && request.returnedNanos() >= time.toNanos());
    }

    /**
     * The request that waited over a quarter longer than the outage lasted. Answers to later
     * requests can end an outage before it returns.
     */
    private Optional<Outlasted> outlasting() {
        return requests()
                .filter(request -> time.contains(request.invokedNanos()))
                .map(request -> new Outlasted(
                        Math.min(request.returnedNanos(), story.part.endNanos()), request))
                .max(Comparator.comparingLong(Outlasted::nanos))
                .filter(wait -> 4 * wait.nanos() > 5 * time.nanos());
    }

    /** The requests of the outage's kind and keys, on all connections of the client. */
    private Stream<Operation> requests() {
        return story.part.byClient().getOrDefault(client.owner(), List.of()).stream()
                .filter(request -> kind.has(request)
                        && story.part
                                .load()
                                .isKeptBy(replicas, request.command().key()));
    }

    private boolean spans(Operation request) {
        return request.invokedNanos() == time.fromNanos()
                && request.returnedNanos() == time.toNanos();
    }

    /**
     * Follows the request that waited longest in a stretch, on the connection that this request
     * used.
     */
    private Stretch tell(Interval stretch) {
        ToLongFunction<Operation> waited = operation ->
                stretch.overlapNanos(operation.invokedNanos(), operation.returnedNanos());
        Optional<Operation> longest = requests()
                .filter(request -> waited.applyAsLong(request) > 0)
                // An open client's older request may wait for another reason, since later ones were
                // answered.
                .filter(request -> request.invokedNanos() >= time.fromNanos()
                        || time.fromNanos()
                                <= story.part.load().measuring().window().fromNanos())
                .max(Comparator.comparing(this::spans).thenComparingLong(waited));
        return new StretchStory(story, longest.map(Operation::client).orElse(client), stretch)
                .tell(longest);
    }

    /**
     * Whether most of the time went to retries during a failover. A client retries until a new
     * leader can answer, so its timer is only a symptom.
     */
    private boolean retriedDuringFailover(TimeSpent spent) {
        CriticalPaths.Part longest = spent.parts().getFirst();
        Interval secondHalf = new Interval(time.toNanos() - time.nanos() / 2, time.toNanos());
        return longest.kind() == Kind.TIMER
                && longest.parties().contains(spent.operation().client())
                && story.timeline().leaderships().stream()
                        .anyMatch(led -> secondHalf.contains(led.fromNanos()));
    }

    /**
     * The longest stretch for each reason, ordered by the total time of that reason. A wait in a
     * queue is one stretch.
     */
    public List<Stretch> stretches(boolean queued) {
        ClusterTimeline timeline = story.timeline();
        long[] cuts = Stream.of(timeline.faults(), timeline.stops(), timeline.leaderships())
                .flatMap(List::stream)
                .flatMapToLong(span -> LongStream.of(span.fromNanos(), span.toNanos()))
                .filter(nanos -> nanos > time.fromNanos() && nanos < time.toNanos())
                .filter(nanos -> !queued)
                .sorted()
                .distinct()
                .toArray();
        List<Interval> longest = IntStream.rangeClosed(0, cuts.length)
                .mapToObj(i -> new Interval(
                        i == 0 ? time.fromNanos() : cuts[i - 1],
                        i == cuts.length ? time.toNanos() : cuts[i]))
                .sorted(Comparator.comparingLong(interval -> -interval.nanos()))
                .limit(EXAMINED_AT_MOST)
                .toList();
        Map<List<Object>, List<Stretch>> byGist = new LinkedHashMap<>();
        long coveredNanos = 0;
        for (int i = 0; i < longest.size() && coveredNanos < COVERED_SHARE * time.nanos(); i++) {
            Stretch stretch = tell(longest.get(i));
            coveredNanos += stretch.time().nanos();
            stretch.claims().stream()
                    .findFirst()
                    .ifPresent(first -> byGist.computeIfAbsent(gist(first), _ -> new ArrayList<>())
                            .add(stretch));
        }
        return byGist.values().stream()
                .sorted(Comparator.comparingLong(alike -> -alike.stream()
                        .mapToLong(stretch -> stretch.time().nanos())
                        .sum()))
                .limit(STRETCHES_AT_MOST)
                .map(List::getFirst)
                .toList();
    }

    /** A key that is equal for claims that differ only in their parties and times. */
    public static List<Object> gist(Claim claim) {
        return claim instanceof RollCall call
                ? List.of(
                        call.what(),
                        call.peers().stream()
                                .map(Peer::fate)
                                .sorted()
                                .distinct()
                                .toList())
                : List.of(claim.getClass());
    }

    /** The critical path of an operation that succeeded. */
    public static Optional<TimeSpent> timeSpent(Operation operation, Dossier run) {
        List<TimeSpent> found = new ArrayList<>();
        CriticalPaths.of(
                run.trace(),
                run.timeline(),
                Collections.singletonMap(operation.id(), operation.invokedNanos()),
                (id, parts) -> {
                    // Another request may have ended the wait, but its timer did not cause it.
                    if (parts.stream()
                            .noneMatch(part -> part.kind() == Kind.TIMER
                                    && (!part.parties().contains(operation.client())
                                            || part.names().contains("NextOperation"))
                                    && !run.shard().nodes().containsAll(part.parties()))) {
                        found.add(new TimeSpent(operation.returnedNanos(), operation, parts));
                    }
                });
        return found.stream().filter(spent -> operation.latencyNanos() > 0).findFirst();
    }

    /**
     * Whether the story has this roll call already. Two stretches may call the roll of the same
     * requests.
     */
    private boolean repeats(Claim claim) {
        return claim instanceof RollCall call
                && story.steps()
                        .all(RollCall.class)
                        .anyMatch(earlier -> earlier.atNanos() == call.atNanos()
                                && earlier.caller().equals(call.caller())
                                && earlier.what().equals(call.what()));
    }

    /**
     * Tells why the leader stepped down, if it did. It may have done so before the client asked,
     * but after its last answer.
     */
    private void tellSteppingDown() {
        long sinceNanos = requests()
                .filter(Operation::ok)
                .mapToLong(Operation::returnedNanos)
                .filter(nanos -> nanos <= time.fromNanos())
                .max()
                .orElse(time.fromNanos());
        long ledNanos = story.timeline().leaderships().stream()
                .mapToLong(RoleSpan::fromNanos)
                .filter(nanos -> nanos <= time.fromNanos())
                .reduce(sinceNanos, Math::max);
        Interval searched = new Interval(ledNanos, time.toNanos());
        story.timeline().leaderships().stream()
                .filter(led -> led.ended() instanceof Noted && searched.contains(led.toNanos()))
                .limit(1)
                .forEach(led -> {
                    Noted end = (Noted) Objects.requireNonNull(led.ended());
                    new ElectionStory(story, time).ownSilence(led).forEach(story::add);
                    new NodeRules(story).tellRuleOf(end);
                    story.inputsBefore(end).stream()
                            .limit(1)
                            .forEach(input -> story.add(
                                    new OutageClaim.SteppedDown(end.atNanos(), end, input)));
                });
    }

    /**
     * Tells of the last request that the client gave up. A client that waits out its timeout makes
     * the outage outlast the fault.
     */
    private void tellGivingUp() {
        // An open client asks again while a request waits.
        boolean isOpenClient =
                requests().anyMatch(request -> !request.client().equals(client.owner()));
        requests()
                .filter(request -> !isOpenClient
                        && request.outcome() == Outcome.INFO
                        && request.returnedNanos() > time.fromNanos()
                        && request.returnedNanos() <= time.toNanos()
                        && time.toNanos() - request.returnedNanos()
                                < ClientDeadline.nanos(request, story.part.load()))
                .reduce((earlier, later) -> later)
                .ifPresent(operation -> story.add(
                        new ReplicationClaim.GaveUp(operation.returnedNanos(), operation)));
    }

    /**
     * The numbers of the inputs whose messages came from candidates. Only a refusal of such a
     * message is a refused vote.
     */
    private Set<Integer> candidatesRequests() {
        Set<NodeId> candidates = new LinkedHashSet<>();
        Set<Long> underWay = new LinkedHashSet<>();
        Set<Integer> inputs = new LinkedHashSet<>();
        // A proposer may give up in the very step in which it asks.
        Noted lastCandidacy = null;
        for (TraceEvent event : story.trace().events()) {
            if (event.atNanos() > time.toNanos()) {
                break;
            }
            switch (event) {
                case Noted noted
                when noted.fact() instanceof Fact.Role role -> {
                    if (role.stands()) {
                        candidates.add(noted.node());
                        lastCandidacy = noted;
                    } else {
                        candidates.remove(noted.node());
                    }
                }
                case Sent sent -> {
                    if (candidates.contains(sent.from())
                            || (lastCandidacy != null && lastCandidacy.cause() == sent.cause())) {
                        underWay.add(sent.id());
                    }
                }
                case Delivered got -> {
                    if (underWay.remove(got.id())) {
                        inputs.add(got.number());
                    }
                }
                default -> {}
            }
        }
        return inputs;
    }

    /**
     * Tells of the candidacies and new leaders. An election that began after the answer had left
     * did not delay it.
     */
    private void tellElections(long answeredNanos) {
        List<RoleSpan> standing = story.timeline().roles().stream()
                .filter(role -> role.role().stands() && time.contains(role.fromNanos()))
                .toList();
        if (!standing.isEmpty() && standing.getFirst().fromNanos() > answeredNanos) {
            return;
        }
        // A pre-vote, or a search for a leader, begins no epoch.
        Set<List<Object>> seenEpochs = new LinkedHashSet<>();
        List<RoleSpan> candidacies = story.timeline().roles().stream()
                .filter(role -> role.role().kind() == RoleKind.CANDIDATE
                        || role.role().kind() == RoleKind.PROPOSER)
                .filter(role -> seenEpochs.add(List.of(role.node(), role.epoch()))
                        && role.role().stands()
                        && time.contains(role.fromNanos()))
                .toList();
        List<NodeId> nodes =
                candidacies.stream().map(RoleSpan::node).distinct().sorted().toList();
        if (candidacies.stream().map(RoleSpan::epoch).distinct().count() > 2) {
            story.add(new OutageClaim.Candidacies(
                    candidacies.getFirst().fromNanos(),
                    time.toNanos(),
                    nodes,
                    candidacies.size(),
                    candidacies.getFirst().role().kind() == RoleKind.PROPOSER));
            Set<Integer> requests = candidatesRequests();
            Reasons refusals = new Reasons();
            Reasons.between(story.trace(), time.fromNanos(), time.toNanos()).stream()
                    .filter(reason ->
                            nodes.contains(reason.party()) && !reason.party().equals(reason.node()))
                    .filter(reason -> requests.contains(reason.cause()))
                    .forEach(reason -> refusals.add(reason, ""));
            refusals.refusals().stream()
                    .limit(1)
                    .filter(refused -> refused.count() > 1)
                    .forEach(story::add);
        } else if (!standing.isEmpty()) {
            List<Input> inputs = story.inputsBefore(standing.getFirst().began());
            // A timer that sets itself again is a period, and no timeout.
            if (inputs.size() > 1
                    && inputs.getFirst() instanceof TimerFired fired
                    && story.timeline()
                                    .stoppedNanos(fired.node(), fired.dueNanos(), fired.atNanos())
                            == 0
                    && inputs.get(1) instanceof Delivered setter) {
                story.add(new OutageClaim.TimedOut(
                        fired.atNanos(), fired.node(), fired.atNanos() - setter.atNanos()));
            }
        }
        List<RoleSpan> leaders = story.timeline().leaderships().stream()
                .filter(led -> time.contains(led.fromNanos()))
                .toList();
        StoryBuilder.last(leaders, 2).forEach(led -> story.state(led.began()));
    }

    /**
     * The name of the shard that did not answer. A story of transactions covers all shards, of
     * which only one may have been silent.
     */
    private String shard() {
        return story.part.parts().stream()
                .filter(part -> Outages.all(part).stream()
                        .anyMatch(outage -> outage.client().equals(client.owner())
                                && outage.time().overlapNanos(time.fromNanos(), time.toNanos())
                                        == time.nanos()))
                .findFirst()
                .orElse(story.part)
                .shard()
                .name();
    }
}
