package dev.anachron.check.order;

import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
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
final class PossibleSums {
    private final Serialization goal;
    private final Dependencies on;
    /** By object, the sum of all additions; -1 if clients do not only add to it. */
    private final long[] all;

    private PossibleSums(Serialization goal) {
        this.goal = goal;
        this.on = goal.order().dependencies();
        this.all = new long[on.objects()];
        for (int i = 0; i < on.size(); i++) {
            int object = on.object(i);
            if (on.isChange(i) && goal.has(i)) {
                all[object] = Growth.of(on.kind(object)) == Growth.SUM
                        ? all[object] + Operations.delta(on.operation(i))
                        : -1;
            }
        }
    }

    /** The verdict on an answer that is too great; null if there is none. */
    static @Nullable Verdict exceeded(Serialization goal) {
        return new PossibleSums(goal).exceeded();
    }

    private @Nullable Verdict exceeded() {
        int first = Dependencies.NONE;
        long most = 0;
        long[] later = new long[on.objects()];
        Map<Integer, List<Integer>> unanswered = unanswered();
        for (int[] chain : on.chains()) {
            Arrays.fill(later, 0);
            for (int at = chain.length - 1; at >= 0; at--) {
                int now = chain[at];
                int object = on.object(now);
                for (int change : unanswered.getOrDefault(now, List.of())) {
                    later[on.object(change)] += Operations.delta(on.operation(change));
                }
                long possible = all[object] - (precedesOwn(now) ? later[object] : 0);
                boolean judged = goal.judges(now) && on.operation(now).ok() && all[object] >= 0;
                if (judged
                        && Operations.sum(on.operation(now)) > possible
                        && (first < 0 || now < first)) {
                    first = now;
                    most = possible;
                }
                if (on.isChange(now) && goal.order().within(now) && goal.has(now)) {
                    later[object] += Operations.delta(on.operation(now));
                }
            }
        }
        return first < 0 ? null : tooMuch(first, most);
    }

    /** Whether an operation comes before its client's later additions. */
    private boolean precedesOwn(int operation) {
        return goal.ofGuarantee() || goal.order().keepsSession(operation);
    }

    /** By operation, the changes without an answer that its client made next. */
    private Map<Integer, List<Integer>> unanswered() {
        Map<Integer, List<Integer>> next = new LinkedHashMap<>();
        for (int change :
                on.select(i -> on.after(i) >= 0 && !on.operation(i).ok() && goal.has(i))) {
            next.computeIfAbsent(on.after(change), _ -> new ArrayList<>()).add(change);
        }
        return next;
    }

    private boolean follows(int later, int earlier) {
        int last = on.after(later) >= 0 ? on.after(later) : later;
        return on.chain(last) == on.chain(earlier)
                && (last > earlier || (last == earlier && later != earlier));
    }

    private Verdict tooMuch(int answered, long most) {
        Operation operation = on.operation(answered);
        List<Integer> named = new ArrayList<>();
        for (int i = 0; i < on.size(); i++) {
            boolean later = precedesOwn(answered) && follows(i, answered);
            if (on.isChange(i) && on.object(i) == on.object(answered) && !later) {
                named.add(i);
            }
        }
        if (!on.isChange(answered)) {
            named.add(answered);
        }
        return Verdict.invalid(
                operation.text() + ", but the additions that it can include make only " + most
                        + ".",
                Witness.evidence(on, named.stream().mapToInt(i -> i).toArray()));
    }
}
