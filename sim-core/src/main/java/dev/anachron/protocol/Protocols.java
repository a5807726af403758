package dev.anachron.protocol;

import dev.anachron.protocol.cache.CacheProtocol;
import dev.anachron.protocol.clocks.ClocksProtocol;
import dev.anachron.protocol.generals.GeneralsProtocol;
import dev.anachron.protocol.gossip.GossipProtocol;
import dev.anachron.protocol.labstore.LabProtocol;
import dev.anachron.protocol.lock.LockProtocol;
import dev.anachron.protocol.multiprimary.MultiPrimaryProtocol;
import dev.anachron.protocol.paxos.PaxosProtocol;
import dev.anachron.protocol.pbft.PbftProtocol;
import dev.anachron.protocol.primarybackup.PrimaryBackupProtocol;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.protocol.raft.LogServer;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.protocol.transactions.TransactionsProtocol;
import dev.anachron.protocol.zab.ZabProtocol;
import dev.anachron.spi.Protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * The protocols that scenarios can name: those that come with the program, and those that a user
 * adds.
 */
public final class Protocols {
    /** The protocols that come with the program. */
    public static final List<Protocol> ALL = List.of(
            new CacheProtocol(),
            new ClocksProtocol(),
            new GeneralsProtocol(),
            new GossipProtocol(),
            new LabProtocol(),
            new LockProtocol(),
            new MultiPrimaryProtocol(),
            new PaxosProtocol(),
            new PbftProtocol(),
            new PrimaryBackupProtocol(),
            new QuorumProtocol(),
            new RaftProtocol(),
            new TransactionsProtocol(LogServer::new, new RaftProtocol()),
            new ZabProtocol());

    /**
     * A new list with each protocol that is added, so that readers in other threads see a whole
     * one.
     */
    private static volatile List<Protocol> known = ALL;

    private Protocols() {}

    /**
     * All protocols: first those of the program, then the others in the order in which they were
     * added.
     */
    public static List<Protocol> known() {
        return known;
    }

    /**
     * Makes a protocol known under its name, to every scenario that is loaded from now on.
     *
     * @throws IllegalArgumentException if another protocol has this name
     */
    public static synchronized void add(Protocol protocol) {
        String name = protocol.name();
        if (known.stream().anyMatch(other -> other.name().equals(name))) {
            throw new IllegalArgumentException(
                    "there is a protocol '" + name + "' already; expected another name for "
                            + protocol.getClass().getName());
        }
        List<Protocol> more = new ArrayList<>(known);
        more.add(protocol);
        known = List.copyOf(more);
    }

    /** Scenarios that are loaded from now on do not know this protocol, which was added before. */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    public static synchronized void remove(Protocol protocol) {
        known = known.stream().filter(other -> other != protocol).toList();
    }
}
