package dev.anachron.check.order;

import java.util.function.IntPredicate;

/**
 * Whether a history tests a model: whether some read could have broken it by returning an older
 * value, or nothing. This requires a session that already knew of a change, or that read an object
 * twice.
 */
public final class Testable {
    private Testable() {}

    /** Whether some client read an object that it had changed, or of which it had read a change before. */
    public static boolean bySession(Dependencies on, int[] reads) {
        boolean[] asked = new boolean[on.size()];
        for (int read : reads) {
            asked[read] = true;
        }
        // Finding nothing twice counts, too, if there was a change to see. Had the first read seen
        // the change, the second would have broken the model.
        return follows(
                        on,
                        i -> on.isChange(i) || on.found(i),
                        i -> asked[i] && on.operation(i).ok())
                || follows(on, on::missed, on::missed);
    }

    /** Whether some client began an operation on an object after the answer to another one on it. */
    private static boolean follows(Dependencies on, IntPredicate first, IntPredicate second) {
        int[] knownTo = new int[on.objects()];
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            for (int step : on.clientOrder().steps(client)) {
                if (step < 0 && first.test(~step)) {
                    knownTo[on.object(~step)] = client + 1;
                } else if (step >= 0
                        && knownTo[on.object(step)] == client + 1
                        && second.test(step)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether some client changed an object twice: its changes could have come in the wrong order. */
    public static boolean byTwoChanges(Dependencies on) {
        return follows(on, on::isChange, on::isChange);
    }

    /**
     * Whether some read of a list or a set could have shown an impossible selection of changes: a
     * client's second change without its first, or a selection that contradicts another read.
     */
    public static boolean byContents(Dependencies on) {
        int[] changes = new int[on.objects()];
        int[] telling = new int[on.objects()];
        boolean[] pairs = new boolean[on.objects()];
        boolean[] incomplete = new boolean[on.objects()];
        for (int i = 0; i < on.size(); i++) {
            changes[on.object(i)] += on.isChange(i) ? 1 : 0;
            pairs[on.object(i)] |= on.previousChange(i) >= 0;
        }
        for (int i = 0; i < on.size(); i++) {
            int object = on.object(i);
            if (on.shows(i)) {
                telling[object] += on.found(i) ? 1 : 0;
                incomplete[object] |=
                        on.found(i) && (on.inOrder(object) || on.shown(i).length < changes[object]);
            }
            boolean ofOneClient = on.shows(i) && pairs[object];
            boolean ofSeveral = telling[object] > 1 && changes[object] > 1 && incomplete[object];
            if (ofOneClient || ofSeveral) {
                return true;
            }
        }
        return false;
    }

    /** Whether some session had learnt of a change of an object before it read the object. */
    public static boolean byPast(Dependencies on, int[] reads, Clocks clocks) {
        Writers writers = on.writers();
        for (int read : reads) {
            int place = on.place(read);
            if (place == 1) {
                continue;
            }
            int previous = on.previous(read);
            int object = on.object(read);
            for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
                int chain = writers.chain(slot);
                int known = chain == on.chain(read) ? place - 1 : clocks.before(previous, chain);
                if (on.place(writers.changes(slot)[0]) <= known) {
                    return true;
                }
            }
        }
        return bySession(on, reads);
    }
}
