package dev.anachron.run.queue;

import static dev.anachron.subject.Promise.CAUSAL;
import static dev.anachron.subject.Promise.CAUSAL_CONVERGENCE;
import static dev.anachron.subject.Promise.LINEARIZABLE;
import static dev.anachron.subject.Promise.PRAM;
import static dev.anachron.subject.Promise.SEQUENTIAL;

import dev.anachron.base.NodeId;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.run.queue.BagStep.Kind;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Judges a history of queues that may return their items in any order (bags). It first counts and
 * searches by the rules of bags. The usual checkers assume first in, first out, which a bag may
 * also do, so only their acceptance counts.
 */
public final class UnorderedQueues {

    private static final long BUDGET = 300_000;

    /** The views of all sessions together may have this many steps. */
    private static final long VIEWED_AT_MOST = 200_000;

    private static final Verdict OUT_OF_BUDGET =
            Verdict.unknown("Undecided: the search for an order had used up its budget.");
    private static final Verdict NOT_KNOWN = Verdict.unknown(
            "No breach was found, but the dequeues of an unordered queue do not tell which changes they saw.");

    private final History history;
    private final OperationWords words;
    private final List<BagStep> steps;
    private final long budget;

    private UnorderedQueues(History history, long budget) {
        this.history = history;
        this.words = history.words();
        this.steps = BagStep.of(history.operations());
        this.budget = budget;
    }

    /**
     * The verdicts of these checkers' models.
     *
     * @param budget the budget of each search; null for the default
     */
    public static Map<Promise, Verdict> judge(
            List<Checker> checkers, History history, @Nullable Long budget) {
        return new UnorderedQueues(history, budget == null ? BUDGET : budget).judge(checkers);
    }

    private Map<Promise, Verdict> judge(List<Checker> checkers) {
        Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
        checkers.forEach(checker -> verdicts.put(checker.promise(), NOT_KNOWN));
        for (Promise model : List.of(LINEARIZABLE, SEQUENTIAL, CAUSAL, PRAM)) {
            if (isUndecided(CheckerRunner.closed(verdicts), model)) {
                verdicts.put(model, asBags(model));
            }
        }
        // The reasons of the implied verdicts tell whether anything tested the promises about
        // reads.
        Map<Promise, Verdict> closed = CheckerRunner.closed(verdicts);
        List<Checker> rest = checkers.stream()
                .filter(checker -> isUndecided(closed, checker.promise())
                        || !ordersDequeues(checker.promise()))
                .filter(checker -> !checker.promise().equals(LINEARIZABLE)
                        || steps.stream().noneMatch(BagStep::takesAll))
                .toList();
        CheckerRunner.judge(rest, Dossier.of(history)).forEach((model, verdict) -> {
            if (verdict.status() == Status.VALID || !ordersDequeues(model)) {
                verdicts.put(model, verdict);
            }
        });
        return CheckerRunner.closed(verdicts);
    }

    private static boolean ordersDequeues(Promise model) {
        return List.of(LINEARIZABLE, SEQUENTIAL, CAUSAL, PRAM, CAUSAL_CONVERGENCE)
                .contains(model);
    }

    private static boolean isUndecided(Map<Promise, Verdict> verdicts, Promise model) {
        return verdicts.containsKey(model) && verdicts.get(model).status() == Status.UNKNOWN;
    }

    private Verdict asBags(Promise model) {
        return switch (model) {
            case LINEARIZABLE -> linearizable();
            case SEQUENTIAL -> sequential();
            default -> inViews(model.equals(CAUSAL));
        };
    }

    /** A history is linearizable if each of its queues is. */
    private Verdict linearizable() {
        Map<String, List<Operation>> queues = history.operations().stream()
                .collect(Collectors.groupingBy(
                        operation -> operation.command().key(), TreeMap::new, Collectors.toList()));
        Verdict holds = holds("Every operation fits an order of single steps on a bag of items.");
        String noOrder = "No order lets each operation take effect between its call and its return";
        List<Verdict> verdicts = new ArrayList<>();
        for (List<Operation> queue : queues.values()) {
            List<BagStep> inQueue = BagStep.of(queue);
            Counting counting = new Counting(inQueue, words);
            verdicts.add(counting.inRealTime()
                    .orElseGet(() ->
                            counting.isComplete() ? holds : search(inQueue, true, holds, noOrder)));
        }
        return Collections.max(verdicts, Comparator.comparing(Verdict::status));
    }

    private Verdict sequential() {
        return new Counting(steps, words)
                .inAnyOrder()
                .orElseGet(() -> search(
                        steps,
                        false,
                        holds("All operations fit one order that keeps that of every client."),
                        "No order of all operations keeps that of every client"));
    }

    private Verdict inViews(boolean causal) {
        List<NodeId> sessions = steps.stream()
                .filter(step -> step.kind() == Kind.TAKE || step.kind() == Kind.EMPTY)
                .map(step -> step.operation().client())
                .distinct()
                .toList();
        if ((long) sessions.size() * steps.size() > VIEWED_AT_MOST) {
            return OUT_OF_BUDGET;
        }
        Verdict holds = holds("Each client's answers fit an order of all changes.");
        String rule = causal ? "causes before their effects" : "that of every client";
        Verdict verdict = holds;
        for (NodeId session : sessions) {
            View view = View.of(session, steps, causal);
            Verdict viewVerdict = new Counting(view.steps(), words).inAnyOrder().orElseGet(() -> {
                String noOrder =
                        "In " + session.owner() + "'s view, no order of the changes keeps " + rule;
                Verdict found = search(view.steps(), false, holds, noOrder);
                return (found.status() == Status.VALID ? view.fitProves() : view.noneProves())
                        ? found
                        : NOT_KNOWN;
            });
            if (viewVerdict.status() == Status.INVALID || viewVerdict.equals(OUT_OF_BUDGET)) {
                return viewVerdict;
            }
            verdict = viewVerdict.status() == Status.UNKNOWN ? viewVerdict : verdict;
        }
        return verdict;
    }

    private Verdict search(List<BagStep> some, boolean realTime, Verdict holds, String noOrder) {
        BagSearch search = new BagSearch(some, realTime);
        SearchResult result = search.run(budget);
        if (result != SearchResult.NONE) {
            return result == SearchResult.FITS ? holds : OUT_OF_BUDGET;
        }
        BagStep stuck =
                Collections.min(search.stuck(), Comparator.comparingLong(BagStep::answered));
        return Breach.of(
                noOrder + " and gives these answers. The longest attempt ends before "
                        + words.text(stuck.operation()) + ".",
                stuck,
                some.stream()
                        .sorted(Comparator.comparingInt(step -> Math.abs(step.id() - stuck.id()))),
                words);
    }

    /**
     * The verdict on a model that holds; untested if no answer could be wrong. A drain of unknown
     * outcome explains any empty answer.
     */
    private Verdict holds(String reason) {
        boolean excused =
                steps.stream().anyMatch(step -> step.kind() == Kind.MAYBE_TAKE && step.takesAll());
        return steps.stream()
                        .anyMatch(step ->
                                step.kind() == Kind.TAKE || (step.kind() == Kind.EMPTY && !excused))
                ? Verdict.valid(reason)
                : Verdict.untested(
                        reason + " No dequeue had an answer that could have been wrong.");
    }
}
