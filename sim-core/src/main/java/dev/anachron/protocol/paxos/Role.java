package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node as a proposer. It always is an acceptor and a learner, too.
 *
 * <ul>
 *   <li>Idle to Preparing: it has a command to propose or, with one proposer for all, misses the
 *       leader.
 *   <li>Preparing to Proposing: a majority has promised.
 *   <li>Preparing or Proposing to Preparing: no majority answered in time; it takes a higher
 *       ballot.
 *   <li>Proposing to Idle: its value is chosen; a leader goes on.
 *   <li>Preparing or Proposing to Idle: an acceptor has promised a higher ballot, or another node
 *       leads.
 * </ul>
 */
sealed interface Role {
    /**
     * The node proposes nothing. {@code leader} is the node that proposes for all, if this is
     * known.
     */
    record Idle(@Nullable NodeId leader) implements Role {}

    /** In phase 1, for every instance from {@code from} on. */
    record Preparing(long ballot, long from, Map<NodeId, Promise> promises) implements Role {
        Preparing(long ballot, long from) {
            this(ballot, from, new LinkedHashMap<>());
        }

        /** The proposals that those who promised have accepted, by instance. */
        SortedMap<Long, List<Proposal>> reported() {
            SortedMap<Long, List<Proposal>> reported = new TreeMap<>();
            promises.values().stream()
                    .flatMap(promise -> promise.accepted().stream())
                    .forEach(proposal -> reported.computeIfAbsent(
                                    proposal.instance(), instance -> new ArrayList<>())
                            .add(proposal));
            return reported;
        }
    }

    /** In phase 2. */
    final class Proposing implements Role {
        final long ballot;
        /** The instance for the next command. */
        long next;
        /** The serial number of the last command that it has proposed, by client. */
        final Map<NodeId, Long> proposed = new LinkedHashMap<>();
        /** The value of {@code next} at its last heartbeat. */
        long nextAtHeartbeat;

        Proposing(long ballot, long next) {
            this.ballot = ballot;
            this.next = next;
        }
    }
}
