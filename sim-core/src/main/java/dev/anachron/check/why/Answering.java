package dev.anachron.check.why;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Roles;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Claims about requests, answers, and the data that a node had when it answered. */
public sealed interface Answering extends Claim {
    /** A client was told that its change had been done. */
    record Acknowledged(Operation change) implements Answering {
        @Override
        public long atNanos() {
            return change.returnedNanos();
        }

        @Override
        public int operation() {
            return change.id();
        }

        @Override
        public String text(Words words) {
            return change.client() + " was told that " + change.command().text()
                    + " had been done.";
        }
    }

    /**
     * A client had read something before.
     *
     * @param item which item of a long answer matters; null for none
     * @param sources the replicas that had given the node this version; empty when it asked none
     */
    record Seen(Operation read, @Nullable Value item, List<NodeId> sources) implements Answering {
        public Seen {
            sources = List.copyOf(sources);
        }

        Seen(Operation read, @Nullable Value item) {
            this(read, item, List.of());
        }

        Seen(Operation read) {
            this(read, null);
        }

        @Override
        public long atNanos() {
            return read.returnedNanos();
        }

        @Override
        public int operation() {
            return read.id();
        }

        @Override
        public String text(Words words) {
            NodeId server = read.servedBy();
            String from = server == null
                    ? ""
                    : server.equals(read.client()) ? " from its own memory" : " from " + server;
            if (server != null && !sources.isEmpty() && !sources.contains(server)) {
                from = " through " + server + ", which had " + (found(read) ? "it" : "that")
                        + " from " + Words.list(sources);
            }
            return read.client()
                    + (found(read)
                            ? " read " + LongAnswer.shown(read, item)
                            : " found no value of " + key(read))
                    + from + ".";
        }
    }

    /**
     * A client sent a read.
     *
     * @param server to which node; null when others passed it on
     */
    record Asked(long atNanos, Operation read, @Nullable NodeId server) implements Answering {
        @Override
        public int operation() {
            return read.id();
        }

        @Override
        public String text(Words words) {
            String began = SimTime.moment(read.invokedNanos());
            String earlier = began.equals(SimTime.moment(atNanos))
                    ? ""
                    : ", in a read that had begun at " + began;
            return read.client() + " asked " + (server == null ? "" : server + " ") + "for "
                    + read.command().key() + earlier + ".";
        }
    }

    /** A node believed that it led, and did not know of a later leader. */
    record Unaware(long atNanos, NodeId node, Fact.Role own, Noted later) implements Answering {
        @Override
        public String text(Words words) {
            return node + " still believed that it led " + Roles.reign(own)
                    + ", and did not know that " + later.node() + " led "
                    + Roles.reign((Fact.Role) later.fact()) + " since "
                    + SimTime.moment(later.atNanos()) + ".";
        }
    }

    /**
     * A node had executed its log only up to an entry before the one that mattered.
     *
     * @param applied the last entry that it had executed; {@link Version#NONE} for none
     */
    record Behind(long atNanos, NodeId node, Version applied, Version missed) implements Answering {
        @Override
        public String text(Words words) {
            return applied.equals(Version.NONE)
                    ? node + " had not executed any entry yet."
                    : node + " had executed the log only up to " + words.entry(applied) + ".";
        }
    }

    /** A node received a write and never kept it. */
    record Ignored(Delivered message, Fact.Written write) implements Answering {
        @Override
        public long atNanos() {
            return message.atNanos();
        }

        @Override
        public String text(Words words) {
            return message.to() + " got " + write.command().text() + " from " + message.from()
                    + ", and did not keep it.";
        }
    }

    /** A node did not have a version of an object. */
    record Lacked(long atNanos, NodeId node, Fact.Written write) implements Answering {
        @Override
        public String text(Words words) {
            return node + " did not have " + write.client() + "'s "
                    + write.command().text() + " then.";
        }
    }

    /** The replicas that a node had heard did not have a version. */
    record Heard(Noted served, Version version, Command write) implements Answering {
        @Override
        public long atNanos() {
            return served.atNanos();
        }

        /** Those replicas. */
        public List<NodeId> replicas() {
            return ((Fact.Served) served.fact())
                    .heard().stream().map(Fact.Served.Heard::replica).toList();
        }

        @Override
        public String text(Words words) {
            List<NodeId> replicas = replicas();
            if (replicas.equals(List.of(served.node()))) {
                return served.node() + " looked only at its own copy, which did not have "
                        + write.text() + ".";
            }
            String none = replicas.size() == 1
                    ? " did not have"
                    : replicas.size() == 2 ? ": neither had" : ": none of them had";
            return served.node() + " had the answers of " + Words.list(replicas)
                    + (replicas.size() == 1 ? ", which" : "") + none + " " + write.text() + ".";
        }
    }

    /**
     * A node answered a read.
     *
     * @param served how, by its own account; null when it gave none
     * @param entry of its log that the answer came from; {@link Version#NONE} in a store without a log
     * @param item which item of a long answer matters; null for none
     */
    record Answered(
            long atNanos,
            Operation read,
            NodeId server,
            @Nullable Noted served,
            Version entry,
            @Nullable Value item)
            implements Answering {
        @Override
        public int operation() {
            return read.id();
        }

        @Override
        public String text(Words words) {
            String source = entry.epoch() == 0 ? "" : " " + words.enclosed(entry);
            String answer = found(read)
                    ? LongAnswer.shown(read, item) + source
                    : "that " + key(read) + " had no value";
            String how = served == null || asksReplicas()
                    ? ""
                    : (found(read) ? " from " : ", from ") + basis((Fact.Served) served.fact());
            return server + " answered " + answer + how + ".";
        }

        private static String basis(Fact.Served served) {
            String how = served.how().prose();
            return how.equals("own state, as it is") ? "its own copy" : how;
        }

        private boolean asksReplicas() {
            return served != null && !((Fact.Served) served.fact()).heard().isEmpty();
        }
    }

    /**
     * A read demanded a place in the log of another shard.
     *
     * @param teller the operation from which the client had it
     */
    record ForeignMarker(Operation read, Version demanded, Operation teller, Shards shards)
            implements Answering {
        @Override
        public long atNanos() {
            return read.invokedNanos();
        }

        @Override
        public int operation() {
            return read.id();
        }

        @Override
        public String text(Words words) {
            return "The read demanded " + demanded + ", which " + read.client() + " had from its "
                    + teller.command().text() + ": a place in the log of shard "
                    + shards.of(teller.command().key()).name()
                    + ", which says nothing about the log of shard "
                    + shards.of(read.command().key()).name() + ".";
        }
    }

    /** {@code x = 7}. */
    static String shown(Operation read) {
        return LongAnswer.shown(read, null);
    }

    private static boolean found(Operation read) {
        return !read.value().equals(Value.NIL);
    }

    private static String key(Operation read) {
        return read.command().key();
    }
}
