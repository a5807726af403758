package dev.anachron.generated;

import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Status;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * For small histories, the strongest models hold just when some order of the operations explains
 * all answers.
 */
final class BruteForceJudge implements Judge {
    /** Without the order of real time, only this many operations can be tried in every order. */
    private static final int FEW = 14;

    @Override
    public void judge(Result result, Findings findings) {
        List<Operation> operations = result.operations().stream()
                .filter(one -> one.ok() || (one.outcome() == Outcome.INFO && !one.isRead()))
                .toList();
        if (operations.isEmpty() || !result.onlyData() || !ValuesJudge.startsAlike(result)) {
            return;
        }
        if (result.transactions()) {
            if (operations.stream().anyMatch(one -> !one.ok() && ClientsView.computes(one))) {
                return; // no client saw what it read, or what it computed from that
            }
            transactions("strict-serializable", Changes::before, operations, result, findings);
            if (operations.size() <= FEW) {
                transactions(
                        "strong-session-serializable",
                        Changes::inSession,
                        operations,
                        result,
                        findings);
                transactions(
                        "serializable", (first, second) -> false, operations, result, findings);
            }
            return;
        }
        Status linearizable = linearizable(operations, Changes::before);
        if (linearizable == Status.VALID && result.is("linearizable", Status.INVALID)) {
            linearizable = linearizable(
                    operations,
                    (first, second) ->
                            Changes.before(first, second) || inLockstep(first, second, result));
        }
        compare("linearizable", linearizable, result, findings);
        if (operations.size() <= FEW) {
            compare("sequential", sequential(operations), result, findings);
        }
    }

    private static Status linearizable(
            List<Operation> operations, BiPredicate<Operation, Operation> before) {
        return operations.stream()
                .collect(Collectors.groupingBy(one -> one.command().key()))
                .values()
                .stream()
                .map(ofObject -> Orders.exists(ofObject, before, Value.NIL, Changes::after))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * If two clients each get an answer and call again in the same instant, both answers may count
     * as earlier than both calls.
     */
    private static boolean inLockstep(Operation first, Operation second, Result result) {
        long instant = second.invokedNanos();
        return first.ok()
                && first.returnedNanos() == instant
                && result.operations().stream()
                        .anyMatch(next ->
                                Changes.inSession(first, next) && next.invokedNanos() == instant)
                && result.operations().stream()
                        .anyMatch(last -> last.client().equals(second.client())
                                && last.id() < second.id()
                                && last.returnedNanos() == instant);
    }

    private static Status sequential(List<Operation> operations) {
        return Orders.<Map<String, Value>>exists(
                operations, Changes::inSession, Map.of(), (objects, operation) -> {
                    String key = operation.command().key();
                    return Changes.after(objects.getOrDefault(key, Value.NIL), operation).stream()
                            .map(value -> {
                                Map<String, Value> next = new HashMap<>(objects);
                                next.put(key, value);
                                return next;
                            })
                            .toList();
                });
    }

    /**
     * A run also knows which transaction wrote a value that occurs twice, and which of those
     * without an answer were aborted. If that matters, it may find a violation that the values
     * alone do not show.
     */
    private static void transactions(
            String level,
            BiPredicate<Operation, Operation> precedes,
            List<Operation> operations,
            Result result,
            Findings findings) {
        Value initially = ValuesJudge.initially(result);
        Status status = Orders.<SortedMap<String, Value>>exists(
                operations,
                precedes,
                new TreeMap<>(),
                (objects, one) -> SerialDatabase.after(objects, one, initially));
        if (status == Status.INVALID || ClientsView.tellsAll(result)) {
            compare(level, status, result, findings);
        }
    }

    private static void compare(String model, Status right, Result result, Findings findings) {
        if (right == Status.UNKNOWN
                || (right == Status.VALID && ClientsViewJudge.isShownByVersions(model, result))) {
            return;
        }
        findings.count(Count.BRUTE_FORCE);
        if (result.is(model, right == Status.VALID ? Status.INVALID : Status.VALID)) {
            findings.defect(
                    model + " is " + right.text() + " by brute force", result.reason(model));
        }
    }
}
