package dev.anachron.protocol.gossip;

import dev.anachron.base.Description;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Maps;
import dev.anachron.base.crdt.ReplicatedObjects;
import dev.anachron.spi.Durable;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a replica, in the form for disks and messages.
 *
 * @param newest by object, the latest change in the state, which clients need to know
 * @param greatest the greatest time that any change in the state has used
 */
record SavedState(ReplicatedObjects objects, SortedMap<String, Version> newest, long greatest)
        implements Durable {
    static final SavedState NOTHING = new SavedState(ReplicatedObjects.NONE, new TreeMap<>(), 0);

    SavedState {
        newest = Maps.copyOf(newest);
    }

    Version newest(String key) {
        return newest.getOrDefault(key, Version.NONE);
    }

    SavedState merge(SavedState other, Rules rules) {
        return new SavedState(
                rules.merged(objects, other.objects),
                Maps.union(newest, other.newest, Version::max),
                Math.max(greatest, other.greatest));
    }

    @Override
    public void describe(Description to) {
        to.value(objects);
    }
}
