package dev.anachron.explain;

import dev.anachron.trace.Reason;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import java.util.List;
import dev.anachron.history.Operation;
import java.util.stream.Stream;
import dev.anachron.check.Verdict;
import dev.anachron.check.measure.Waits;

/** Finds the stories of the longest waits of a run. */
public final class WaitStories {
    private WaitStories() {}

    /** Without the ways that break the limit by another outage: one that was over before, or that begins late in the told one. */
    static Causes ofToldWaits(String subject, Dossier run, Causes all) {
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
        List<Causes.Way> ways = all.ways().stream().filter(told::contains).toList();
        return ways.isEmpty() || ways.equals(all.ways())
                ? all
                : new Causes(ways, false, all.effective(), all.planned());
    }

    /** Several outages may have a fault in common, which is told once. */
    static List<Claim> ofWaits(String subject, Dossier run, Causes causes) {
        Dossier part = Waits.worstPart(subject, run);
        return part.trace().events().isEmpty()
                ? List.of()
                : Waits.longest(subject, part).stream()
                        .flatMap(wait ->
                                OutageStory.of(wait, new StoryBuilder(part, causes)).stream())
                        .distinct()
                        .toList();
    }

    /** Why an operation was answered no sooner, or not at all: the conclusion of its outage, or else what its node waited for. */
    public static List<Path> ofWait(Operation operation, Dossier run) {
        long untilNanos = Math.min(operation.returnedNanos(), run.trace().endNanos());
        Dossier part = run.part(Verdict.invalid(
                "", List.of(new Evidence(operation.id(), operation.invokedNanos(), ""))));
        List<Claim> story = OutageStory.of(
                new Waits.Wait(operation.client(), operation.invokedNanos(), untilNanos),
                new StoryBuilder(part, Causes.UNKNOWN));
        Stream<Path> awaited = Reasons.between(part.trace(), operation.invokedNanos(), untilNanos)
                .stream()
                .filter(reason -> reason.kind() == Reason.Kind.WAITS
                        && reason.node().equals(operation.servedBy())
                        && reason.party().equals(operation.client()))
                .reduce((one, later) -> later)
                .stream()
                .map(reason -> Reasons.claim(reason, ""));
        List<Path> seen = ((Conclusion.Outage) story.get(story.size() - 1)).seen();
        return Stream.concat(
                        seen.stream()
                                .filter(path -> !operation.ok()
                                        || path instanceof Path.Leaderless
                                        || path instanceof Path.PutOff),
                        awaited)
                .filter(path -> !(path instanceof Path.Silent))
                .toList();
    }
}
