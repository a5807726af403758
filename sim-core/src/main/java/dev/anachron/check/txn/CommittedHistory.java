package dev.anachron.check.txn;

import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The history of transactions as the store knows it: each ends at its commit, whether its answer
 * came late or never.
 */
public final class CommittedHistory {
    private static final Dossier.Question<History> QUESTION = CommittedHistory::find;

    private record Commit(long atNanos, Value answer) {}

    private CommittedHistory() {}

    public static History of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static History find(Dossier run) {
        Map<String, List<Commit>> commits = new LinkedHashMap<>();
        for (Noted noted : run.trace().events().noted(Fact.Progress.class)) {
            Fact.Progress step = (Fact.Progress) noted.fact();
            if (step.answer() instanceof Value.Actions) {
                commits.computeIfAbsent(
                                TransactionNames.of(step.client(), step.serial()),
                                _ -> new ArrayList<>(1))
                        .add(new Commit(noted.atNanos() + step.waitNanos(), step.answer()));
            }
        }
        List<Operation> all = new ArrayList<>();
        TransactionNames.of(run.history())
                .forEach((name, transaction) ->
                        all.add(ended(transaction, commits.getOrDefault(name, List.of()))));
        return run.history().with(all);
    }

    /**
     * A transaction that was executed twice has no single moment of commit, so it stays as its
     * client saw it.
     */
    private static Operation ended(Operation transaction, List<Commit> commits) {
        if (commits.isEmpty()) {
            return transaction;
        }
        Value answer = transaction.ok() ? transaction.value() : commits.getFirst().answer;
        if (commits.stream().anyMatch(commit -> !commit.answer.equals(answer))) {
            return transaction;
        }
        long atNanos = commits.getFirst().atNanos;
        return new Operation(
                transaction.id(),
                transaction.client(),
                transaction.process(),
                transaction.command(),
                transaction.invokedNanos(),
                transaction.ok() ? Math.min(atNanos, transaction.returnedNanos()) : atNanos,
                Outcome.OK,
                answer,
                transaction.version(),
                transaction.position(),
                transaction.servedBy());
    }
}
