package dev.anachron.protocol.cache;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Message;

import java.util.List;

/** The messages between the origin and the caches. */
sealed interface CacheMessage extends Message {
    /**
     * A copy of an object.
     *
     * @param ageNanos how long ago the origin gave it away
     */
    record CachedValue(String key, Value value, Version version, long ageNanos)
            implements Described {
        @Override
        public void describe(Description to) {
            to.assign(key, value).value(version);
            if (ageNanos > 0) {
                to.word("age").span(ageNanos);
            }
        }
    }

    /** A cache asks for an object. {@code sinceNanos} is when it first asked, by its own clock. */
    record Fetch(String key, long sinceNanos) implements CacheMessage {
        @Override
        public void describe(Description to) {
            to.word("Fetch").key(key);
        }
    }

    /**
     * The answer to a fetch. It repeats the fetch's time, since a late answer can arrive during the
     * next fetch.
     */
    record Fetched(CachedValue copy, long sinceNanos) implements CacheMessage {
        @Override
        public void describe(Description to) {
            to.word("Fetched").value(copy);
        }
    }

    /** The object has changed: forget older versions of it. */
    record Invalidate(String key, Version version) implements CacheMessage {
        @Override
        public void describe(Description to) {
            to.word("Invalidate").key(key).value(version);
        }
    }

    /** A cache sends its unexpired copies to another cache. */
    record Gossip(List<CachedValue> copies) implements CacheMessage {
        public Gossip {
            copies = List.copyOf(copies);
        }

        @Override
        public void describe(Description to) {
            to.word("Gossip").list(copies);
        }
    }
}
