package dev.anachron.workload;

import dev.anachron.spi.Setting;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A fixed number of keys, each of which gives way to a new one after some writes, so that lists
 * stay short (as in Elle's generator).
 */
public final class ActiveKeys {
    /** The setting for the number of writes. */
    public static final Setting WRITES_PER_KEY = Setting.number(
            "writes-per-key", "0", "After so many writes a new key replaces the key; 0 for never.");

    private final long count;
    private final long writesPerKey;
    private final Map<Long, Long> writes = new LinkedHashMap<>();

    ActiveKeys(long count, long writesPerKey) {
        this.count = count;
        this.writesPerKey = writesPerKey;
    }

    /**
     * The number of the key now in use at a place from 0 to count - 1. With 3 keys, place 0 has key
     * 0, then key 3, then key 6.
     */
    public long at(long place) {
        return writesPerKey == 0
                ? place
                : place + count * (writes.getOrDefault(place, 0L) / writesPerKey);
    }

    /** Counts a write to the key at this place. */
    public void write(long place) {
        if (writesPerKey > 0) {
            writes.merge(place, 1L, Long::sum);
        }
    }
}
