package dev.anachron.explain.transaction;

import dev.anachron.explain.Claim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.WorkloadStory;

import dev.anachron.check.Dossier;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.Reported;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Map;

/** The story of transactions that no journal has: the steps that their nodes noted. Its verdict is its conclusion. */
public final class TransactionStory {
    private TransactionStory() {}

    /** Facts do not name attempts, so aborted ones are told, too. */
    public static List<Claim> of(List<Operation> blamed, StoryBuilder story) {
        Dossier run = story.part;
        Map<String, Operation> byName = TransactionNames.of(run.history());
        boolean told = false;
        for (Noted noted : run.trace().events().noted(Fact.Progress.class)) {
            Fact.Progress progress = (Fact.Progress) noted.fact();
            Operation operation =
                    byName.get(TransactionNames.of(progress.client(), progress.serial()));
            if (operation != null && blamed.contains(operation)) {
                story.add(new Reported(
                        new Named(TransactionNumbers.of(run).of(operation.id()), operation),
                        noted));
                story.goBackFrom(noted);
                told = true;
            }
        }
        if (!told) {
            return WorkloadStory.of(blamed, story);
        }
        long sinceNanos =
                blamed.stream().mapToLong(Operation::invokedNanos).min().orElseThrow();
        boolean lost = blamed.stream().anyMatch(Durability.lost(run)::contains);
        return story.end(
                sinceNanos,
                lost ? run.trace().events().endNanos() : story.latestNanos(sinceNanos),
                null);
    }
}
