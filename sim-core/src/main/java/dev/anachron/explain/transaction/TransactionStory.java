package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.Reported;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.WorkloadStory;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds the story of transactions whose nodes keep no journal, from the progress that they noted.
 * It has no conclusion: the verdict is one.
 */
public final class TransactionStory {
    private TransactionStory() {}

    public static List<Claim> of(List<Operation> blamed, StoryBuilder story) {
        Dossier run = story.part;
        Map<String, Operation> byName = TransactionNames.of(run.history());
        List<Operation> involved = Stream.concat(blamed.stream(), overdrawer(blamed, byName))
                .distinct()
                .toList();
        involved.forEach(operation -> TransactionNumbers.of(run).of(operation.id()));
        List<Reported> steps = new ArrayList<>();
        for (Noted noted : run.trace().events().noted(Fact.Progress.class)) {
            Operation operation = byName.get(name(noted));
            if (operation != null && involved.contains(operation)) {
                steps.add(new Reported(
                        new Named(TransactionNumbers.of(run).of(operation.id()), operation),
                        noted));
            }
        }
        for (Operation operation : involved) {
            steps.removeAll(otherAttempts(
                    steps.stream()
                            .filter(step -> step.operation().equals(operation))
                            .toList(),
                    involved));
        }
        steps.forEach(story::add);
        steps.forEach(step -> story.goBackFrom(step.noted()));
        if (steps.isEmpty()) {
            return WorkloadStory.of(blamed, story);
        }
        long sinceNanos =
                involved.stream().mapToLong(Operation::invokedNanos).min().orElseThrow();
        boolean lost = blamed.stream().anyMatch(Losses.writes(run)::contains);
        return story.end(
                sinceNanos,
                lost ? run.trace().events().endNanos() : story.latestNanos(sinceNanos),
                null);
    }

    /** The transfer behind the overdrawn account that a single read saw. */
    private static Stream<Operation> overdrawer(
            List<Operation> blamed, Map<String, Operation> byName) {
        return actions(blamed.getFirst())
                .filter(seen -> blamed.size() == 1
                        && seen.value() instanceof Value.Int balance
                        && balance.number() < 0)
                .flatMap(seen -> Stream.ofNullable(byName.get(TransactionNames.writer(seen))))
                .limit(1);
    }

    /**
     * The steps to leave out of a retried transaction: its aborted attempts, or the final attempt
     * if another transaction read an aborted write.
     */
    private static List<Reported> otherAttempts(List<Reported> steps, List<Operation> involved) {
        int retryStart = steps.size();
        while (retryStart > 0
                && ((Fact.Progress) steps.get(retryStart - 1).noted().fact()).stage()
                        != Stage.ABORTED) {
            retryStart--;
        }
        if (retryStart == 0
                || retryStart == steps.size()
                || !steps.getFirst().operation().ok()) {
            return List.of();
        }
        Reported first = steps.getFirst();
        boolean abortedWriteRead = involved.stream()
                .flatMap(TransactionStory::actions)
                .anyMatch(read -> TransactionNames.writer(read).equals(name(first.noted()))
                        && actions(first.operation())
                                .noneMatch(write -> write.kind().writes()
                                        && write.writer().equals(read.writer())));
        return abortedWriteRead
                ? steps.subList(retryStart, steps.size())
                : steps.subList(0, retryStart);
    }

    private static String name(Noted noted) {
        Fact.Progress progress = (Fact.Progress) noted.fact();
        return TransactionNames.of(progress.client(), progress.serial());
    }

    private static Stream<Action> actions(Operation operation) {
        return operation.value() instanceof Value.Actions done
                ? done.actions().stream()
                : Stream.empty();
    }
}
