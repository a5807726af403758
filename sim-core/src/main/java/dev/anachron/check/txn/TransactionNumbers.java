package dev.anachron.check.txn;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers transactions T1, T2 … when they are first named, so that each has one name in all
 * verdicts and stories of a run.
 */
public final class TransactionNumbers {
    private static final Dossier.Question<TransactionNumbers> QUESTION =
            run -> new TransactionNumbers();

    private final Map<Integer, Integer> numbers = new LinkedHashMap<>();

    /** For the operations of a run. */
    public static TransactionNumbers of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** The number of a transaction, from 1. */
    public synchronized int of(int transaction) {
        return numbers.computeIfAbsent(transaction, _ -> numbers.size() + 1);
    }

    /**
     * Goes on with the numbers that verdicts gave, and numbers the rest of their evidence, so that
     * stories can be told in any order.
     */
    public void takeOver(TransactionNumbers given, List<Verdict> verdicts) {
        given.numbers.keySet().forEach(this::of);
        verdicts.stream()
                .flatMap(verdict -> verdict.evidence().stream())
                .mapToInt(Verdict.Evidence::operation)
                .filter(operation -> operation >= 0)
                .forEach(this::of);
    }
}
