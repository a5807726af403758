package dev.anachron.check.order.dependency;

import dev.anachron.base.Version;
import dev.anachron.check.IntList;
import dev.anachron.check.order.version.VersionOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A change that the store applied again, after a later change by the same client, as a late retry
 * can cause. The components are numbers of operations in {@link Dependencies}.
 *
 * @param change the change that was applied twice
 * @param later the client's next change of the same object
 * @param seen the read that returned the change after its second application
 */
public record RepeatedChange(int change, int later, int seen) {
    /**
     * Finds the first read that returned a change under a newer version than that of its client's
     * next change. A version that another change got does not count: some replicas answer with the
     * newest version that they know, whichever value they keep. Null if there is no such read.
     */
    public static @Nullable RepeatedChange firstIn(Dependencies deps) {
        if (!deps.knowledge().byStore()) {
            return null;
        }
        VersionOrder versions = deps.versions;
        int[] next = new int[deps.size()];
        Arrays.fill(next, Dependencies.NONE);
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            findNext(deps, client, next);
        }
        Set<Version> acknowledged = new LinkedHashSet<>();
        for (int change = 0; change < next.length; change++) {
            if (deps.isChange(change) && deps.operation(change).ok()) {
                acknowledged.add(versions.version(deps.operation(change)));
            }
        }
        for (int read = 0; read < next.length; read++) {
            int seen = deps.operation(read).isRead() ? deps.source(read) : Dependencies.NONE;
            if (seen >= 0
                    && next[seen] >= 0
                    && !acknowledged.contains(versions.version(deps.operation(read)))) {
                RepeatedChange repeat = new RepeatedChange(seen, next[seen], read);
                if (repeat.happened(deps, versions)) {
                    return repeat;
                }
            }
        }
        return null;
    }

    /**
     * Notes for each change the first acknowledged one of its object that the client began after
     * the answer.
     */
    private static void findNext(Dependencies deps, int client, int[] next) {
        Map<Integer, IntList> waiting = new LinkedHashMap<>();
        for (int step : deps.clientOrder().steps(client)) {
            int change = step < 0 ? ~step : step;
            if (deps.isChange(change) && deps.operation(change).ok()) {
                IntList earlier = waiting.computeIfAbsent(deps.object(change), _ -> new IntList());
                if (step < 0) {
                    earlier.add(change);
                }
                while (step >= 0 && earlier.size() > 0) {
                    next[earlier.removeLast()] = change;
                }
            }
        }
    }

    private boolean happened(Dependencies deps, VersionOrder versions) {
        Version acknowledged = versions.version(deps.operation(change));
        Version next = versions.version(deps.operation(later));
        return !acknowledged.equals(Version.NONE)
                && !next.equals(Version.NONE)
                && versions.precedes(acknowledged, next)
                && versions.precedes(next, versions.version(deps.operation(seen)));
    }
}
