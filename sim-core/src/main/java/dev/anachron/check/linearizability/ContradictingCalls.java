package dev.anachron.check.linearizability;

import dev.anachron.base.Command.CompareAndSet;
import dev.anachron.base.Command.Write;
import dev.anachron.base.Value;
import dev.anachron.check.linearizability.JustInTimeSearch.Answer;
import dev.anachron.check.linearizability.JustInTimeSearch.Found;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Shrinks a history that is not linearizable ("illegal") to a few calls that contradict each other,
 * as the proof for readers.
 *
 * <p>A call leaves the set by losing its outcome, not by being removed. If a history is illegal
 * although many of its calls may have happened at any time, or never, then the remaining calls
 * contradict each other. Removing a write would prove nothing: its reads would only miss their
 * value.
 *
 * <p>Each step is checked by a new search over exactly the calls that it would leave.
 */
final class ContradictingCalls {
    /** Each later search may cost this many times as much as the first one. */
    private static final long BUDGET_FACTOR = 4;

    private static final long LEAST_BUDGET = 10_000;

    /** All searches together may cost this many times as much as one. */
    private static final long TRIES = 50;

    private final Effects effects;
    private final List<Call> calls;
    /** The calls without their outcomes. */
    private final List<Call> relaxed;

    private final int[] effectOf;
    private final int[] relaxedEffectOf;
    private final long budget;
    private final boolean onlyReadsAndWrites;
    private final boolean pastMayBeForgotten;
    private long budgetLeft;
    /**
     * Whether the contradiction starts at some moment, and holds for every value that the object
     * may have held then.
     */
    private boolean pastForgotten;

    /** By call, whether its outcome is still part of the contradiction. */
    private boolean[] kept;

    private ContradictingCalls(Effects effects, List<Call> calls, long budget) {
        this.effects = effects;
        this.calls = calls;
        this.relaxed = calls.stream().map(Call::relaxed).toList();
        this.effectOf = calls.stream().mapToInt(effects::effect).toArray();
        this.relaxedEffectOf = relaxed.stream().mapToInt(effects::effect).toArray();
        this.budget = budget;
        this.onlyReadsAndWrites = Call.plain(calls);
        this.pastMayBeForgotten =
                calls.stream().anyMatch(call -> call.command() instanceof CompareAndSet)
                        && !Call.kind(calls).accumulates();
        this.budgetLeft = TRIES * budget;
        this.kept = new boolean[calls.size()];
        Arrays.fill(kept, true);
    }

    /**
     * The calls that contradict each other, in the order of the history.
     *
     * @param found the result of the search, which was illegal
     */
    static List<Call> within(EncodedCalls encoded, Found found) {
        List<Call> calls = encoded.calls();
        long endNanos = calls.stream()
                .filter(call -> call.operation() == found.stuck())
                .findFirst()
                .orElseThrow()
                .returnedNanos();
        List<Call> prefix = Call.binding(calls.stream()
                .filter(call -> call.invokedNanos() <= endNanos)
                .map(call -> call.returnedNanos() > endNanos ? call.pending() : call)
                .toList());
        long budget = LEAST_BUDGET + BUDGET_FACTOR * found.explored();
        ContradictingCalls contradiction =
                new ContradictingCalls(encoded.effects(), prefix, budget);
        contradiction.forgetThePast();
        return contradiction.shrink();
    }

    /**
     * Looks for the latest moment from which the calls still contradict each other. It is usually
     * near the end, so the search goes back in steps of doubling length, and then halves the last
     * step.
     */
    private void forgetThePast() {
        if (!pastMayBeForgotten) {
            return;
        }
        long[] beginnings = calls.stream()
                .filter(Call::informed)
                .mapToLong(Call::invokedNanos)
                .sorted()
                .distinct()
                .toArray();
        int provingIndex = 0;
        int failingIndex = beginnings.length;
        int back = 1;
        while (failingIndex - provingIndex > 1) {
            int middle = pastForgotten
                    ? (provingIndex + failingIndex) >>> 1
                    : Math.max(1, failingIndex - back);
            back *= 2;
            boolean[] before = kept.clone();
            for (int i = 0; i < kept.length; i++) {
                kept[i] = calls.get(i).invokedNanos() >= beginnings[middle];
            }
            if (illegalWhateverItHeldAtFirst()) {
                provingIndex = middle;
                pastForgotten = true;
            } else {
                failingIndex = middle;
                kept = before;
            }
        }
    }

    /**
     * Removes the outcomes of groups of calls, in ever smaller groups and the oldest first, so that
     * late calls remain.
     */
    private List<Call> shrink() {
        for (int size = remainingCalls().size() / 2; size > 1; size /= 2) {
            relaxGroups(size);
        }
        while (relaxGroups(1)) {
            // a call may be needed only because of one that was removed later
        }
        return remainingCalls();
    }

    private List<Call> remainingCalls() {
        List<Call> remaining = new ArrayList<>();
        for (int i = 0; i < kept.length; i++) {
            if (isInProof(i)) {
                remaining.add(calls.get(i));
            }
        }
        return remaining;
    }

    private boolean relaxGroups(int size) {
        boolean any = false;
        int from = 0;
        while (from < kept.length) {
            boolean[] before = kept.clone();
            int taken = 0;
            while (from < kept.length && taken < size) {
                taken += isInProof(from) ? 1 : 0;
                kept[from++] = false;
            }
            if (taken > 0 && stillIllegal()) {
                any = true;
            } else {
                kept = before;
            }
        }
        return any;
    }

    private boolean isInProof(int place) {
        return kept[place] && calls.get(place).informed();
    }

    private boolean stillIllegal() {
        return pastForgotten
                ? illegalWhateverItHeldAtFirst()
                : illegal(List.of(Value.NIL), relaxedSince(Long.MIN_VALUE));
    }

    /**
     * With compare-and-set, few values occur again and again, and a write without its outcome can
     * explain nearly all of them. So all calls are left out that ended before the contradiction
     * begins, and the object may have held any value then. No call of the contradiction started
     * earlier. Other calls that did lose their outcome, so that they may take effect before or
     * after this moment.
     */
    private boolean illegalWhateverItHeldAtFirst() {
        long beginNanos = Long.MAX_VALUE;
        for (int i = 0; i < kept.length; i++) {
            if (isInProof(i)) {
                beginNanos = Math.min(beginNanos, calls.get(i).invokedNanos());
            }
        }
        return illegal(valuesBefore(beginNanos), relaxedSince(beginNanos));
    }

    /** All values that the object may have held just before a moment. */
    private List<Value> valuesBefore(long atNanos) {
        Set<Value> values = new LinkedHashSet<>();
        values.add(Value.NIL);
        for (Call call : calls) {
            if (call.invokedNanos() < atNanos) {
                if (call.command() instanceof Write write) {
                    values.add(write.value());
                } else if (call.command() instanceof CompareAndSet swap) {
                    values.add(swap.value());
                }
            }
        }
        return List.copyOf(values);
    }

    /**
     * The calls that had not ended before a moment. Those that are no part of the contradiction
     * lose their outcome.
     */
    private EncodedCalls relaxedSince(long atNanos) {
        List<Call> candidate = new ArrayList<>(kept.length);
        int[] effectNumbers = new int[kept.length];
        for (int i = 0; i < kept.length; i++) {
            if (kept[i]) {
                effectNumbers[candidate.size()] = effectOf[i];
                candidate.add(calls.get(i));
            } else if (calls.get(i).returnedNanos() >= atNanos && !calls.get(i).observes()) {
                effectNumbers[candidate.size()] = relaxedEffectOf[i];
                candidate.add(relaxed.get(i));
            }
        }
        return onlyReadsAndWrites
                ? EncodedCalls.of(effects, Call.binding(candidate))
                : EncodedCalls.of(
                        effects, candidate, Arrays.copyOf(effectNumbers, candidate.size()));
    }

    /**
     * Whether the calls are certainly illegal. If the search gives up they count as legal, and the
     * set of calls stays larger than necessary.
     */
    private boolean illegal(List<Value> from, EncodedCalls candidate) {
        if (budgetLeft <= 0) {
            return false;
        }
        Found found = JustInTimeSearch.run(candidate, from, Budget.of(budget));
        budgetLeft -= Math.max(1, found.answer() == Answer.OUT_OF_TIME ? budget : found.explored());
        return found.illegal();
    }
}
