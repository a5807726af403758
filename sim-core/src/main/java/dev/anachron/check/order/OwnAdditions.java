package dev.anachron.check.order;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;

/**
 * A quick proof of read your writes for counters, which holds even if their reads go back: each sum
 * is its client's acknowledged additions so far, and some of the others.
 */
final class OwnAdditions {
    /** The least sum of some additions; every sum up to {@link #range} above it is possible, too. */
    private long least;

    private long range;

    /** Whether the counter certainly has a value. */
    private boolean due;

    private OwnAdditions() {}

    /** Whether clients only add to the object, and every read has such a sum. If not, a search may still find one. */
    static boolean explainReads(History object) {
        List<Operation> additions = object.operations().stream()
                .filter(Operation::mayChange)
                .sorted(Comparator.comparingLong(one -> Math.abs(Operations.delta(one))))
                .toList();
        return ObjectKind.of(additions) instanceof ObjectKind.Counter counter
                && counter.resets() == ObjectKind.Resets.NONE
                && object.operations().stream()
                        .filter(Operation::isRead)
                        .map(Operation::client)
                        .distinct()
                        .allMatch(client -> new OwnAdditions().explain(object, client, additions));
    }

    private boolean explain(History object, NodeId client, List<Operation> smallestFirst) {
        for (Operation other : smallestFirst) {
            if (other.process() == Operation.BEFORE_ALL) {
                require(other);
            } else if (!other.client().equals(client)) {
                allow(other);
            }
        }
        for (Operation own : object.operations()) {
            if (!own.client().equals(client)) {
                continue;
            }
            if (own.ok() && own.isRead() && !gives(own.value())) {
                return false;
            } else if (own.ok() && own.mayChange()) {
                require(own);
            } else if (own.mayChange()) {
                allow(own);
            }
        }
        return true;
    }

    private void require(Operation addition) {
        least += Operations.delta(addition);
        due = true;
    }

    /** Leaves out an addition that is so large that it would leave a gap between the sums. */
    private void allow(Operation addition) {
        long delta = Operations.delta(addition);
        if (-range - 1 <= delta && delta <= range + 1) {
            range += Math.abs(delta);
            least += Math.min(delta, 0);
        }
    }

    private boolean gives(Value answer) {
        long sum = Operations.number(answer);
        return (answer instanceof Value.Int || (!due && answer.equals(Value.NIL)))
                && least <= sum
                && sum <= least + range;
    }
}
