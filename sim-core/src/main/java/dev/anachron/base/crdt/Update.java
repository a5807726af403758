package dev.anachron.base.crdt;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

import java.util.List;

/**
 * A change in the form in which a replica sends it to others. It has the effect of the client's
 * command on the replica's state, not the command itself (RR-7506, section 2.2.2).
 */
public sealed interface Update extends Described {
    String key();

    /** The number of ids that it uses. */
    default long ids() {
        return 1;
    }

    /** An addition to a counter. */
    record Added(String key, long replica, long amount) implements Update {
        @Override
        public void describe(Description to) {
            to.word("added").assign(key, amount).word("by").value(replica);
        }
    }

    /** An insertion into a set. */
    record Inserted(String key, Value item, Version tag) implements Update {
        @Override
        public void describe(Description to) {
            to.word("inserted").assign(key, item).value(tag);
        }
    }

    /** A removal of exactly these tags from a set. */
    record Removed(String key, List<Version> tags) implements Update {
        public Removed {
            tags = List.copyOf(tags);
        }

        @Override
        public void describe(Description to) {
            to.word("removed from").key(key);
            tags.forEach(to::value);
        }
    }

    /** A deletion of the counts that its replica had seen. */
    record Reset(String key, PnCounter seen) implements Update {
        @Override
        public void describe(Description to) {
            to.word("reset").key(key).value(seen);
        }
    }

    /**
     * A deletion of the tags of a set, or the elements of a sequence, that its replica had seen.
     */
    record Cleared(String key, List<Version> seen, Version time) implements Update {
        public Cleared {
            seen = List.copyOf(seen);
        }

        @Override
        public void describe(Description to) {
            to.word("cleared").key(key);
            seen.forEach(to::value);
        }
    }

    /** A write to a key of the map, without a value for a deletion. */
    record Assigned(String key, Value value, Version time) implements Update {
        @Override
        public void describe(Description to) {
            to.word("assigned").assign(key, value).value(time);
        }
    }

    /** An insertion into a set that only grows. */
    record Included(String key, Value item) implements Update {
        @Override
        public void describe(Description to) {
            to.word("included").assign(key, item);
        }
    }

    /**
     * An insertion of consecutive elements into a sequence.
     *
     * @param id of the first one; the others have the next ids
     * @param after the element after which the first one is inserted
     */
    record Placed(String key, Version id, Version after, List<Value> items) implements Update {
        public Placed {
            items = List.copyOf(items);
        }

        @Override
        public long ids() {
            return items.size();
        }

        @Override
        public void describe(Description to) {
            to.word("placed").key(key).value(id).word("after").value(after);
            items.forEach(to::value);
        }
    }
}
