package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.measure.Waits;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.history.Operation;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the stories of the longest waits of a run. */
public final class WaitStories {
    private WaitStories() {}

    /** Without the ways that break the limit by another outage: one that was over before, that begins late in the told one, or whose fault had no effect here. */
    public static Causes ofToldWaits(String subject, Dossier run, Causes all) {
        if (all.ways().size() < 2) {
            return all;
        }
        Dossier part = Waits.worstPart(subject, run);
        StoryBuilder story = new StoryBuilder(part, all);
        List<Causes.Way> told = Waits.longest(subject, part).stream()
                .filter(wait -> wait.client() != null)
                .flatMap(wait ->
                        story.ways(wait.fromNanos(), wait.fromNanos() + wait.nanos() / 2).stream())
                .toList();
        List<Integer> effective = run.timeline().faults().stream()
                .map(Span::began)
                .filter(all.effective())
                .map(all.planned()::applyAsInt)
                .toList();
        List<Causes.Way> ways = all.ways().stream()
                .filter(told::contains)
                .filter(way -> effective.containsAll(way.faults()))
                .toList();
        return ways.isEmpty() || ways.equals(all.ways())
                ? all
                : new Causes(ways, false, all.effective(), all.planned());
    }

    /** The story of the longest wait, which the causes are about. */
    public static List<Claim> ofWaits(String subject, Dossier run, Causes causes) {
        Dossier part = Waits.worstPart(subject, run);
        return part.trace().events().isEmpty()
                ? List.of()
                : Waits.longest(subject, part).stream()
                        .flatMap(wait -> tell(wait, new StoryBuilder(part, causes)).stream())
                        .toList();
    }

    /** If the told outage was over before any fault struck the running cluster: the longest one after that. */
    public static List<Claim> afterFault(
            String subject, OutageClaim.Outage told, Dossier run, Causes causes) {
        Dossier part = Waits.worstPart(subject, run);
        List<Span<FaultChanged>> strikes = part.timeline().faults().stream()
                .filter(strike -> strike.fromNanos() > 0 && causes.effective().test(strike.began()))
                .toList();
        if (strikes.isEmpty() || strikes.get(0).fromNanos() <= told.atNanos()) {
            return List.of();
        }
        Causes unknown = new Causes(List.of(), false, causes.effective(), causes.planned());
        return Waits.waits(subject, part).stream()
                .filter(wait -> strikes.stream()
                        .anyMatch(strike ->
                                strike.overlapNanos(wait.fromNanos(), wait.toNanos()) > 0))
                .filter(wait -> wait.fromNanos() > told.atNanos())
                .max(Comparator.comparingLong(Waits.Wait::nanos))
                .stream()
                .flatMap(wait -> tell(wait, new StoryBuilder(part, unknown)).stream())
                .filter(claim -> claim.atNanos() > told.atNanos())
                .toList();
    }

    private static List<Claim> tell(Waits.Wait wait, StoryBuilder story) {
        NodeId client = wait.client();
        return client == null
                ? new ElectionStory(story, wait.time()).tell()
                : new OutageStory(story, client, wait.time()).tell();
    }

    /** Why an operation was answered no sooner, or not at all: the conclusion of its outage, or else what its node waited for. */
    public static List<Path> ofWait(Operation operation, Dossier run) {
        long untilNanos = Math.min(operation.returnedNanos(), run.trace().endNanos());
        Dossier part = run.part(Verdict.invalid(
                "", List.of(new Evidence(operation.id(), operation.invokedNanos(), ""))));
        OutageClaim.Outage outage = new OutageStory(
                        new StoryBuilder(part, Causes.UNKNOWN),
                        operation.client(),
                        new Interval(operation.invokedNanos(), untilNanos))
                .conclusion();
        Stream<Path> awaited = Reasons.between(part.trace(), operation.invokedNanos(), untilNanos)
                .stream()
                .filter(reason -> reason.kind() == Reason.Kind.WAITS
                        && reason.node().equals(operation.servedBy())
                        && reason.party().equals(operation.client()))
                .reduce((one, later) -> later)
                .stream()
                .map(reason -> Reasons.claim(reason, ""));
        List<Path> seen = outage.byLength().stream()
                .limit(1)
                .flatMap(OutageClaim.Stretch::claims)
                .filter(Path.class::isInstance)
                .map(Path.class::cast)
                .toList();
        return Stream.concat(
                        seen.stream()
                                .filter(path -> !operation.ok()
                                        || path instanceof Path.Leaderless
                                        || path instanceof Path.PutOff),
                        awaited)
                .filter(path -> !(path instanceof Path.Silent || path instanceof Path.Asked))
                .toList();
    }

    /** The nodes that a story is about. One about transactions covers all shards. */
    public static List<NodeId> nodes(Dossier part) {
        return part.trace().shards().all().stream()
                .flatMap(shard -> shard.nodes().stream())
                .toList();
    }
}
