package dev.anachron.check.txn;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The checker for one isolation level. It lets {@link IsolationJudge} judge all levels of a run
 * once, and returns its own level's verdict.
 */
public final class IsolationChecker implements Checker {
    /** The usual levels, from the strongest to the weakest. */
    public static final List<Checker> ALL = Isolation.USUAL.levels().stream()
            .map(level -> (Checker) new IsolationChecker(level.promise()))
            .toList();

    private static final Verdict NONE =
            Verdict.unknown("This is a promise about transactions, and there were none.");

    /** All levels are judged together, since one decides about others. */
    private static final Question<Map<Promise, Verdict>> VERDICTS = run -> {
        Recorded recorded = Recorded.of(run);
        Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
        IsolationJudge.judge(
                        recorded.transactions(),
                        List.of(),
                        IsolationJudge.BUDGET,
                        transaction -> TransactionNumbers.of(run)
                                .of(recorded.operation(transaction).id()))
                .forEach((level, verdict) ->
                        verdicts.put(level, placed(verdict, recorded::operation)));
        return verdicts;
    };

    private final Promise level;

    private IsolationChecker(Promise level) {
        this.level = level;
    }

    /** Whether a run's clients asked for transactions. */
    public static boolean judges(History history) {
        return TransactionContents.areTransactions(history);
    }

    @Override
    public Promise promise() {
        return level;
    }

    @Override
    public String definition() {
        return Isolation.of(level).definition();
    }

    /** Judges all shards together, since a transaction may span several. */
    @Override
    public Verdict judge(Dossier run) {
        return check(run);
    }

    @Override
    public Verdict check(Dossier run) {
        return judges(run.history()) ? run.answer(VERDICTS).getOrDefault(level, NONE) : NONE;
    }

    /**
     * Gives the evidence of a verdict the ids and times of the run's operations, in place of the
     * judge's numbers of transactions.
     */
    static Verdict placed(Verdict verdict, IntFunction<Operation> operations) {
        List<Evidence> evidence = verdict.evidence().stream()
                .map(piece -> placed(piece, operations.apply(piece.operation())))
                .toList();
        return new Verdict(verdict.status(), verdict.reason(), evidence, verdict.tested());
    }

    private static Evidence placed(Evidence piece, Operation operation) {
        return new Evidence(operation.id(), operation.invokedNanos(), piece.text());
    }
}
