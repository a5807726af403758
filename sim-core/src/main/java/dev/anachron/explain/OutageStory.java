package dev.anachron.explain;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.Waits;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The story of something that did not happen: an answer, or a leader that lasts. Its steps tell where the paths ended. Its
 * conclusion has what the client met, what was awaited, and then the obstacles: load, the messages that each necessary
 * fault ended, and a refusal.
 */
final class OutageStory {
    private static final int OF_A_KIND_AT_MOST = 3;

    /** What happened to fewer than one in this many requests or messages is left out. */
    static final int FEW = 20;

    private static final long SHORT_NANOS = 50 * SimTime.MILLI;

    private final StoryBuilder story;
    private final long fromNanos;
    private final long toNanos;
    private final RequestPaths paths;
    private final List<Path.Messages> ends;
    private final List<Path.Messages> lost;
    private final List<Path.Refused> refused;
    private final List<Path> load;

    private OutageStory(Waits.Wait wait, StoryBuilder story) {
        this.story = story;
        this.fromNanos = wait.fromNanos();
        this.toNanos = wait.toNanos();
        this.paths = new RequestPaths(story, wait.client(), fromNanos, toNanos);
        this.ends = paths.messages.ends().stream()
                .filter(some -> some.end() != Path.End.UNDER_WAY)
                .filter(some -> some.end() != Path.End.LATE
                        || paths.messages.isNeeded(some)
                        || some.tookNanos() >= SHORT_NANOS)
                .toList();
        List<Path.Messages> between =
                ends.stream().filter(some -> !concerns(some, wait.client())).toList();
        boolean needed = between.stream().anyMatch(paths.messages::isNeeded);
        this.lost = tell(
                between.stream().filter(some -> !needed || mayConclude(some)), OF_A_KIND_AT_MOST);
        this.refused = tell(paths.reasons.refusals().stream(), OF_A_KIND_AT_MOST);
        this.load = paths.load.claims();
        load.forEach(story::add);
    }

    static List<Claim> of(Waits.Wait wait, StoryBuilder story) {
        OutageStory outage = new OutageStory(wait, story);
        ElectionSteps elections = new ElectionSteps(story, wait.fromNanos(), wait.toNanos());
        List<Path> leaderless = elections.tell();
        NodeId client = wait.client();
        return story.end(
                wait.fromNanos(),
                wait.toNanos(),
                client == null
                        ? elections.conclusion()
                        : outage.outage(client, outage.tellWait(client, leaderless)));
    }

    /** Tells what happened to the client; returns the claims for the conclusion. */
    private List<Path> tellWait(NodeId client, List<Path> leaderless) {
        List<Path.Repeated> requests = tell(
                Stream.concat(
                                ends.stream().filter(some -> concerns(some, client)),
                                paths.requests())
                        .sorted(Comparator.comparingLong(path -> -path.count())),
                OF_A_KIND_AT_MOST + 1);
        SessionSteps.between(story.part, fromNanos, toNanos, client).forEach(story::add);
        boolean withoutLeader = !leaderless.isEmpty() && covers(leaderless.get(0), 2);

        Set<Path> seen = new LinkedHashSet<>(withoutLeader ? leaderless : commonest(requests));
        seen.addAll(awaited(client, withoutLeader));
        boolean heldUp = withoutLeader
                || requests.stream().anyMatch(path -> !(path instanceof Path.Messages));
        List<Path> obstacles = obstacles(withoutLeader, heldUp);
        seen.addAll(obstacles);
        // That a node without a leader refuses clients is no news.
        refused.stream()
                .filter(path -> covers(path, obstacles.isEmpty() ? 4 : 2)
                        && !(withoutLeader && path.to().contains(client)))
                .findFirst()
                .ifPresent(seen::add);
        // A client whose request is still on its way, or with a node, has no reason to send
        // anything.
        paths.silence()
                .filter(silent -> silent.paused()
                        || ((seen.isEmpty()
                                        || silent.untilNanos() - silent.atNanos() >= SHORT_NANOS)
                                && requests.stream()
                                        .noneMatch(path -> isPending(
                                                path,
                                                (silent.atNanos() + silent.untilNanos()) / 2))))
                .ifPresent(seen::add);
        seen.forEach(story::add);
        return List.copyOf(seen);
    }

    /** What happened to most requests. A node's own reason says most, and an answer that puts the client off least. */
    private List<Path> commonest(List<Path.Repeated> requests) {
        List<Path.Repeated> all = requests.stream()
                .filter(path -> mayConclude(path) || covers(path, 2))
                .toList();
        return all.stream()
                .filter(path -> 3 * path.count() > all.get(0).count())
                .<Path>map(path -> path)
                .min(Comparator.comparingInt(path ->
                        path instanceof Path.Unanswered kept && !kept.what().isEmpty()
                                ? 0
                                : path instanceof Path.PutOff ? 2 : 1))
                .stream()
                .toList();
    }

    /** Without a leader, the commonest waits of nodes that lasted; otherwise what the client itself waited for in the end. */
    private List<Path.Waited> awaited(NodeId client, boolean withoutLeader) {
        List<Path.Waited> waits = paths.reasons.waits();
        List<Path.Waited> commonest = tell(waits.stream(), 2);
        if (!withoutLeader) {
            return waits.stream()
                    .filter(path -> path.by().contains(client))
                    .max(Comparator.comparingLong(Path::untilNanos))
                    .stream()
                    .toList();
        }
        List<Path.Waited> lasting =
                commonest.stream().filter(path -> covers(path, 2)).toList();
        return lasting.isEmpty()
                ? commonest.stream().max(Comparator.comparingLong(Path::atNanos)).stream()
                        .toList()
                : lasting;
    }

    /** The load, and the messages that the necessary faults ended. Other messages matter only if nodes held the client up. */
    private List<Path> obstacles(boolean withoutLeader, boolean heldUp) {

        Map<Optional<FaultChanged>, Path> byFault = new LinkedHashMap<>();
        Stream.of(
                        lost.stream()
                                .filter(paths.messages::isNeeded)
                                .sorted(Comparator.comparing(
                                        some -> withoutLeader && isToFormerLeader(some)))
                                .limit(load.isEmpty() ? 1 : 0),
                        ends.stream()
                                .filter(some -> paths.messages.isNeeded(some) && covers(some, 5)))
                .flatMap(some -> some)
                .forEach(some -> byFault.putIfAbsent(Optional.ofNullable(some.fault()), some));
        Stream<? extends Path> found = byFault.isEmpty()
                ? lost.stream()
                        .filter(some ->
                                heldUp && load.isEmpty() && covers(some, 4) && mayConclude(some))
                        .limit(1)
                : byFault.values().stream().limit(OF_A_KIND_AT_MOST);
        return Stream.of(
                        load.stream().limit(1),
                        load.stream().filter(Path.Queue.class::isInstance),
                        found.sorted(Comparator.comparingLong(Path::atNanos)))
                .<Path>flatMap(some -> some)
                .toList();
    }

    private static boolean concerns(Path.Messages some, @Nullable NodeId client) {
        return client != null && (some.by().contains(client) || some.to().contains(client));
    }

    private static boolean isPending(Path path, long atNanos) {
        return path.atNanos() < atNanos
                && (path instanceof Path.Unanswered
                        || (path instanceof Path.Messages some
                                && some.end() == Path.End.LATE
                                && some.untilNanos() + some.tookNanos() > atNanos));
    }

    /** Whether a claim is about at least one such part of the outage. */
    private boolean covers(Path path, int parts) {
        return parts * (path.untilNanos() - path.atNanos()) >= toNanos - fromNanos;
    }

    /** A conclusion names no fault that other runs have shown to be needless. */
    private boolean mayConclude(Path path) {
        return !(path instanceof Path.Messages some)
                || some.fault() == null
                || paths.messages.isNeeded(some);
    }

    /** That the others could not reach the last leader says less than what else kept them from having a new one. */
    private boolean isToFormerLeader(Path.Messages some) {
        return story.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() <= fromNanos)
                .reduce((one, later) -> later)
                .filter(led -> some.to().equals(List.of(led.began().node())))
                .isPresent();
    }

    /** Tells the first claims that are not rare, and returns them. What begins in the last moments belongs to the recovery. */
    private <P extends Path.Repeated> List<P> tell(Stream<P> claims, int atMost) {
        List<P> all = claims.filter(path -> toNanos - path.atNanos() >= (toNanos - fromNanos) / FEW)
                .toList();
        long most = all.stream().mapToLong(Path.Repeated::count).max().orElse(0);
        List<P> told = all.stream()
                .filter(path -> FEW * path.count() >= most || path.equals(all.get(0)))
                .limit(atMost)
                .toList();
        told.forEach(story::add);
        return told;
    }

    /** A story of transactions covers all shards, of which only one may have been silent. */
    private String shard(NodeId client) {
        return story.part.parts().stream()
                .filter(part -> Outages.of(part)
                        .byClient()
                        .getOrDefault(client, List.of())
                        .contains(new Interval(fromNanos, toNanos)))
                .findFirst()
                .orElse(story.part)
                .shard()
                .name();
    }

    private Conclusion outage(NodeId client, List<Path> seen) {
        long healedNanos = story.strikes(fromNanos, toNanos).stream()
                .mapToLong(Span::toNanos)
                .max()
                .orElse(SimTime.NEVER);
        return new Conclusion.Outage(
                toNanos,
                fromNanos,
                client,
                shard(client),
                seen,
                healedNanos >= fromNanos && healedNanos <= toNanos ? healedNanos : SimTime.NEVER,
                toNanos >= story.trace().endNanos()
                        && story.part.history().operations().stream()
                                .noneMatch(one -> one.ok()
                                        && one.client().equals(client)
                                        && one.returnedNanos() == toNanos));
    }
}
