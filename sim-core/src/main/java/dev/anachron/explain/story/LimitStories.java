package dev.anachron.explain.story;

import dev.anachron.base.Value;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.check.measure.BehindFor;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.BankChecker;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Claim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.coordination.LockStory;
import dev.anachron.explain.coordination.WatchStory;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.explain.outage.WaitStories;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.trace.AppliedEntries;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The stories of broken limits whose verdicts have only a number. Each is about an example of what was counted. */
final class LimitStories {
    private static final int PATHS_AT_MOST = 2;

    private LimitStories() {}

    /** Empty for a measure without such a story. */
    static List<Claim> of(String measure, Dossier run, Causes causes) {
        StoryBuilder story = new StoryBuilder(run, causes);
        Stream<Operation> operations = run.history().operations().stream();
        String whole = SelectedMeasure.wholeOf(measure);
        int dot = whole.indexOf('.');
        return switch (dot < 0 ? whole : whole.substring(0, dot)) {
            case "stale-reads",
                    "stale-share",
                    "staleness",
                    "within-versions",
                    "fresh-at",
                    "fresh-after" ->
                ofExample(stalest(run, SelectedMeasure.clientsOf(measure)), measure, story);
            case "siblings" ->
                ofExample(
                        operations
                                .filter(one -> siblings(one) > 1)
                                .max(Comparator.comparingInt(LimitStories::siblings)),
                        measure,
                        story);
            case "lost-updates" -> ofPromises(story, new MutualExclusion());
            case "lost-writes", "lost-items", "lost-additions" ->
                ofPromises(story, Checkers.DURABILITY);
            case "k", "delta" -> ofPromises(story, new Linearizable());
            case "surplus-additions" -> ofExample(surplus(run), measure, story);
            case "missing-money" -> ofPromises(story, BankChecker.ALL.toArray(new Checker[0]));
            case "refused-writes" ->
                operations
                        .filter(one -> one.outcome() == Outcome.FAIL && FencedWrites.is(one))
                        .findFirst()
                        .map(write -> LockStory.ofRefused(write, story))
                        .orElse(List.of());
            case "wake-ups", "woken-at-once" -> WatchStory.ofHerd(story);
            case "messages-per-operation", "server-messages-per-operation" ->
                ofTraffic(run.trace());
            case "converged-after", "ok-fraction", "longest-queue", "election-time" ->
                run.parts().size() > 1
                        ? List.of()
                        : WaitStories.ofWaits("unavailable-for", run, causes);
            case BehindFor.NAME -> run.parts().size() > 1 ? List.of() : ofLag(story);
            default -> List.of();
        };
    }

    private static Optional<Operation> stalest(Dossier run, String clients) {
        return Staleness.measured(run, clients).stream()
                .filter(ReadStaleness::stale)
                .max(Comparator.comparingInt(ReadStaleness::missedWrites)
                        .thenComparingLong(ReadStaleness::staleNanos))
                .map(ReadStaleness::read);
    }

    private static int siblings(Operation read) {
        return read.value() instanceof Value.Siblings all ? all.values().size() : 1;
    }

    /** The first read of a counter that shows more than all its additions of the run. */
    private static Optional<Operation> surplus(Dossier run) {
        Map<String, Long> added = new TreeMap<>();
        List<Operation> all = run.history().operations();
        all.stream()
                .filter(one -> Operations.delta(one) > 0)
                .forEach(one -> added.merge(one.command().key(), Operations.delta(one), Long::sum));
        return all.stream()
                .filter(one -> one.isRead()
                        && Operations.sum(one)
                                > added.getOrDefault(one.command().key(), Long.MAX_VALUE))
                .findFirst();
    }

    private static List<Claim> ofExample(
            Optional<Operation> example, String measure, StoryBuilder story) {
        return example.map(one -> EvidenceStories.of(
                        measure,
                        Verdict.invalid("", List.of(Evidence.of(one))),
                        story.part,
                        story.causes))
                .orElse(List.of());
    }

    /** The story of the first of these promises that is broken. */
    static List<Claim> ofPromises(StoryBuilder story, Checker... checkers) {
        for (Checker checker : checkers) {
            Verdict verdict = checker.judge(story.part);
            if (verdict.status() == Status.INVALID) {
                return EvidenceStories.of(checker.name(), verdict, story.part, story.causes);
            }
        }
        return List.of();
    }

    private static List<Claim> ofTraffic(Trace trace) {
        Map<String, Long> byType = new TreeMap<>();
        trace.of(Sent.class).forEach(sent -> byType.merge(sent.message().type(), 1L, Long::sum));
        return byType.entrySet().stream()
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .<Claim>map(most -> new NodeClaim.Traffic(
                        trace.endNanos(), trace.events().sent(), most.getKey(), most.getValue()))
                .stream()
                .toList();
    }

    private static List<Claim> ofLag(StoryBuilder story) {
        AppliedEntries.Behind behind = BehindFor.entries(story.trace()).behind();
        if (behind == null) {
            return List.of();
        }
        long endNanos = story.trace().endNanos();
        MessageEnds messages = new MessageEnds(story, endNanos);
        for (TraceEvent event : story.trace().events()) {
            messages.take(event);
            if (event instanceof Sent sent
                    && sent.to().equals(behind.node())
                    && sent.atNanos() >= behind.sinceNanos()) {
                messages.follow(sent);
            }
        }
        messages.ends().stream()
                .filter(messages::isNeeded)
                .limit(PATHS_AT_MOST)
                .forEach(story::add);
        Reasons.between(
                        story.trace(),
                        Math.max(
                                behind.sinceNanos(),
                                story.trace().lastFaultNanos().orElse(0)),
                        endNanos)
                .stream()
                .filter(reason -> reason.kind() == Reason.Kind.REFUSES
                        && reason.node().equals(behind.node())
                        && story.part.shard().nodes().contains(reason.party()))
                .reduce((one, later) -> later)
                .ifPresent(reason -> story.add(new NodeClaim.Refusal(reason.atNanos(), reason)));
        story.add(new NodeClaim.Lagging(
                endNanos, behind.node(), behind.entry(), behind.sinceNanos()));
        return story.end(behind.sinceNanos(), endNanos, null);
    }
}
