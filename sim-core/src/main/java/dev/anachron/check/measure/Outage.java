package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.history.Operation;

import java.util.List;

/**
 * A time in which a shard gave a client no answer on time.
 *
 * @param ofOneShard whether other shards answered the client meanwhile
 * @param replicas the nodes whose keys it concerned, if other keys of the shard were served; else
 *     empty
 */
public record Outage(
        NodeId client,
        String shard,
        Interval time,
        Kind kind,
        boolean ofOneShard,
        List<NodeId> replicas) {

    /** The requests that an outage concerns. */
    public enum Kind {
        ALL,
        READS,
        WRITES;

        /** Everything that may change an object is a write. */
        static Kind of(Operation request) {
            boolean writes = request.command() instanceof Command.Transaction transaction
                    ? transaction.statements().stream().anyMatch(Statement::writes)
                    : !request.command().readsOnly();
            return writes ? WRITES : READS;
        }

        Kind other() {
            return this == READS ? WRITES : READS;
        }

        public boolean has(Operation request) {
            return this == ALL || this == of(request);
        }

        public String plural() {
            return switch (this) {
                case ALL -> "requests";
                case READS -> "reads";
                case WRITES -> "writes";
            };
        }
    }

    Outage within(Interval window) {
        return new Outage(client, shard, time.within(window), kind, ofOneShard, replicas);
    }

    /** Whether some requests of the client worked meanwhile. */
    public boolean isPartial() {
        return kind != Kind.ALL || ofOneShard || !replicas.isEmpty();
    }

    /** {@code writes}, {@code reads in s2}, {@code requests to some keys} or {@code requests}. */
    public String requests() {
        return kind.plural()
                + (replicas.isEmpty() ? "" : " to some keys")
                + (ofOneShard ? " in " + shard : "");
    }

    /** {@code (writes)} after a space; empty for an outage of all requests. */
    public String suffix() {
        String keys = replicas.isEmpty() ? shard : "some keys";
        return isPartial() ? " (" + (kind == Kind.ALL ? keys : requests()) + ")" : "";
    }

    /** A length as tables, sentences and pictures write that of an outage. */
    public static String length(Interval time) {
        return SimTime.length(time.nanos());
    }
}
