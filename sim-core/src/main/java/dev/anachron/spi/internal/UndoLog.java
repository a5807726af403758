package dev.anachron.spi.internal;

import dev.anachron.base.Version;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values that a store's objects had at its last disk flush, so that reads during the next
 * flush show only what is durable. It keeps nothing until {@link #flushed} is first called.
 *
 * @param <C> an object's value with its version
 */
public final class UndoLog<C> {
    private @Nullable Map<String, C> replaced;
    private Version flushedUpTo = Version.NONE;
    private boolean showsFlushed;

    /** The store is on the disk, with all entries up to this one. */
    public void flushed(Version applied) {
        if (replaced == null) {
            replaced = new TreeMap<>();
        }
        replaced.clear();
        flushedUpTo = applied;
    }

    public Version flushedUpTo() {
        return flushedUpTo;
    }

    /**
     * Whether a flush was reported. False again for a new store that has replaced the flushed one,
     * as after a snapshot.
     */
    public boolean isKept() {
        return replaced != null;
    }

    public void changes(String key, C before) {
        if (replaced != null) {
            replaced.putIfAbsent(key, before);
        }
    }

    public boolean hasChanged(String key) {
        return replaced == null || replaced.containsKey(key);
    }

    /**
     * Whether a read need not wait for this flush. It must wait if the entry that its session has
     * seen is applied but not yet flushed.
     */
    public boolean canAnswer(Version seen, Version applied) {
        return isKept()
                && (seen.position() <= flushedUpTo.position()
                        || seen.position() > applied.position());
    }

    /** Runs a protocol's usual code for a read, while the store shows its flushed state. */
    public void readFlushed(Runnable read) {
        showsFlushed = true;
        try {
            read.run();
        } finally {
            showsFlushed = false;
        }
    }

    public C visible(String key, C latest) {
        return showsFlushed && replaced != null ? replaced.getOrDefault(key, latest) : latest;
    }

    public Version visibleUpTo(Version applied) {
        return showsFlushed ? flushedUpTo : applied;
    }
}
