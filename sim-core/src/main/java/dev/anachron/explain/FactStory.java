package dev.anachron.explain;

import dev.anachron.check.invariant.Roles;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The story of a broken invariant: the facts that contradict it, and the leaders before them. */
final class FactStory {
    private static final int LEADERS_AT_MOST = 3;

    private FactStory() {}

    /** Tells of some facts; the last one broke the invariant. */
    static List<Claim> of(List<Noted> facts, StoryBuilder story) {
        long endNanos = facts.stream().mapToLong(Noted::atNanos).max().orElseThrow();
        return of(facts, new Conclusion.Broken(endNanos, facts), story);
    }

    /** Tells of the facts that lead to a conclusion. */
    static List<Claim> of(List<Noted> facts, Conclusion conclusion, StoryBuilder story) {
        long endNanos = conclusion.atNanos();
        List<Noted> elections = story.timeline().leaderships().stream()
                .map(Span::began)
                .filter(noted -> noted.atNanos() <= endNanos && !facts.contains(noted))
                .toList();
        StoryBuilder.last(elections, LEADERS_AT_MOST).forEach(story::state);
        tellRivals(facts.stream().filter(noted -> Roles.leads(noted.fact())).toList(), story);
        facts.forEach(story::state);
        facts.forEach(story::goBackFrom);
        return story.end(
                facts.stream().mapToLong(Noted::atNanos).min().orElse(0), endNanos, conclusion);
    }

    /** Tells of leaders of one epoch, and of the votes of each node that voted for several of them. */
    static void tellRivals(List<Noted> elections, StoryBuilder story) {
        elections.forEach(story::state);
        elections.stream()
                .flatMap(election -> votes(election, story.trace()))
                .collect(Collectors.groupingBy(Noted::node, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(votes -> votes.stream().map(Noted::fact).distinct().count() > 1)
                .flatMap(List::stream)
                .forEach(story::state);
    }

    /** The votes that a leader had got when it was elected. */
    static Stream<Noted> votes(Noted election, Trace trace) {
        return trace.of(Noted.class)
                .takeWhile(noted -> noted.atNanos() <= election.atNanos())
                .filter(noted -> noted.fact() instanceof Fact.Voted vote
                        && vote.candidate().equals(election.node())
                        && vote.epoch() == ((Fact.Role) election.fact()).epoch());
    }
}
