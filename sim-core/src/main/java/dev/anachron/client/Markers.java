package dev.anachron.client;

import dev.anachron.spi.Spelling;

/**
 * How a session remembers the newest log positions that it has seen (its {@link Marker}) if several
 * shards have a log each.
 */
public enum Markers {
    /** One for each shard, since positions in different logs cannot be compared. */
    PER_SHARD,
    /** A known mistake: only the last marker, from any log. */
    ONE,
    /** A known mistake: only the highest position in any log. */
    ONE_HIGHEST;

    public String text() {
        return Spelling.of(this);
    }
}
