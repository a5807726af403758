package dev.anachron.spi;

import dev.anachron.base.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's state, for faults that strike a leader and for the report. Each protocol describes it in
 * its own words. The state changes only when the node does something, never because time passes.
 *
 * @param role the protocol's own word, for example {@code leader}
 * @param epoch its term, view or epoch
 * @param leads whether it believes itself to be the one that orders writes
 * @param fields the rest, most important first
 * @param leases promises that the node relies on or has given, which end by one of its own clocks
 * @param kind the function of its role
 */
public record NodeState(
        String role,
        long epoch,
        boolean leads,
        List<Field> fields,
        List<Lease> leases,
        RoleKind kind) {
    /** With a kind that follows from the role's word. */
    public NodeState(
            String role, long epoch, boolean leads, List<Field> fields, List<Lease> leases) {
        this(role, epoch, leads, fields, leases, RoleKind.of(role));
    }

    /** Without leases. */
    public NodeState(String role, long epoch, boolean leads, List<Field> fields) {
        this(role, epoch, leads, fields, List.of());
    }

    /** A name and a value as text, for example {@code commit} and {@code 17}. */
    public record Field(String name, String value, Meaning meaning) {
        /** With a meaning that follows from the name, such as {@code term} or {@code match n2}. */
        public Field(String name, String value) {
            this(name, value, Meaning.of(name));
        }
    }

    /**
     * What a field means to the pictures that show it outside the list of fields.
     *
     * @param label the word before the number of an epoch or token; the follower of a match index;
     *     the members in brief
     */
    public record Meaning(Kind kind, String label) {
        /** For a field that is only listed. */
        public static final Meaning NONE = new Meaning(Kind.NONE, "");

        private static final String MATCH = "match ";

        /** The fields that pictures know. */
        public enum Kind {
            NONE,
            /** The node's term, epoch or ballot. */
            EPOCH,
            /** The newest fencing token that the node knows. */
            TOKEN,
            /** The position up to which a leader knows that a follower has its log. */
            MATCH,
            /** The nodes of whom it needs a majority. */
            MEMBERS,
            /**
             * For a node that is no full member: the name says what the node is, and the value what
             * it lacks.
             */
            DUTY,
            /** Like {@link #DUTY}, for a node whose replies count for no quorum. */
            NO_VOTE;

            public boolean isDuty() {
                return this == DUTY || this == NO_VOTE;
            }
        }

        private static Meaning of(String name) {
            return switch (name) {
                case "term", "epoch", "ballot" -> new Meaning(Kind.EPOCH, name);
                case "current epoch" -> new Meaning(Kind.EPOCH, "epoch");
                case "last token", "newest token" -> new Meaning(Kind.TOKEN, name);
                default ->
                    name.startsWith(MATCH)
                            ? new Meaning(Kind.MATCH, name.substring(MATCH.length()))
                            : NONE;
            };
        }
    }

    /**
     * A promise that ends by itself.
     *
     * @param name for example {@code lease}
     * @param untilNanos when it ends, by the node's clock
     * @param byWallClock whether that is its wall clock and not its monotonic one
     * @param backing whether the node binds itself so that another one can rely on its own lease
     */
    public record Lease(String name, long untilNanos, boolean byWallClock, boolean backing) {}

    /** Puts fields together. */
    public static final class Fields {
        private final List<Field> fields = new ArrayList<>();

        public Fields put(String name, String value) {
            fields.add(new Field(name, value));
            return this;
        }

        public Fields put(String name, long value) {
            return put(name, Long.toString(value));
        }

        /** Adds a number that pictures show outside the list of fields, too. */
        public Fields put(String name, long value, Meaning.Kind kind, String label) {
            return put(name, Long.toString(value), kind, label);
        }

        /** Adds a text that pictures show outside the list of fields, too. */
        public Fields put(String name, String value, Meaning.Kind kind, String label) {
            fields.add(new Field(name, value, new Meaning(kind, label)));
            return this;
        }

        public Fields put(String name, @Nullable NodeId node) {
            return put(name, node == null ? "nobody" : node.owner().name());
        }

        /** Adds nothing if there are no nodes. */
        public Fields put(String name, Iterable<NodeId> nodes) {
            List<NodeId> named = new ArrayList<>();
            nodes.forEach(named::add);
            return named.isEmpty()
                    ? this
                    : put(
                            name,
                            named.stream()
                                    .map(node -> node.owner().name())
                                    .collect(Collectors.joining(" ")));
        }

        /** Adds nothing for 0. */
        public Fields count(String name, long number) {
            return number == 0 ? this : put(name, number);
        }

        /** Adds the node's term, epoch or ballot. */
        public Fields epoch(String era, long epoch) {
            return put(era, epoch, Meaning.Kind.EPOCH, era);
        }

        /** Adds the newest fencing token that the node knows. */
        public Fields token(String name, long token) {
            return put(name, token, Meaning.Kind.TOKEN, name);
        }

        /** Adds the position up to which a leader knows that a follower has its log. */
        public Fields match(NodeId follower, long index) {
            return put(Meaning.MATCH + follower, index, Meaning.Kind.MATCH, follower.name());
        }

        public List<Field> list() {
            return List.copyOf(fields);
        }
    }
}
