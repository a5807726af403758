package dev.anachron.check.prefix;

import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.Witness;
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
    static @Nullable Verdict apart(Dependencies deps) {
        List<List<Integer>> reads = new ArrayList<>();
        for (int object = 0; object < deps.objects(); object++) {
            reads.add(new ArrayList<>());
        }
        for (int i = 0; i < deps.size(); i++) {
            if (deps.operation(i).isRead()
                    && deps.growsOnly(deps.object(i))
                    && size(value(deps, i)) > 0) {
                reads.get(deps.object(i)).add(i);
            }
        }
        for (List<Integer> ofObject : reads) {
            ofObject.sort(Comparator.comparingInt(read -> size(value(deps, read))));
            for (int i = 1; i < ofObject.size(); i++) {
                int shorter = ofObject.get(i - 1);
                int longer = ofObject.get(i);
                if (!isPrefix(value(deps, shorter), value(deps, longer))) {
                    return broken(deps, Math.min(shorter, longer), Math.max(shorter, longer));
                }
            }
        }
        return null;
    }

    private static Value value(Dependencies deps, int read) {
        return deps.operation(read).value();
    }

    private static int size(Value value) {
        return Value.items(value).size();
    }

    private static boolean isPrefix(Value shorter, Value longer) {
        return longer instanceof Value.Items set
                ? set.union(Value.Items.of(shorter)).equals(set)
                : Value.Listing.of(longer)
                        .values()
                        .subList(0, size(shorter))
                        .equals(Value.Listing.of(shorter).values());
    }

    private static Verdict broken(Dependencies deps, int left, int right) {
        Operation first = deps.operation(left);
        Operation second = deps.operation(right);
        return Verdict.invalid(
                first.text() + " and " + second.text() + ", while "
                        + first.command().key()
                        + " was only added to: no order of the additions begins with the one and with the"
                        + " other.",
                Witness.evidence(deps, new int[] {left, right}));
    }
}
