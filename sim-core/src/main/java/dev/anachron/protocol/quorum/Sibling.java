package dev.anachron.protocol.quorum;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.Request;

import org.jspecify.annotations.Nullable;

/**
 * One version of an object, and the rule for which other versions it replaces. Versions that do not
 * replace each other are siblings.
 *
 * @param value the value of this version; nil for an object that was deleted: a tombstone
 * @param version the number that the write's coordinator gave it, a time or a count, and this
 *     coordinator
 * @param past the versions that it replaces; null if it replaces every one with a smaller number
 *     (the last write wins)
 * @param origin the client's write that made it; null unless the write replaced the whole value and
 *     versions are dotted
 */
record Sibling(
        Value value,
        Version version,
        @Nullable VersionVector past,
        @Nullable Origin origin) implements Described {
    /**
     * A write's place among those of its client. A client that got no answer does not know its
     * write's version, and its next write may have another coordinator. Then only the origin tells
     * a replica which of the two to keep.
     */
    record Origin(NodeId client, long serial) {
        static Origin of(Request request) {
            return new Origin(request.client().owner(), request.serial());
        }

        /** A write that follows no other one of its client. */
        static Origin unordered(Request request) {
            return new Origin(request.client().owner(), 0);
        }

        boolean follows(@Nullable Origin other) {
            return other != null && client.equals(other.client) && serial > other.serial;
        }
    }

    boolean replaces(Sibling other) {
        // Overlapping writes are ordered by their versions when losses are judged, so both orders
        // must agree.
        if (origin != null
                && origin.follows(other.origin)
                && version.compareTo(other.version) > 0) {
            return true;
        }
        return past == null
                ? ValueTies.compare(this, other) > 0
                : past.covers(other.version) && !version.equals(other.version);
    }

    boolean isTombstone() {
        return value.equals(Value.NIL);
    }

    @Override
    public void describe(Description to) {
        to.value(value).word("from").value(version);
        if (past != null) {
            to.word("after").value(past);
        }
    }
}
