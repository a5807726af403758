package dev.anachron.check.order;

import dev.anachron.base.Version;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A change that the store applied again, after a later change by the same client.
 *
 * @param change the change that was applied twice
 * @param later the client's next change of the same object
 * @param seen the read that returned the change after its second application
 */
public record RepeatedChange(int change, int later, int seen) {
    /**
     * Finds the first read that returned a change under a newer version than that of its client's next
     * change. A version that another change got does not count: some replicas answer with the newest
     * version that they know, whichever value they keep. Null if there is no such read.
     */
    public static @Nullable RepeatedChange firstIn(Dependencies on) {
        if (!on.knowledge().byStore()) {
            return null;
        }
        VersionOrder versions = on.versions;
        int[] next = new int[on.size()];
        Arrays.fill(next, Dependencies.NONE);
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            findNext(on, client, next);
        }
        Set<Version> acknowledged = new LinkedHashSet<>();
        for (int change = 0; change < next.length; change++) {
            if (on.isChange(change) && on.operation(change).ok()) {
                acknowledged.add(versions.version(on.operation(change)));
            }
        }
        for (int read = 0; read < next.length; read++) {
            int seen = on.operation(read).isRead() ? on.source(read) : Dependencies.NONE;
            if (seen >= 0
                    && next[seen] >= 0
                    && !acknowledged.contains(versions.version(on.operation(read)))) {
                RepeatedChange repeat = new RepeatedChange(seen, next[seen], read);
                if (repeat.happened(on, versions)) {
                    return repeat;
                }
            }
        }
        return null;
    }

    /** Notes for each change the first acknowledged one of its object that the client began after the answer. */
    private static void findNext(Dependencies on, int client, int[] next) {
        Map<Integer, IntList> waiting = new LinkedHashMap<>();
        for (int step : on.clientOrder().steps(client)) {
            int change = step < 0 ? ~step : step;
            if (on.isChange(change) && on.operation(change).ok()) {
                IntList earlier = waiting.computeIfAbsent(on.object(change), _ -> new IntList());
                if (step < 0) {
                    earlier.add(change);
                }
                while (step >= 0 && earlier.size() > 0) {
                    next[earlier.removeLast()] = change;
                }
            }
        }
    }

    private boolean happened(Dependencies on, VersionOrder versions) {
        Version acknowledged = versions.version(on.operation(change));
        Version next = versions.version(on.operation(later));
        return !acknowledged.equals(Version.NONE)
                && !next.equals(Version.NONE)
                && versions.precedes(acknowledged, next)
                && versions.precedes(next, versions.version(on.operation(seen)));
    }
}
