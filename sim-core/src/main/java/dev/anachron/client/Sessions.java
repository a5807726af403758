package dev.anachron.client;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.LocalClock;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps one {@link Session} for each shard, since each shard has its own leader and log. Its owner
 * is the part that knows the shard of an object: the client's library, as in drivers of sharded
 * stores, or a {@link Router}. With several shards, a session begins with its first use.
 */
final class Sessions {
    private final Shards shards;
    private final LocalClock clock;
    private final transient Reach reach;

    private final Markers rule;
    /** The marker of all shards, unless each has its own. */
    private final Marker common;

    private final SortedMap<String, Session> byShard = new TreeMap<>();

    Sessions(Shards shards, Reach reach, Markers rule, LocalClock clock) {

        this.shards = shards;
        this.reach = reach;
        this.rule = rule;
        this.clock = clock;
        this.common = new Marker(rule);
        if (!shards.divided()) {
            begin(shards.all().getFirst());
        }
    }

    /** The session with the nodes that keep the object. */
    Session of(String key) {
        Shard shard = shards.of(key);
        Session known = byShard.get(shard.name());
        return known != null ? known : begin(shard);
    }

    private Session begin(Shard shard) {
        Marker marker = rule == Markers.PER_SHARD ? new Marker(rule) : common;
        Session session = new Session(reach, shard, clock, marker);
        byShard.put(shard.name(), session);
        return session;
    }
}
