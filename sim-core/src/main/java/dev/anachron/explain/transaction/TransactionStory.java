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

/** The story of transactions that no journal has: the steps that their nodes noted. The verdict serves as the conclusion. */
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

    /** The steps of a transaction up to its last abort; but those after it, if another one read an aborted write. */
    private static List<Reported> otherAttempts(List<Reported> steps, List<Operation> involved) {
        int retry = steps.size();
        while (retry > 0
                && ((Fact.Progress) steps.get(retry - 1).noted().fact()).stage() != Stage.ABORTED) {
            retry--;
        }
        if (retry == 0 || retry == steps.size() || !steps.getFirst().operation().ok()) {
            return List.of();
        }
        Reported first = steps.getFirst();
        boolean seen = involved.stream()
                .flatMap(TransactionStory::actions)
                .anyMatch(read -> TransactionNames.writer(read).equals(name(first.noted()))
                        && actions(first.operation())
                                .noneMatch(write -> write.kind().writes()
                                        && write.writer().equals(read.writer())));
        return seen ? steps.subList(retry, steps.size()) : steps.subList(0, retry);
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
