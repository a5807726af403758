package dev.anachron.explain.story;

import dev.anachron.base.Version;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.invariant.NoExceptions;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.check.measure.BelatedWrites;
import dev.anachron.check.measure.DoubleClaims;
import dev.anachron.check.measure.EmptyReads;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.builder.FactStory;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.coordination.LockStory;
import dev.anachron.explain.coordination.SessionStory;
import dev.anachron.explain.coordination.WatchStory;
import dev.anachron.explain.copy.ChangesStory;
import dev.anachron.explain.copy.DivergenceStory;
import dev.anachron.explain.copy.EmptyReadStory;
import dev.anachron.explain.copy.ForeignMarkers;
import dev.anachron.explain.copy.LateWriteStory;
import dev.anachron.explain.copy.LossStory;
import dev.anachron.explain.copy.ReadStory;
import dev.anachron.explain.copy.ReturnedItemStory;
import dev.anachron.explain.copy.WorkloadStory;
import dev.anachron.explain.evidence.Proofs;
import dev.anachron.explain.transaction.TransactionStory;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Storm;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the story that fits the operations and facts of a verdict. */
final class EvidenceStories {
    private static final String DURABILITY = "durability";

    private EvidenceStories() {}

    static List<Claim> of(String subject, Verdict verdict, Dossier run, Causes causes) {
        if (subject.equals(Storm.PROMISE)) {
            return StormStory.of(new StoryBuilder(run, causes));
        }
        if (subject.equals(NoExceptions.NAME)) {
            return ExceptionStory.of(
                    run.trace().aftermath().exceptions().get(0), new StoryBuilder(run, causes));
        }
        List<Operation> blamed = Proofs.operations(verdict, run.history());
        if (Checkers.isOfSteps(subject)) {
            return FactStory.ofRule(subject, new StoryBuilder(run.part(verdict), causes));
        }
        if (IsolationChecker.judges(run.history())) {
            return blamed.isEmpty()
                    ? List.of()
                    : TransactionStory.of(
                            subject.equals(DURABILITY) ? blamed.subList(0, 1) : blamed,
                            new StoryBuilder(run, causes));
        }
        return ofShard(subject, blamed, verdict, run, new StoryBuilder(run.part(verdict), causes));
    }

    private static List<Claim> ofShard(
            String subject,
            List<Operation> blamed,
            Verdict verdict,
            Dossier run,
            StoryBuilder story) {
        List<Noted> facts = Proofs.facts(verdict);
        if (Checkers.OF_WORKLOADS.stream().anyMatch(checker -> checker.name().equals(subject))) {
            return WorkloadStory.of(blamed, story);
        } else if (Explanation.isAboutSessions(subject, run) && !facts.isEmpty()) {
            return SessionStory.of(facts, story);
        } else if (facts.size() == 2 && facts.get(0).fact() instanceof Fact.Event) {
            return ClockStory.of(facts.get(0), facts.get(1), story);
        } else if (subject.equals(EmptyReads.NAME) && !blamed.isEmpty()) {
            return EmptyReadStory.of(new EmptyReads().errors(story.part), story);
        } else if (subject.equals(ReturnedItems.NAME) && blamed.size() == 2) {
            return ReturnedItemStory.of(blamed.get(0), blamed.get(1), story);
        } else if (subject.equals(BelatedWrites.NAME) && blamed.size() == 3) {
            return LateWriteStory.of(blamed.get(0), blamed.get(1), blamed.get(2), story);
        } else if (subject.equals("convergence") && blamed.size() == 2) {
            return DivergenceStory.of(blamed.get(0), blamed.get(1), story);
        }
        List<Claim> special = blamed.isEmpty()
                ? ofHoldsOrOrders(facts, story)
                : subject.equals(DoubleClaims.NAME)
                        ? ChangesStory.ofDoubleClaim(blamed, story)
                        : ofLockOrWatch(blamed, story);
        if (!special.isEmpty()) {
            return special;
        }
        Optional<Operation> read = Proofs.wrongRead(blamed, story.part);
        if (read.isPresent()) {
            ForeignMarkers.of(read.get(), run).ifPresent(story::add);
            return showingFault(ReadStory.of(read.get(), blamed, story), verdict, story);
        }
        if (blamed.stream().anyMatch(one -> one.ok() && one.isRead() && one.servedBy() == null)) {
            return List.of(); // without its node, nothing is known about a read
        }
        return ofChanges(subject, blamed, verdict, story);
    }

    /** A fault may only have shifted the timing of the first breach. Then the largest one shows better what it did. */
    private static List<Claim> showingFault(
            List<Claim> first, Verdict verdict, StoryBuilder story) {
        Claims told = new Claims(first);
        List<Operation> largest = verdict.largest().stream()
                .flatMap(piece -> story.part.history().find(piece.operation()).stream())
                .filter(one -> one.ok() && one.servedBy() != null)
                .toList();
        if (largest.size() != 2
                || !told.has(Copy.Behind.class)
                || !told.has(Step.Fault.class)
                || hitsMessages(first)) {
            return first;
        }
        List<Claim> other =
                ReadStory.of(largest.get(1), largest, new StoryBuilder(story.part, story.causes));
        return hitsMessages(other) ? other : first;
    }

    private static boolean hitsMessages(List<Claim> story) {
        return new Claims(story).all(Path.Messages.class).anyMatch(some -> some.fault() != null);
    }

    private static List<Claim> ofChanges(
            String subject, List<Operation> blamed, Verdict verdict, StoryBuilder story) {
        List<Noted> facts = Proofs.facts(verdict);
        List<Operation> changes = blamed.stream()
                .filter(one -> one.ok() && !one.isRead() && one.servedBy() != null)
                .toList();
        Optional<Change> lost = Stream.concat(
                        changes.stream()
                                .filter(Durability.lost(story.part)::contains)
                                .map(Change::of),
                        verdict.evidence().stream()
                                .map(Evidence::entry)
                                .filter(entry -> !entry.equals(Version.NONE))
                                .map(entry -> new Change(entry, null, null)))
                .findFirst();
        boolean answerIsWrong = changes.size() > 1
                && !subject.equals(DURABILITY)
                && changes.stream().anyMatch(one -> one.command().answers());
        if (lost.isPresent() && !answerIsWrong) {
            return LossStory.of(lost.get(), story);
        }
        return !changes.isEmpty()
                ? ChangesStory.of(changes, story)
                : facts.isEmpty() ? List.of() : FactStory.of(facts, story);
    }

    private static List<Claim> ofHoldsOrOrders(List<Noted> facts, StoryBuilder story) {
        return facts.size() == 2 && facts.get(0).fact() instanceof Fact.Lease
                ? LockStory.ofTwoHolds(facts.get(0), facts.get(1), story)
                : GeneralsStory.of(facts, story);
    }

    private static List<Claim> ofLockOrWatch(List<Operation> blamed, StoryBuilder story) {
        Operation last = blamed.get(blamed.size() - 1);
        if (last.ok() && last.isRead() && last.servedBy() == null && Wakings.possible(story.part)) {
            return WatchStory.ofCopy(last, story);
        } else if (blamed.stream().allMatch(one -> one.command().locks() && one.ok())) {
            return LimitStories.ofPromises(story, new MutualExclusion());
        }
        return blamed.stream()
                .filter(FencedWrites::is)
                .reduce((one, later) -> later)
                .map(write -> LockStory.of(write, story))
                .orElse(List.of());
    }
}
