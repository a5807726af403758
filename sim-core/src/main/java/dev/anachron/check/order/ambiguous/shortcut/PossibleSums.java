package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.search.Growth;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A quick reason why a {@link Serialization} of counters does not exist, if clients only add to
 * them. An answer cannot be greater than all additions without those that the client made later. A
 * counter that applied an addition twice gives such answers:
 *
 * <pre>
 *   c1   +1 → 1    +1 → 3    +1 → 4      the second answer can be 2 at most
 * </pre>
 */
public final class PossibleSums {
    private final Serialization goal;
    private final Dependencies deps;
    /** By object, the sum of all additions; -1 if clients do not only add to it. */
    private final long[] totals;

    private PossibleSums(Serialization goal) {
        this.goal = goal;
        this.deps = goal.order().dependencies();
        this.totals = new long[deps.objects()];
        for (int i = 0; i < deps.size(); i++) {
            int object = deps.object(i);
            if (deps.isChange(i) && goal.has(i)) {
                totals[object] = Growth.of(deps.kind(object)) == Growth.SUM
                        ? totals[object] + Operations.delta(deps.operation(i))
                        : -1;
            }
        }
    }

    /** The verdict on an answer that is too great; null if there is none. */
    public static @Nullable Verdict exceeded(Serialization goal) {
        return new PossibleSums(goal).exceeded();
    }

    private @Nullable Verdict exceeded() {
        int first = Dependencies.NONE;
        long most = 0;
        long[] later = new long[deps.objects()];
        Map<Integer, List<Integer>> unanswered = unanswered();
        for (int[] chain : deps.chains()) {
            Arrays.fill(later, 0);
            for (int at = chain.length - 1; at >= 0; at--) {
                int index = chain[at];
                int object = deps.object(index);
                for (int change : unanswered.getOrDefault(index, List.of())) {
                    later[deps.object(change)] += Operations.delta(deps.operation(change));
                }
                long possible = totals[object] - (precedesOwnAdditions(index) ? later[object] : 0);
                boolean judged =
                        goal.judges(index) && deps.operation(index).ok() && totals[object] >= 0;
                if (judged
                        && Operations.sum(deps.operation(index)) > possible
                        && (first < 0 || index < first)) {
                    first = index;
                    most = possible;
                }
                if (deps.isChange(index) && goal.order().within(index) && goal.has(index)) {
                    later[object] += Operations.delta(deps.operation(index));
                }
            }
        }
        return first < 0 ? null : tooMuch(first, most);
    }

    /** Whether an operation comes before its client's later additions. */
    private boolean precedesOwnAdditions(int operation) {
        return goal.ofGuarantee() || goal.order().keepsSession(operation);
    }

    /** By operation, the changes without an answer that its client made next. */
    private Map<Integer, List<Integer>> unanswered() {
        Map<Integer, List<Integer>> next = new LinkedHashMap<>();
        for (int change :
                deps.select(i -> deps.after(i) >= 0 && !deps.operation(i).ok() && goal.has(i))) {
            next.computeIfAbsent(deps.after(change), _ -> new ArrayList<>()).add(change);
        }
        return next;
    }

    private boolean follows(int later, int earlier) {
        int last = deps.after(later) >= 0 ? deps.after(later) : later;
        return deps.chain(last) == deps.chain(earlier)
                && (last > earlier || (last == earlier && later != earlier));
    }

    private Verdict tooMuch(int answered, long most) {
        Operation operation = deps.operation(answered);
        List<Integer> named = new ArrayList<>();
        for (int i = 0; i < deps.size(); i++) {
            boolean later = precedesOwnAdditions(answered) && follows(i, answered);
            if (deps.isChange(i) && deps.object(i) == deps.object(answered) && !later) {
                named.add(i);
            }
        }
        if (!deps.isChange(answered)) {
            named.add(answered);
        }
        return Verdict.invalid(
                operation.text() + ", but the additions that it can include make only " + most
                        + ".",
                Witness.evidence(deps, named.stream().mapToInt(i -> i).toArray()));
    }
}
