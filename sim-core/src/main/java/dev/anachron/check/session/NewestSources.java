package dev.anachron.check.session;

import dev.anachron.base.NodeId;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers, for each writer of a register, the newest of its changes that a client has read. That
 * exposes a later read of an older change.
 */
final class NewestSources {
    private final Dependencies deps;

    /** By writer, the read that returned this change. */
    private final Map<NodeId, Integer> reads = new LinkedHashMap<>();

    NewestSources(Dependencies deps) {
        this.deps = deps;
    }

    /** Whether the answers alone say that the first change is older than the second. */
    static boolean isOlder(Dependencies deps, int change, int other) {
        return deps.operation(change).precedesInSession(deps.operation(other))
                || (isInitialContents(deps, change) && !isInitialContents(deps, other));
    }

    private static boolean isInitialContents(Dependencies deps, int change) {
        return deps.operation(change).process() == Operation.BEFORE_ALL;
    }

    void add(int read) {
        if (deps.source(read) >= 0) {
            reads.merge(
                    writer(deps.source(read)),
                    read,
                    (before, now) -> deps.source(before) < deps.source(now) ? now : before);
        }
    }

    /** A read that returned a newer change than this one; {@link Dependencies#NONE} for none. */
    int after(int change) {
        if (isInitialContents(deps, change)) {
            for (int read : reads.values()) {
                if (isOlder(deps, change, deps.source(read))) {
                    return read;
                }
            }
            return Dependencies.NONE;
        }
        Integer read = reads.get(writer(change));
        return read != null && isOlder(deps, change, deps.source(read)) ? read : Dependencies.NONE;
    }

    private NodeId writer(int change) {
        return deps.operation(change).client().owner();
    }
}
