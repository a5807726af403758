package dev.anachron.run;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.ids.UniqueIds;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.History;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.OverallVerdict;
import dev.anachron.run.queue.UnorderedQueues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a history of single operations against the consistency models that need no trace, and picks the findings that decide the exit code. */
public final class HistoryJudgement {
    /** The model that decides the exit code by default. */
    public static final String USUAL = "linearizable";

    private static final String SEQUENTIAL = "sequential";

    /** Without recorded processes, each operation counts as one. Models about processes are skipped above this number, since their work is cubic. */
    private static final int MOST_WITHOUT_PROCESSES = 200;

    private static final Verdict NO_COLLECTIONS = Verdict.unknown(
            "This is a promise about sets that only grow, queues that were emptied in the end, and"
                    + " counters that were read once more in the end; here is none.");

    /** The promises that decide instead of {@link #USUAL} if a history has their objects. */
    private static final List<String> BY_WORKLOAD = List.of(NothingLost.NAME, UniqueIds.NAME);

    private HistoryJudgement() {}

    /** The names of the checkers that need no run, in the order of the catalogue. */
    public static List<String> levels() {
        return Stream.concat(checkers(List.of()).stream().map(Checker::name), BY_WORKLOAD.stream())
                .toList();
    }

    /** The checkers with these names, or all checkers if the list is empty. */
    private static List<Checker> checkers(List<String> levels) {
        return Checkers.GENERAL.stream()
                .filter(checker -> !checker.needsTrace())
                .filter(checker -> levels.isEmpty() || levels.contains(checker.name()))
                .toList();
    }

    private static Map<String, Verdict> verdicts(
            History history, Predicate<String> needed, @Nullable Long budget) {
        List<Checker> checkers = checkers(List.of()).stream()
                .filter(checker -> needed.test(checker.name()))
                .map(checker -> budget == null ? checker : checker.within(budget))
                .toList();
        return history.operations().stream().anyMatch(Operations::takesAnyItem)
                ? UnorderedQueues.judge(checkers, history, budget)
                : CheckerRunner.judge(checkers, Dossier.of(history));
    }

    /**
     * Judges a history from a file, including {@link NothingLost}.
     *
     * @param levels the models to check; if empty, all that fit its objects
     * @param budget the budget of each search; null for the default
     */
    public static List<Finding> of(ReadHistory read, List<String> levels, @Nullable Long budget) {
        List<String> models =
                levels.stream().filter(level -> !BY_WORKLOAD.contains(level)).toList();
        List<Finding> findings = new ArrayList<>();
        if (levels.isEmpty() ? read.kept() != null : levels.contains(NothingLost.NAME)) {
            findings.add(
                    read.order().realTime()
                            ? kept(read.history(), read.kept())
                            : new Finding(
                                    NothingLost.NAME,
                                    NothingLost.PROMISE,
                                    Verdict.unknown(KnownOrder.NO_REAL_TIME)));
        }
        boolean hasIds = read.type() == ObjectType.UNIQUE_IDS;
        if (levels.isEmpty() ? hasIds : levels.contains(UniqueIds.NAME)) {
            findings.add(RecordedIds.unique(read));
        }
        if (levels.isEmpty() || !models.isEmpty()) {
            findings.addAll(
                    read.order().equals(KnownOrder.ALL)
                            ? of(read.history(), models, budget)
                            : withoutOrder(read, models, budget));
        }
        return hasIds ? RecordedIds.withTests(findings, read.history()) : findings;
    }

    /**
     * Judges a history.
     *
     * @param levels the models to check; all if empty
     * @param budget the budget of each search; null for the default
     */
    public static List<Finding> of(History history, List<String> levels, @Nullable Long budget) {
        Predicate<String> needed = name -> levels.isEmpty()
                || levels.contains(name)
                || Lattice.related(levels).contains(name);
        Map<String, Verdict> asked = verdicts(history, needed, budget);
        boolean weakerMayDecide = levels.contains(USUAL)
                && Objects.requireNonNull(asked.get(USUAL)).status() == Status.UNKNOWN;
        Map<String, Verdict> verdicts =
                weakerMayDecide ? verdicts(history, _ -> true, budget) : asked;
        return Judgement.findings(
                checkers(levels), checker -> Objects.requireNonNull(verdicts.get(checker.name())));
    }

    /** Judges a history that lacks real time or processes. A model that needs them can only be violated. */
    private static List<Finding> withoutOrder(
            ReadHistory read, List<String> levels, @Nullable Long budget) {
        KnownOrder order = read.order();
        boolean tooMany =
                !order.processes() && read.history().operations().size() > MOST_WITHOUT_PROCESSES;
        Map<String, Verdict> judged = new LinkedHashMap<>(verdicts(
                read.history(), name -> ofProcesses(name) ? !tooMany : order.realTime(), budget));
        levels().stream()
                .filter(HistoryJudgement::ofProcesses)
                .forEach(
                        name -> judged.putIfAbsent(name, Verdict.unknown(KnownOrder.NO_PROCESSES)));
        Map<String, Verdict> verdicts = CheckerRunner.closed(judged);
        return Judgement.findings(
                checkers(levels), checker -> provable(checker.name(), verdicts, order));
    }

    /** Whether a model is about the order of each process, and not about real time. */
    public static boolean ofProcesses(String model) {
        return model.equals(SEQUENTIAL) || Lattice.implied(SEQUENTIAL).contains(model);
    }

    private static Verdict provable(String model, Map<String, Verdict> verdicts, KnownOrder order) {
        Verdict verdict = verdicts.get(model);
        if (verdict == null) {
            Verdict weaker = Objects.requireNonNull(verdicts.get(SEQUENTIAL));
            return model.equals(USUAL) && weaker.status() == Status.INVALID
                    ? Verdict.invalid(
                            "It includes " + SEQUENTIAL + ", which is violated: " + weaker.reason(),
                            weaker.evidence())
                    : Verdict.unknown(KnownOrder.NO_REAL_TIME);
        }
        Verdict strongest = verdicts.get(USUAL);
        if (order.processes() || (strongest != null && strongest.status() == Status.VALID)) {
            return verdict;
        }
        // Convergence is about the last read of each process, so not even a violation is certain.
        boolean uncertain = ofProcesses(model)
                ? verdict.status() != Status.INVALID
                : model.equals("convergence");
        return uncertain ? Verdict.unknown(KnownOrder.NO_PROCESSES) : verdict;
    }

    /**
     * The verdict on the promise of a store that only converges.
     *
     * @param kept the checker of that promise; null if there is no such promise for these objects
     */
    public static Finding kept(History history, @Nullable NothingLost kept) {
        return kept == null
                ? new Finding(NothingLost.NAME, NothingLost.PROMISE, NO_COLLECTIONS)
                : new Finding(kept.name(), kept.promise(), kept.check(Dossier.of(history)));
    }

    /**
     * The findings of the requested models. If none was requested, that of the workload if there is one,
     * otherwise that of {@link #USUAL}.
     *
     * @param asked the requested models
     */
    public static List<Finding> deciding(List<Finding> findings, List<String> asked) {
        String usual = findings.stream()
                .map(Finding::checker)
                .filter(BY_WORKLOAD::contains)
                .findFirst()
                .orElse(USUAL);
        return findings.stream()
                .filter(finding -> asked.isEmpty()
                        ? finding.checker().equals(usual)
                        : asked.contains(finding.checker()))
                .sorted(Comparator.comparingInt(finding -> asked.indexOf(finding.checker())))
                .toList();
    }

    public static Status worst(List<Finding> findings) {
        return OverallVerdict.of(findings).status();
    }
}
