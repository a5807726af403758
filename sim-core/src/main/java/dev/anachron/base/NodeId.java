package dev.anachron.base;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The name of a party on the network: a node of the cluster or a client. A client with several
 * requests at once has further connections, named {@code c~2}, {@code c~3} and so on.
 */
public final class NodeId implements Comparable<NodeId> {
    private static final char CONNECTION = '~';

    private final String name;
    /** Cached, since it is needed for every message. */
    private final int hash;

    /** Null unless this is a further connection. */
    private final @Nullable NodeId owner;

    /** The number that stands for the name in the hash of a run. */
    final long digested;

    /**
     * The party with this name.
     *
     * @param name as in the scenario, for example {@code n1} or {@code c2}
     */
    public NodeId(String name) {
        this.name = name;
        this.hash = name.hashCode();
        this.digested = Fnv.hash(name);
        int at = name.lastIndexOf(CONNECTION);
        this.owner = at > 0 && isConnectionNumber(name.substring(at + 1))
                ? new NodeId(name.substring(0, at))
                : null;
    }

    /**
     * Whether the text after a tilde is a number from 2 on. Recorded clients may have any name,
     * such as {@code host~a}.
     */
    private static boolean isConnectionNumber(String number) {
        return number.chars().allMatch(digit -> digit >= '0' && digit <= '9')
                && !number.isEmpty()
                && !number.startsWith("0")
                && !number.equals("1");
    }

    public String name() {
        return name;
    }

    /** A further connection of this client: {@code c~2}. */
    public NodeId connection(int number) {
        return new NodeId(name + CONNECTION + number);
    }

    /** The number of a further connection. */
    String connectionNumber() {
        return owner == null ? name : name.substring(owner.name.length() + 1);
    }

    /** Whether this is a further connection of a client. Only traces and exports name those. */
    public boolean isConnection() {
        return owner != null;
    }

    /** False only if the text names no connection. */
    static boolean mayNameConnection(String text) {
        return text.indexOf(CONNECTION) >= 0;
    }

    /** The client whose connection this is; any other party itself. */
    public NodeId owner() {
        return owner == null ? this : owner;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof NodeId party && hash == party.hash && name.equals(party.name));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public int compareTo(NodeId other) {
        return equals(other) ? 0 : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }

    /**
     * {@code n1, n2 and n3}; {@code no node} if the list is empty. A client is named once for all
     * its connections.
     */
    public static String list(List<NodeId> parties) {
        return parties.isEmpty()
                ? "no node"
                : Enumerations.all(parties.stream()
                        .map(party -> party.owner().name())
                        .distinct()
                        .toList());
    }
}
