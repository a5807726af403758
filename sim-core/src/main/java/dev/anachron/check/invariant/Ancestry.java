package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.order.WriteOrder.Write;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which changes a version of an object includes or has overwritten. A write replaces
 * everything before it. An addition replaces nothing: a change that the coordinator did not know
 * when it computed the sum is not in this sum.
 */
final class Ancestry {
    private final DistinctVersions versions;

    /** The version of the last question, whose changes are kept. */
    private @Nullable Version of;

    private final SortedSet<Version> changes = new TreeSet<>();
    private final SortedSet<Version> writes = new TreeSet<>();

    Ancestry(DistinctVersions versions) {
        this.versions = versions;
    }

    /** Whether a version includes another one, or something that overwrote it. */
    boolean keeps(Version now, Version version) {
        if (now.equals(version)) {
            return true;
        }
        Write write = versions.find(now);
        if (write == null || replaces(write) || write.what().madeOf() == null) {
            return versions.precedes(version, now);
        }
        if (write.what().madeOf().contains(version)) {
            return true;
        }
        if (!now.equals(of)) {
            trace(now);
        }
        return changes.contains(version)
                || writes.stream().anyMatch(earlier -> versions.precedes(version, earlier));
    }

    /** Whether a version was computed from another one, directly or through others. */
    boolean includes(Version now, Version version) {
        if (!now.equals(of)) {
            trace(now);
        }
        return changes.contains(version);
    }

    /** Whether the write of a version replaces the earlier versions. */
    boolean replaces(Version version) {
        Write write = versions.find(version);
        return write != null && replaces(write);
    }

    private void trace(Version now) {
        of = now;
        changes.clear();
        writes.clear();
        Deque<Version> next = new ArrayDeque<>(List.of(now));
        while (!next.isEmpty()) {
            Version version = next.remove();
            if (!changes.add(version)) {
                continue;
            }
            Write write = versions.find(version);
            if (write == null || replaces(write) || write.what().madeOf() == null) {
                writes.add(version);
            } else {
                next.addAll(write.what().madeOf());
            }
        }
    }

    /**
     * Whether a write replaces the earlier versions. If its condition was not met, it changed
     * nothing.
     */
    private static boolean replaces(Write write) {
        Command command = write.command();
        Value value = write.what().value();
        return command instanceof Command.Write
                || command instanceof Command.Delete
                || (command instanceof Command.CompareAndSet cas && value.equals(cas.value()))
                || (command instanceof Command.PutIfAbsent put && value.equals(put.value()));
    }
}
