package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.explain.Conclusion.Elections.StepDown;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of a story about who asked for votes and who led, in a stretch of time. */
record ElectionSteps(StoryBuilder story, long fromNanos, long toNanos) {
    private static final int AT_MOST = 3;

    private List<RoleSpan> within(List<RoleSpan> roles) {
        return roles.stream()
                .filter(role -> role.fromNanos() >= fromNanos && role.fromNanos() <= toNanos)
                .toList();
    }

    /** Tells who stood and who was elected; returns the longest time without a leader if that matters, and the nodes that never stood. */
    List<Path> tell() {
        StoryBuilder.last(within(story.timeline().leaderships()), AT_MOST)
                .forEach(role -> story.state(role.began()));
        Map<NodeId, List<RoleSpan>> candidacies = within(story.timeline().roles()).stream()
                .filter(span -> span.role().stands())
                .collect(Collectors.groupingBy(RoleSpan::node, TreeMap::new, Collectors.toList()));
        candidacies.values().stream()
                .filter(all -> all.size() > 1)
                .sorted(Comparator.comparingInt(all -> -all.size()))
                .limit(AT_MOST)
                .forEach(this::tellCandidate);
        Path.Leaderless longest = longestWithoutLeader();
        boolean served = story.part.history().operations().stream()
                .anyMatch(one -> one.ok()
                        && !one.isRead()
                        && one.invokedNanos() >= longest.atNanos()
                        && one.returnedNanos() <= longest.untilNanos());
        if (served
                || story.timeline().roles().isEmpty()
                || 4 * (longest.untilNanos() - longest.atNanos()) < toNanos - fromNanos) {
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

    private void tellCandidate(List<RoleSpan> candidacies) {
        RoleSpan last = candidacies.get(candidacies.size() - 1);
        long sinceNanos = candidacies.get(0).fromNanos();
        SortedSet<NodeId> voters = new TreeSet<>();
        for (Noted noted : story.trace().events().noted(Fact.Voted.class)) {
            if (noted.atNanos() >= sinceNanos
                    && noted.atNanos() <= toNanos
                    && ((Fact.Voted) noted.fact()).candidate().equals(last.node())) {
                voters.add(noted.node());
            }
        }
        // Nodes that look for a leader note their promises, not their votes.
        boolean notesVotes = last.role().kind() != RoleKind.LOOKING
                && story.trace().events().hasNoted(Fact.Voted.class);
        voters.remove(last.node());
        story.add(new Path.Stood(
                sinceNanos,
                last.fromNanos(),
                last.node(),
                candidacies.size(),
                last.role(),
                notesVotes ? List.copyOf(voters) : null));
    }

    private Optional<Path> voters(Set<NodeId> candidates, long sinceNanos) {
        List<NodeId> others = story.timeline().roles().stream()
                .map(RoleSpan::node)
                .distinct()
                .filter(node -> !candidates.contains(node))
                .filter(node -> story.timeline().stoppedNanos(node, fromNanos, toNanos) == 0)
                .filter(node -> story.timeline().leaderships().stream()
                        .noneMatch(led -> led.node().equals(node)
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
        for (RoleSpan led : story.timeline().leaderships()) {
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

    Conclusion conclusion() {
        List<RoleSpan> leaders = within(story.timeline().leaderships());
        SortedMap<Long, NodeId> began = new TreeMap<>();
        story.timeline().roles().stream()
                .filter(span -> span.role().stands() || span.leads())
                .forEach(span -> began.putIfAbsent(span.epoch(), span.node()));
        Map<StepDown, Long> counts = new LinkedHashMap<>();
        for (RoleSpan led : leaders) {
            if (led.ended() instanceof Noted end
                    && end.fact() instanceof Fact.Role next
                    && end.atNanos() <= toNanos) {
                long epoch = next.epoch();
                NodeId by = epoch > led.epoch() ? began.get(epoch) : null;
                boolean elected = leaders.stream()
                        .anyMatch(other -> other.node().equals(by) && other.epoch() == epoch);
                if (by != null || epoch == led.epoch()) {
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
}
