package dev.anachron.run;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.histories.KnownOrder;
import dev.anachron.history.History;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.queue.UnorderedQueues;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Trait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges a history of single operations by the consistency models that need no trace.
 *
 * @param budget the budget of each search; null for the default
 */
public record ModelJudgement(History history, @Nullable Long budget) {
    /** The checkers of the models, in the order of the catalogue. */
    static final List<Checker> CHECKERS =
            Checkers.GENERAL.stream().filter(checker -> !checker.needsTrace()).toList();

    /**
     * Without recorded processes, each operation counts as one. Models about processes are skipped
     * above this number, since their work is cubic.
     */
    private static final int MOST_WITHOUT_PROCESSES = 200;

    /** The findings on a history that shows both real time and processes. */
    public List<Finding> findings(AskedPromises asked) {
        return findings(asked, KnownOrder.ALL);
    }

    /** The findings on a history that shows this much of the order of its operations. */
    List<Finding> findings(AskedPromises asked, KnownOrder order) {
        List<Checker> wanted = CHECKERS.stream()
                .filter(checker -> asked.includes(checker.promise(), true))
                .toList();
        if (wanted.isEmpty()) {
            return List.of();
        } else if (order.equals(KnownOrder.ALL)) {
            Map<Promise, Verdict> verdicts = withWholeOrder(asked);
            return Judgement.findings(
                    wanted, checker -> Objects.requireNonNull(verdicts.get(checker.promise())));
        }
        Map<Promise, Verdict> verdicts = withPartOfOrder(order);
        return Judgement.findings(wanted, checker -> provable(checker.promise(), verdicts, order));
    }

    private Map<Promise, Verdict> withWholeOrder(AskedPromises asked) {
        if (asked instanceof AskedPromises.Only(List<Promise> models)) {
            Map<Promise, Verdict> verdicts = verdicts(Lattice.related(models)::contains);
            // A weaker model may decide linearizability if its own search gave up.
            if (!asked.names(Promise.LINEARIZABLE)
                    || !LevelMap.hasStatus(verdicts, Promise.LINEARIZABLE, Status.UNKNOWN)) {
                return verdicts;
            }
        }
        return verdicts(_ -> true);
    }

    /**
     * The verdicts on a history that lacks real time or processes. Without real time, the models
     * that need it are missing.
     */
    private Map<Promise, Verdict> withPartOfOrder(KnownOrder order) {
        boolean tooMany =
                !order.processes() && history.operations().size() > MOST_WITHOUT_PROCESSES;
        Map<Promise, Verdict> verdicts = new LinkedHashMap<>(
                verdicts(model -> model.has(Trait.NEEDS_REAL_TIME) ? order.realTime() : !tooMany));
        for (Checker checker : CHECKERS) {
            if (!checker.promise().has(Trait.NEEDS_REAL_TIME)) {
                verdicts.putIfAbsent(checker.promise(), Verdict.unknown(KnownOrder.NO_PROCESSES));
            }
        }
        return CheckerRunner.closed(verdicts);
    }

    /** The part of a verdict that is certain, although the history lacks real time or processes. */
    private static Verdict provable(
            Promise model, Map<Promise, Verdict> verdicts, KnownOrder order) {
        Verdict verdict = verdicts.get(model);
        if (verdict == null) {
            Verdict sequential = Objects.requireNonNull(verdicts.get(Promise.SEQUENTIAL));
            return model == Promise.LINEARIZABLE && sequential.status() == Status.INVALID
                    ? LevelMap.includesBroken(Promise.SEQUENTIAL, sequential)
                    : Verdict.unknown(KnownOrder.NO_REAL_TIME);
        }
        if (order.processes()
                || !model.has(Trait.NEEDS_PROCESSES)
                || LevelMap.hasStatus(verdicts, Promise.LINEARIZABLE, Status.VALID)) {
            return verdict;
        }
        // Convergence is about the last read of each process, so not even its violation is certain.
        return verdict.status() == Status.INVALID && model != Promise.CONVERGENCE
                ? verdict
                : Verdict.unknown(KnownOrder.NO_PROCESSES);
    }

    private Map<Promise, Verdict> verdicts(Predicate<Promise> needed) {
        List<Checker> checkers = CHECKERS.stream()
                .filter(checker -> needed.test(checker.promise()))
                .map(checker -> budget == null ? checker : checker.within(budget))
                .toList();
        return history.operations().stream().anyMatch(Operations::takesAnyItem)
                ? UnorderedQueues.judge(checkers, history, budget)
                : CheckerRunner.judge(checkers, Dossier.of(history));
    }
}
