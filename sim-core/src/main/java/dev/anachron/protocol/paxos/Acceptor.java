package dev.anachron.protocol.paxos;

import dev.anachron.protocol.paxos.PaxosDurable.Promised;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Accepted;
import dev.anachron.protocol.paxos.PaxosMessage.Prepare;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import dev.anachron.protocol.paxos.PaxosMessage.Refused;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The acceptor of Paxos ("Paxos Made Simple", section 2.2): gives promises, accepts proposals, and
 * saves both. One promise covers all instances.
 */
final class Acceptor {
    private final Rules rules;
    private long promised = Ballots.NONE;
    /** The last proposal that the acceptor has accepted, by instance. */
    private final SortedMap<Long, Proposal> accepted = new TreeMap<>();

    Acceptor(Rules rules, List<Durable> saved) {
        this.rules = rules;
        for (Durable durable : saved) {
            if (durable instanceof Promised promise) {
                promised = Math.max(promised, promise.ballot());
            } else if (durable instanceof Proposal proposal) {
                accept(proposal);
            }
        }
    }

    long promised() {
        return promised;
    }

    /**
     * The last proposal that the acceptor has accepted for an instance; null when there is none.
     */
    @Nullable
    Proposal accepted(long instance) {
        return accepted.get(instance);
    }

    /** The last instance for which the acceptor has accepted a proposal; 0 when there is none. */
    long lastInstance() {
        return accepted.isEmpty() ? 0 : accepted.lastKey();
    }

    /**
     * Phase 1(b): promises to accept nothing with a lower ballot, and reports what it has accepted.
     */
    PaxosMessage onPrepare(Prepare prepare, Outbox out) {
        if (!rules.mayPromise(prepare.ballot(), promised)) {
            return new Refused(prepare.ballot(), promised);
        }
        promised = prepare.ballot();
        if (rules.savesPromises()) {
            out.save(new Promised(promised));
        }
        return new Promise(
                promised, List.copyOf(accepted.tailMap(prepare.from()).values()));
    }

    /** Phase 2(b): accepts a proposal, unless it has promised a higher ballot. */
    PaxosMessage onAccept(Accept accept, Outbox out) {
        Proposal proposal = accept.proposal();
        if (proposal.ballot() < promised) {
            return new Refused(proposal.ballot(), promised);
        }
        if (!proposal.equals(accepted.get(proposal.instance()))) {
            accept(proposal);
            out.save(proposal);
            out.note(new Fact.Accepted(proposal.at(), proposal.value()));
        }
        return new Accepted(proposal.at());
    }

    /**
     * Accepting a proposal also promises its ballot; otherwise the acceptor could later accept a
     * lower one.
     */
    private void accept(Proposal proposal) {
        promised = Math.max(promised, proposal.ballot());
        accepted.put(proposal.instance(), proposal);
    }
}
