package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.check.measure.Waits;
import dev.anachron.explain.Conclusion.Elections.StepDown;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The story of something that did not happen: an answer, or a leader that lasts. It tells where each path ended. */
final class OutageStory {
    private static final int OF_A_KIND_AT_MOST = 3;

    /** What happened to fewer than one in this many requests or messages is left out. */
    static final int FEW = 20;

    private static final long SHORT_NANOS = 50 * SimTime.MILLI;

    private final StoryBuilder story;
    private final long fromNanos;
    private final long toNanos;

    private OutageStory(StoryBuilder story, long fromNanos, long toNanos) {
        this.story = story;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
    }

    static List<Claim> of(Waits.Wait wait, StoryBuilder story) {
        OutageStory outage = new OutageStory(story, wait.fromNanos(), wait.toNanos());
        NodeId client = wait.client();
        List<Path> seen = outage.tellPaths(client);
        return story.end(
                wait.fromNanos(),
                wait.toNanos(),
                client == null ? outage.elections() : outage.outage(client, seen));
    }

    /** Returns what describes most of the time: at the client, and then behind the nodes that it asked. */
    private List<Path> tellPaths(@Nullable NodeId client) {
        RequestPaths paths = new RequestPaths(story, client, fromNanos, toNanos);
        List<Path.Messages> ends = paths.messages.ends().stream()
                .filter(some -> some.end() != Path.End.UNDER_WAY)
                .filter(some -> some.end() != Path.End.LATE
                        || paths.messages.isNeeded(some)
                        || some.tookNanos() >= SHORT_NANOS)
                .toList();
        Predicate<Path.Messages> ofClient = some ->
                client != null && (some.from().contains(client) || some.to().contains(client));
        List<Path> atClient = tell(
                Stream.of(
                                ends.stream().filter(ofClient),
                                paths.unanswered().stream(),
                                paths.putOff().stream())
                        .<Path>flatMap(some -> some)
                        .sorted(Comparator.comparingLong(path -> -count(path))),
                OF_A_KIND_AT_MOST + 1);
        List<Path.Messages> between = ends.stream().filter(ofClient.negate()).toList();
        boolean needed = between.stream().anyMatch(paths.messages::isNeeded);
        List<Path> lost = tell(
                between.stream()
                        .filter(some -> !needed || mayConclude(some, paths))
                        .map(some -> some),
                OF_A_KIND_AT_MOST);
        List<Path> refused =
                tell(paths.reasons.refusals().stream().map(some -> some), OF_A_KIND_AT_MOST);
        List<Path> waited = client == null
                ? List.of()
                : tell(paths.reasons.waits().stream().map(some -> some), 2);
        List<Path> load = paths.load.claims();
        load.forEach(story::add);
        List<Path> leaderless = tellElections();
        if (client == null) {
            return List.of();
        }
        SessionSteps.between(story.part, fromNanos, toNanos, client).forEach(story::add);
        List<Path> seen = new ArrayList<>(
                !leaderless.isEmpty() && covers(leaderless.get(0), 2)
                        ? leaderless
                        : commonest(atClient, paths));
        boolean withoutLeader = !seen.isEmpty() && seen.get(0) instanceof Path.Leaderless;
        // That a node without a leader refuses clients is no news.
        List<Path> refusals = refused.stream()
                .filter(path -> covers(path, 4)
                        && !(withoutLeader && ((Path.Refused) path).askers().contains(client)))
                .toList();
        Optional<Path> lasting =
                refusals.stream().filter(path -> covers(path, 2)).findFirst();
        waited.stream()
                .filter(path -> withoutLeader || ((Path.Waited) path).nodes().contains(client))
                .reduce((one, other) ->
                        lasting.isEmpty() && other.atNanos() > one.atNanos() ? other : one)
                .ifPresent(seen::add);
        Stream<Path> confirmed = lost.stream()
                .filter(some -> paths.messages.isNeeded((Path.Messages) some))
                .sorted(Comparator.comparing(some -> withoutLeader && isToFormerLeader(some)));
        Stream.of(
                        load.stream(),
                        confirmed,
                        refusals.stream(),
                        lost.stream().filter(path -> covers(path, 4) && mayConclude(path, paths)))
                .flatMap(some -> some)
                .findFirst()
                .ifPresent(seen::add);
        Stream.concat(load.stream().filter(Path.Queue.class::isInstance), lasting.stream())
                .filter(path -> !seen.contains(path))
                .limit(1)
                .forEach(seen::add);
        tellOtherFaults(ends.stream().filter(paths.messages::isNeeded).toList(), seen);
        // A client whose request is still on its way, or with a node, has no reason to send
        // anything.
        paths.silence()
                .filter(silent -> ((Path.Silent) silent).paused()
                        || seen.stream()
                                .noneMatch(path ->
                                        isAwaited(path) && path.atNanos() < silent.untilNanos()))
                .ifPresent(silent -> {
                    story.add(silent);
                    seen.add(silent);
                });
        return seen;
    }

    /** One outage may have several faults, each for a part of its time. */
    private void tellOtherFaults(List<Path.Messages> ends, List<Path> seen) {
        for (Path.Messages some : ends) {
            if (seen.size() <= OF_A_KIND_AT_MOST + 1
                    && covers(some, 5)
                    && seen.stream()
                            .noneMatch(path -> path instanceof Path.Messages other
                                    && Objects.equals(other.fault(), some.fault()))) {
                story.add(some);
                seen.add(some);
            }
        }
    }

    /** What happened to most requests. A node's own reason says most, and an answer that puts the client off least. */
    private static List<Path> commonest(List<Path> atClient, RequestPaths paths) {
        List<Path> all =
                atClient.stream().filter(path -> mayConclude(path, paths)).toList();
        return all.stream()
                .filter(path -> 3 * count(path) > count(all.get(0)))
                .min(Comparator.comparingInt(path ->
                        path instanceof Path.Unanswered kept && !kept.what().isEmpty()
                                ? 0
                                : path instanceof Path.PutOff ? 2 : 1))
                .stream()
                .toList();
    }

    private static boolean isAwaited(Path path) {
        return path instanceof Path.Unanswered
                || (path instanceof Path.Messages some
                        && some.end() == Path.End.LATE
                        && some.tookNanos() > 0);
    }

    /** Whether a claim is about at least one such part of the outage. */
    private boolean covers(Path path, int parts) {
        return parts * (path.untilNanos() - path.atNanos()) >= toNanos - fromNanos;
    }

    /** A conclusion names no fault that other runs have shown to be needless. */
    private static boolean mayConclude(Path path, RequestPaths paths) {
        return !(path instanceof Path.Messages some)
                || some.fault() == null
                || paths.messages.isNeeded(some);
    }

    /** That the others could not reach the last leader says less than what else kept them from having a new one. */
    private boolean isToFormerLeader(Path path) {
        return story.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() <= fromNanos)
                .reduce((one, later) -> later)
                .filter(led ->
                        ((Path.Messages) path).to().equals(List.of(led.began().node())))
                .isPresent();
    }

    private List<Path> tell(Stream<Path> paths, int atMost) {
        // What begins in the last moments belongs to the recovery.
        List<Path> all = paths.filter(
                        path -> toNanos - path.atNanos() >= (toNanos - fromNanos) / FEW)
                .toList();
        long most = all.stream().mapToLong(OutageStory::count).max().orElse(0);
        List<Path> told = all.stream()
                .filter(path -> FEW * count(path) >= most || path.equals(all.get(0)))
                .limit(atMost)
                .toList();
        told.forEach(story::add);
        return told;
    }

    private static long count(Path path) {
        if (path instanceof Path.Messages messages) {
            return messages.count();
        } else if (path instanceof Path.Refused refused) {
            return refused.count();
        } else if (path instanceof Path.PutOff answers) {
            return answers.count();
        }
        return path instanceof Path.Unanswered requests ? requests.count() : 1;
    }

    private List<Span<Noted>> within(List<Span<Noted>> roles) {
        return roles.stream()
                .filter(role -> role.fromNanos() >= fromNanos && role.fromNanos() <= toNanos)
                .toList();
    }

    /** Tells who stood and who was elected; returns the longest time without a leader if that matters, and that nobody stood if so. */
    private List<Path> tellElections() {
        StoryBuilder.last(within(story.timeline().leaderships()), OF_A_KIND_AT_MOST)
                .forEach(role -> story.state(role.began()));
        Map<NodeId, List<Noted>> candidacies = within(story.timeline().roles()).stream()
                .map(Span::began)
                .filter(noted -> Roles.stands(role(noted)))
                .collect(Collectors.groupingBy(Noted::node, TreeMap::new, Collectors.toList()));
        candidacies.values().stream()
                .filter(all -> all.size() > 1)
                .sorted(Comparator.comparingInt(all -> -all.size()))
                .limit(OF_A_KIND_AT_MOST)
                .forEach(this::tellCandidate);
        Path.Leaderless longest = longestWithoutLeader();
        boolean served = story.part.history().operations().stream()
                .anyMatch(one -> one.ok()
                        && !one.isRead()
                        && one.invokedNanos() >= longest.atNanos()
                        && one.returnedNanos() <= longest.untilNanos());
        if (served || story.timeline().roles().isEmpty() || !covers(longest, 4)) {
            return List.of();
        }
        story.add(longest);
        boolean never = candidacies.isEmpty() && story.timeline().leaderships().isEmpty();
        Optional<Path> voters =
                never || candidacies.values().stream().anyMatch(all -> all.size() > 2)
                        ? voters(candidacies.keySet(), longest.atNanos())
                        : Optional.empty();
        voters.ifPresent(story::add);
        return Stream.concat(Stream.of(longest), voters.filter(path -> never).stream())
                .toList();
    }

    private void tellCandidate(List<Noted> candidacies) {
        Noted last = candidacies.get(candidacies.size() - 1);
        long sinceNanos = candidacies.get(0).atNanos();
        SortedSet<NodeId> voters = new TreeSet<>();
        for (Noted noted : story.trace().events().noted(Fact.Voted.class)) {
            if (noted.atNanos() >= sinceNanos
                    && noted.atNanos() <= toNanos
                    && ((Fact.Voted) noted.fact()).candidate().equals(last.node())) {
                voters.add(noted.node());
            }
        }
        boolean notesVotes = !voters.isEmpty();
        voters.remove(last.node());
        story.add(new Path.Stood(
                sinceNanos,
                last.atNanos(),
                last.node(),
                candidacies.size(),
                role(last),
                notesVotes ? List.copyOf(voters) : null));
    }

    private Optional<Path> voters(Set<NodeId> candidates, long sinceNanos) {
        List<NodeId> others = story.timeline().roles().stream()
                .map(role -> role.began().node())
                .distinct()
                .filter(node -> !candidates.contains(node))
                .filter(node -> story.timeline().stops().stream()
                        .noneMatch(stop -> stop.began().node().equals(node)
                                && stop.overlapNanos(fromNanos, toNanos) > 0))
                .filter(node -> story.timeline().leaderships().stream()
                        .noneMatch(led -> led.began().node().equals(node)
                                && led.overlapNanos(fromNanos, toNanos) > 0))
                .sorted()
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(new Path.NeverStood(sinceNanos, toNanos, others));
    }

    private Path.Leaderless longestWithoutLeader() {
        Path.Leaderless longest =
                new Path.Leaderless(fromNanos, fromNanos, story.part.shard().name());
        long sinceNanos = fromNanos;
        for (Span<Noted> led : story.timeline().leaderships()) {
            longest = longer(longest, sinceNanos, Math.min(led.fromNanos(), toNanos));
            sinceNanos = Math.max(sinceNanos, Math.min(led.toNanos(), toNanos));
        }
        return longer(longest, sinceNanos, toNanos);
    }

    private static Path.Leaderless longer(Path.Leaderless one, long sinceNanos, long untilNanos) {
        return untilNanos - sinceNanos > one.untilNanos() - one.atNanos()
                ? new Path.Leaderless(sinceNanos, untilNanos, one.shard())
                : one;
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
                story.part.shard().name(),
                seen,
                healedNanos >= fromNanos && healedNanos <= toNanos ? healedNanos : SimTime.NEVER,
                toNanos >= story.trace().events().endNanos()
                        && story.part.history().operations().stream()
                                .noneMatch(one -> one.ok()
                                        && one.client().equals(client)
                                        && one.returnedNanos() == toNanos));
    }

    private Conclusion elections() {
        List<Span<Noted>> leaders = within(story.timeline().leaderships());
        SortedMap<Long, NodeId> began = new TreeMap<>();
        story.timeline().roles().stream()
                .map(Span::began)
                .filter(noted -> Roles.stands(role(noted)) || role(noted).leads())
                .forEach(noted -> began.putIfAbsent(role(noted).epoch(), noted.node()));
        Map<StepDown, Long> counts = new LinkedHashMap<>();
        for (Span<Noted> led : leaders) {
            if (led.ended() instanceof Noted next && next.atNanos() <= toNanos) {
                long epoch = role(next).epoch();
                NodeId by = epoch > role(led.began()).epoch() ? began.get(epoch) : null;
                boolean elected = leaders.stream()
                        .anyMatch(other -> other.began().node().equals(by)
                                && role(other.began()).epoch() == epoch);
                if (by != null || epoch == role(led.began()).epoch()) {
                    counts.merge(new StepDown(by, elected, 0), 1L, Long::sum);
                }
            }
        }
        return new Conclusion.Elections(
                toNanos,
                fromNanos,
                story.part.shard().name(),
                leaders.size(),
                counts.entrySet().stream()
                        .map(one -> new StepDown(
                                one.getKey().by(), one.getKey().elected(), one.getValue()))
                        .sorted(Comparator.comparingLong(one -> -one.count()))
                        .limit(2)
                        .toList());
    }

    private static Fact.Role role(Noted noted) {
        return (Fact.Role) noted.fact();
    }
}
