package dev.anachron.check.order.verdict;

import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;

import java.util.function.IntPredicate;

/**
 * Tells checkers whether a history tests their model at all, so that they can report "nothing to
 * judge": whether some read could have broken it by returning an older value, or nothing. This
 * requires a session that already knew of a change, or that read an object twice.
 */
public final class Testable {
    private Testable() {}

    /**
     * Whether some client read an object that it had changed, or of which it had read a change
     * before.
     */
    public static boolean bySession(Dependencies deps, int[] reads) {
        boolean[] asked = new boolean[deps.size()];
        for (int read : reads) {
            asked[read] = true;
        }
        // Finding nothing twice counts, too, if there was a change to see. Had the first read seen
        // the change, the second would have broken the model.
        return follows(
                        deps,
                        i -> deps.isChange(i) || deps.found(i),
                        i -> asked[i] && deps.operation(i).ok())
                || follows(deps, deps::missed, deps::missed);
    }

    /**
     * Whether some client began an operation on an object after the answer to another one on it.
     */
    private static boolean follows(Dependencies deps, IntPredicate first, IntPredicate second) {
        int[] knownTo = new int[deps.objects()];
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            for (int step : deps.clientOrder().steps(client)) {
                if (step < 0 && first.test(~step)) {
                    knownTo[deps.object(~step)] = client + 1;
                } else if (step >= 0
                        && knownTo[deps.object(step)] == client + 1
                        && second.test(step)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether some client changed an object twice: its changes could have come in the wrong order.
     */
    public static boolean byTwoChanges(Dependencies deps) {
        return follows(deps, deps::isChange, deps::isChange);
    }

    /**
     * Whether some read of a list or a set could have shown an impossible selection of changes: a
     * client's second change without its first, or a selection that contradicts another read.
     */
    public static boolean byContents(Dependencies deps) {
        int[] changes = new int[deps.objects()];
        int[] nonEmptyReads = new int[deps.objects()];
        boolean[] changedTwice = new boolean[deps.objects()];
        boolean[] incomplete = new boolean[deps.objects()];
        for (int i = 0; i < deps.size(); i++) {
            changes[deps.object(i)] += deps.isChange(i) ? 1 : 0;
            changedTwice[deps.object(i)] |= deps.previousChange(i) >= 0;
        }
        for (int i = 0; i < deps.size(); i++) {
            int object = deps.object(i);
            if (deps.shows(i)) {
                nonEmptyReads[object] += deps.found(i) ? 1 : 0;
                incomplete[object] |= deps.found(i)
                        && (deps.inOrder(object) || deps.shown(i).length < changes[object]);
            }
            boolean ofOneClient = deps.shows(i) && changedTwice[object];
            boolean ofSeveral =
                    nonEmptyReads[object] > 1 && changes[object] > 1 && incomplete[object];
            if (ofOneClient || ofSeveral) {
                return true;
            }
        }
        return false;
    }

    /** Whether some session had learnt of a change of an object before it read the object. */
    public static boolean byPast(Dependencies deps, int[] reads, Clocks clocks) {
        ChangesByChain writers = deps.writers();
        for (int read : reads) {
            int place = deps.place(read);
            if (place == 1) {
                continue;
            }
            int previous = deps.previous(read);
            int object = deps.object(read);
            for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
                int chain = writers.chain(slot);
                int known = chain == deps.chain(read) ? place - 1 : clocks.before(previous, chain);
                if (deps.place(writers.changes(slot)[0]) <= known) {
                    return true;
                }
            }
        }
        return bySession(deps, reads);
    }
}
