package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Promise;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Promote;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Propose;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Superseded;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.TakeOver;
import dev.anachron.protocol.primarybackup.Role.Candidate;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.RuleLog;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Elects a new primary when the old one is silent: a majority promises to follow a new epoch, and
 * the node of this majority with the most up-to-date log becomes the primary. An orchestrator with
 * a majority of its own decides in the same way (Redis Sentinel, GitHub's Orchestrator); here the
 * nodes decide themselves.
 */
record Failover(Replica replica, Replication replication) {

    // Candidates

    void onSuspect(Outbox out) {
        if (replica.role() instanceof Primary) {
            return;
        }
        if (replica.rules.failover() == Rules.Failover.ALONE) {
            RuleLog.note(
                    out,
                    replica.self(),
                    "no longer heard the primary, and promoted itself without asking another node");
            lead(replica.epoch() + 1, out);
            return;
        }
        becomeCandidate(false, out);
    }

    /**
     * The primary hands over to this node. If failover needs no majority, this node leads without
     * an election.
     */
    void onTakeOver(TakeOver message, Outbox out) {
        if (message.epoch() != replica.epoch() || replica.role() instanceof Primary) {
            return;
        }
        if (replica.rules.failover() == Rules.Failover.MAJORITY) {
            becomeCandidate(true, out);
        } else if (replica.service == null || replica.service.primary().equals(replica.self())) {
            lead(replica.service == null ? replica.epoch() + 1 : replica.service.epoch(), out);
        }
    }

    /**
     * Keeps its own epoch until a majority agrees, so that a node that is cut off does not disturb
     * the others.
     */
    private void becomeCandidate(boolean planned, Outbox out) {
        Candidate candidate = new Candidate(replica.epoch() + 1, planned);
        replica.become(candidate, out);
        replica.setSuspectTimer(out);
        for (NodeId peer : replica.context.peers()) {
            out.send(peer, new Propose(candidate.epoch(), planned));
        }
        countPromise(candidate, replica.self(), replica.log.last(), out);
        replica.reasons.waitsForPromises(out);
    }

    void onPromise(NodeId from, Promise message, Outbox out) {
        if (replica.role() instanceof Candidate candidate && candidate.epoch() == message.epoch()) {
            countPromise(candidate, from, message.last(), out);
        }
    }

    private void countPromise(Candidate candidate, NodeId from, Version last, Outbox out) {
        candidate.promises().put(from, last);
        if (candidate.promises().size() == replica.context.majority()) {
            promote(candidate, furthest(candidate), out);
        }
    }

    private void promote(Candidate candidate, NodeId chosen, Outbox out) {
        if (replica.has(Bug.PROMOTE_LONGEST_LOG)) {
            RuleLog.note(
                    out,
                    chosen,
                    "chose the longest log for promotion, whatever the epoch of its last entry");
        }
        if (chosen.equals(replica.self())) {
            lead(candidate.epoch(), out);
        } else {
            replica.follow(candidate.epoch(), chosen, out);
            out.send(chosen, new Promote(candidate.epoch()));
            replica.reasons.waitsForSuccessor(chosen, out);
        }
    }

    /**
     * The node with the most up-to-date log: by the epoch of its last entry, then by its position.
     * Of equal ones, the node that the old primary chose, or the first in the scenario.
     */
    private NodeId furthest(Candidate candidate) {
        Map<NodeId, Version> promises = candidate.promises();
        Comparator<Version> byPosition = Comparator.comparingLong(Version::position);
        Comparator<Version> order = replica.has(Bug.PROMOTE_LONGEST_LOG)
                ? byPosition
                : Comparator.comparingLong(Version::epoch).thenComparing(byPosition);
        Version furthest = Collections.max(promises.values(), order);
        if (candidate.planned() && order.compare(replica.log.last(), furthest) == 0) {
            return replica.self();
        }
        return replica.context.nodes().stream()
                .filter(node -> promises.containsKey(node)
                        && order.compare(promises.get(node), furthest) == 0)
                .findFirst()
                .orElseThrow();
    }

    private void lead(long epoch, Outbox out) {
        replication.begin(replica.lead(epoch, out), out);
    }

    // Voters

    /** A node that hears a primary, or is a candidate itself, does not answer. */
    void onPropose(NodeId from, Propose message, Outbox out) {
        if (message.epoch() <= replica.epoch()) {
            replica.reasons.refusesKnownEpoch(from, out);
            out.send(from, new Superseded(replica.epoch()));
            return;
        }
        boolean ownBidWins = replica.role() instanceof Candidate candidate
                && (candidate.epoch() > message.epoch()
                        || (candidate.epoch() == message.epoch() && goesFirst(from)));
        boolean trustsPrimary = replica.trustsPrimary() && !message.planned();
        if (!trustsPrimary && !ownBidWins) {
            replica.follow(message.epoch(), null, out);
            out.note(new Fact.Voted(from, "epoch", message.epoch()));
            out.send(from, new Promise(message.epoch(), replica.log.last()));
        } else {
            replica.reasons.refusesCandidate(from, out);
        }
    }

    /**
     * Of two candidates for one epoch, the first in the scenario continues. Otherwise both could
     * block each other for ever.
     */
    private boolean goesFirst(NodeId rival) {
        List<NodeId> nodes = replica.context.nodes();
        return nodes.indexOf(replica.self()) < nodes.indexOf(rival);
    }

    void onPromote(Promote message, Outbox out) {
        if (message.epoch() == replica.epoch() && !(replica.role() instanceof Primary)) {
            lead(message.epoch(), out);
        }
    }

    /** Fencing: a node that hears of a later epoch stops being the primary. */
    void onSuperseded(NodeId from, Superseded message, Outbox out) {
        if (message.epoch() > replica.epoch() && !replica.ignoresLaterEpochs()) {
            replica.follow(message.epoch(), null, out);
        } else if (message.epoch() > replica.epoch()) {
            replica.reasons.staysPrimary(from, message.epoch(), out);
        }
    }
}
