package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fact that a node notes about itself, in the common terms of replicated logs. Checkers, charts
 * and measures read them. Facts also steer the run in two ways: faults can wait for them, and open
 * clients hold requests back until the first leader.
 */
public sealed interface Fact extends Described {
    /**
     * The node took this role in this epoch.
     *
     * @param role the protocol's own word, for example {@code leader}
     * @param era the protocol's word for an epoch: {@code term}, {@code view}; not part of the
     *     description
     * @param leads whether a node in this role orders the writes of the others; not part of the
     *     description
     * @param kind the function of the role; not part of the description
     */
    record Role(String role, String era, long epoch, boolean leads, RoleKind kind) implements Fact {
        private static final List<String> LEADING = List.of("leader", "primary");

        /**
         * A role whose kind follows from its word, such as {@code candidate} or {@code proposer}.
         */
        public Role(String role, String era, long epoch, boolean leads) {
            this(role, era, epoch, leads, RoleKind.of(role));
        }

        /** A role that leads if its word is {@code leader} or {@code primary}. */
        public Role(String role, String era, long epoch) {
            this(role, era, epoch, LEADING.contains(role));
        }

        /** Such a role in a term. */
        public Role(String role, long term) {
            this(role, "term", term);
        }

        /** Whether the node asks others to let it lead. */
        public boolean stands() {
            return !leads && kind.stands();
        }

        @Override
        public void describe(Description to) {
            to.value(role).word("in").value(epoch);
        }
    }

    /**
     * The node gave this candidate its vote, or its promise to follow, for an epoch.
     *
     * @param era the protocol's word for an epoch; not part of the description
     */
    record Voted(NodeId candidate, String era, long epoch) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("votes for").value(candidate).word("in").value(epoch);
        }
    }

    /** The node took a step in a change of the ring. From now on, it uses other replicas. */
    record Ring(Step step) implements Fact {
        /** The steps, in their order; each node takes them by its own clock. */
        public enum Step {
            /** The node writes to the old replicas and to the new ones. */
            WRITES_TO_BOTH("writes to old and new replicas"),
            /** The node reads from the new replicas. */
            READS_FROM_NEW("reads from the new replicas"),
            /** The old replicas get nothing any more. */
            WRITES_TO_NEW("writes to the new replicas alone");

            private final String words;

            Step(String words) {
                this.words = words;
            }

            public String words() {
                return words;
            }
        }

        @Override
        public void describe(Description to) {
            to.word(step.words);
        }
    }

    /** An entry was put at the end of the node's log. */
    record Append(Version entry, Described content) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("append").entry(entry, content);
        }
    }

    /** All entries from this index on were removed from the node's log. */
    record Truncate(long fromIndex) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("truncate from").value(fromIndex);
        }
    }

    /** The node knows every entry up to this index to be committed. */
    record Commit(long index) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("commit").value(index);
        }
    }

    /**
     * The node's state machine executed an entry; {@code command} is null for entries without one,
     * and {@code effective} is false for a retry that the session table answered.
     */
    record Apply(Version entry, Described content, @Nullable Command command, boolean effective)
            implements Fact {
        @Override
        public void describe(Description to) {
            to.word("apply").entry(entry, content);
            if (!effective && command != null && !command.readsOnly()) {
                to.word("(no effect)");
            }
        }
    }

    /**
     * The node accepted a value for an instance, in place of an earlier one. A value is chosen when
     * a majority has accepted it.
     *
     * @param proposal the ballot and the instance
     */
    record Accepted(Version proposal, Described value) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("accepted").entry(proposal, value);
        }
    }

    /**
     * The node knows, or believes, this value to be chosen for an instance: its decision, in the
     * words of consensus.
     *
     * @param proposal the instance, and a ballot with which it was chosen
     * @param command the client's command; null for a value without one
     */
    record Chosen(
            Version proposal, Described value, @Nullable Command command) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("chosen").entry(proposal, value);
        }
    }

    /** After a restart: the node's log as its disk kept it ends at this index. */
    record Recover(long lastIndex) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("recovered up to").value(lastIndex);
        }
    }

    /** A client's hold on a lock changed, as the lock service sees it. */
    record Lease(String lock, NodeId client, long token, Change change) implements Fact {
        /** A hold begins and ends. */
        public enum Change {
            /** The client is told that it has the lock. */
            GIVEN("given to"),
            /** The client gave it back. */
            RELEASED("released by"),
            /** The lease ran out. */
            EXPIRED("lease over for"),
            /**
             * The client's session ended, and everything that it had in a coordination service with
             * it.
             */
            SESSION_ENDED("session over for");

            private final String words;

            Change(String words) {
                this.words = words;
            }
        }

        @Override
        public void describe(Description to) {
            to.value(lock).word(change.words).value(client).put("token", token);
        }
    }

    /**
     * The leader of a coordination service ends a session.
     *
     * @param session {@code c1/2} for the second one of c1
     * @param silentNanos for how long the leader had not heard of the client, by its own clock
     * @param timeoutNanos for how long a client may be silent
     */
    record SessionEnds(String session, long silentNanos, long timeoutNanos) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("ends session").value(session).word("after a silence of").span(silentNanos);
        }
    }

    /**
     * A client of a coordination service learnt something of its tree.
     *
     * @param path of the node, without the first slash
     * @param children whether it is about the names below that node
     * @param seen the answer to its question; null when the service told the client that there was
     *     a change
     * @param at the state that the server had then
     */
    record Informed(String path, boolean children, @Nullable Value seen, Version at)
            implements Fact {
        /** Whether the client had not asked. */
        public boolean isNews() {
            return seen == null;
        }

        @Override
        public void describe(Description to) {
            to.word(seen == null ? "is told of a change of" : "sees");
            if (children) {
                to.word("the children of");
            }
            to.key("/" + path);
            if (seen != null) {
                to.value(seen);
            }
            to.word("at").value(at);
        }
    }

    /**
     * A snapshot has taken the place of the node's log up to this entry: its own ({@code installed}
     * is false), or another one that also takes the place of its state, received or read from its
     * disk.
     */
    record Snapshot(Version last, boolean installed) implements Fact {
        @Override
        public void describe(Description to) {
            to.word(installed ? "state is the snapshot of" : "snapshot of").value(last);
        }
    }

    /**
     * A coordinator gave a write its version. In a store without a leader, a write begins with this
     * fact.
     *
     * @param value what the object holds in that version; not described, since what the coordinator
     *     sends and saves says it
     * @param madeOf the versions of the object that the coordinator changed into that value; null
     *     when every replica executes the command itself on what it has; not described either
     * @param past the versions that it replaces, in a store that keeps all others as siblings; null
     *     if the greater version wins; not described either
     */
    record Written(
            Version version,
            NodeId client,
            Command command,
            Value value,
            @Nullable List<Version> madeOf,
            @Nullable VersionVector past)
            implements Fact {
        /** In a store without siblings. */
        public Written(
                Version version,
                NodeId client,
                Command command,
                Value value,
                @Nullable List<Version> madeOf) {
            this(version, client, command, value, madeOf, null);
        }

        /** Of a command that every replica executes itself. */
        public Written(Version version, NodeId client, Command command, Value value) {
            this(version, client, command, value, null);
        }

        @Override
        public void describe(Description to) {
            to.value(command).word("by").value(client).word("is").value(version);
        }
    }

    /** A write is committed: as many replicas have it as its coordinator demanded. */
    record Acknowledged(Version version) implements Fact {
        @Override
        public void describe(Description to) {
            to.word("enough replicas have").value(version);
        }
    }

    /**
     * The node stored a version of an object, or removed it.
     *
     * @param content tells two writes apart that got the same version; null if the node does not
     *     say it; not described
     */
    record Stored(
            Version version, Holding holding, @Nullable Content content) implements Fact {
        /** For a store that never uses a version twice. */
        public Stored(Version version, Holding holding) {
            this(version, holding, null);
        }

        /** An object, and its value in this version. */
        public record Content(String key, Value value) {}

        /** Whether the node gains or loses the version, and how. */
        public enum Holding {
            /** The node holds the version from now on, until a newer one comes. */
            TAKEN("keeps"),
            /** The node holds the version from now on, beside others that it does not replace. */
            BESIDE("keeps beside others"),
            /** The node holds the version for another node. */
            HINTED("keeps for another"),
            /**
             * The node gives up a hint, since the other node has the version or stayed away too
             * long.
             */
            DISCARDED("discards"),
            /**
             * The node no longer has the version: others replaced it, or it was a deletion and is
             * forgotten.
             */
            DROPPED("drops");

            private final String words;

            Holding(String words) {
                this.words = words;
            }
        }

        @Override
        public void describe(Description to) {
            to.word(holding.words).value(version);
        }
    }

    /** Something happened at the node, and when it was by its logical clock (Lamport, 1978). */
    record Event(Kind kind, LogicalTime time) implements Fact {
        /** The kinds of events of a process (Lamport, 1978). */
        public enum Kind {
            /** A step inside the node. */
            WORKS("works"),
            /** The next message that it sends is this event's. */
            SENDS("sends"),
            /** The message that it was just given is this event's. */
            RECEIVES("receives");

            private final String word;

            Kind(String word) {
                this.word = word;
            }

            public String word() {
                return word;
            }
        }

        @Override
        public void describe(Description to) {
            to.word(kind.word).word("at").value(time);
        }
    }

    /**
     * How the node came to answer a read: {@code how} says what a reader of the report needs ("own
     * state, unchecked", "lease until 2.1s by its own clock").
     *
     * @param heard what replicas had answered the node, where it asks some; part of no description,
     *     since {@code how} says it
     */
    record Served(NodeId client, long serial, Described how, List<Heard> heard) implements Fact {
        /** How a replica answers that asks nobody and keeps no log. */
        public static final Described OWN_COPY = new Described() {
            @Override
            public void describe(Description to) {
                to.word("own state, as it is");
            }

            @Override
            public String prose() {
                return "its own copy";
            }
        };

        /** How a node answers that relies on its lease. Pictures of leases show such answers. */
        public record UnderLease(Described how) implements Described {
            @Override
            public void describe(Description to) {
                how.describe(to);
            }
        }

        /** The version of the object that a replica had; {@link Version#NONE} for none. */
        public record Heard(NodeId replica, Version version) {}

        public Served {
            heard = List.copyOf(heard);
        }

        /** Without asking replicas. */
        public Served(NodeId client, long serial, Described how) {
            this(client, serial, how, List.of());
        }

        @Override
        public void describe(Description to) {
            to.word("answers").operation(client, serial).word("from").value(how);
        }
    }

    /**
     * A step of a client's transaction.
     *
     * @param what the step in words: what it read or wrote, for whom it waits, how it ended
     * @param stage whether and how it has ended
     * @param answer of a commit, what its client is told, even if that never arrives; otherwise nil
     * @param waitNanos for how long the store still hides a commit from everybody
     */
    record Progress(
            NodeId client, long serial, Described what, Stage stage, Value answer, long waitNanos)
            implements Fact {
        /** A step without an answer. */
        public Progress(NodeId client, long serial, Described what, Stage stage) {
            this(client, serial, what, stage, Value.NIL, 0);
        }

        /** How far a transaction is. */
        public enum Stage {
            RUNS,
            /** The transaction takes effect. */
            COMMITTED,
            /** This attempt had no effect. */
            ABORTED
        }

        @Override
        public void describe(Description to) {
            to.operation(client, serial).value(what);
        }
    }
}
