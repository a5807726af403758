package dev.anachron.check.prefix;

import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Witness;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges reads of sets and lists that only grow. Each read returns a prefix of one order of
 * additions, so of two reads the longer one contains the shorter one. This needs no versions.
 */
final class Additions {
    private Additions() {}

    /** Two reads of which neither contains the other as a prefix; null if there are none. */
    static @Nullable Verdict apart(Dependencies on) {
        List<List<Integer>> reads = new ArrayList<>();
        for (int object = 0; object < on.objects(); object++) {
            reads.add(new ArrayList<>());
        }
        for (int i = 0; i < on.size(); i++) {
            if (on.operation(i).isRead() && on.growsOnly(on.object(i)) && size(value(on, i)) > 0) {
                reads.get(on.object(i)).add(i);
            }
        }
        for (List<Integer> ofObject : reads) {
            ofObject.sort(Comparator.comparingInt(read -> size(value(on, read))));
            for (int i = 1; i < ofObject.size(); i++) {
                int shorter = ofObject.get(i - 1);
                int longer = ofObject.get(i);
                if (!begins(value(on, shorter), value(on, longer))) {
                    return broken(on, Math.min(shorter, longer), Math.max(shorter, longer));
                }
            }
        }
        return null;
    }

    private static Value value(Dependencies on, int read) {
        return on.operation(read).value();
    }

    private static int size(Value value) {
        return Value.items(value).size();
    }

    private static boolean begins(Value shorter, Value longer) {
        return longer instanceof Value.Items set
                ? set.union(Value.Items.of(shorter)).equals(set)
                : Value.Listing.of(longer)
                        .values()
                        .subList(0, size(shorter))
                        .equals(Value.Listing.of(shorter).values());
    }

    private static Verdict broken(Dependencies on, int left, int right) {
        Operation first = on.operation(left);
        Operation second = on.operation(right);
        return Verdict.invalid(
                first.text() + " and " + second.text() + ", while "
                        + first.command().key()
                        + " was only added to: no order of the additions begins with the one and with the"
                        + " other.",
                Witness.evidence(on, new int[] {left, right}));
    }
}
