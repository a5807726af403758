package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.pbft.PbftDurable.Prepared;
import dev.anachron.protocol.pbft.PbftMessage.Commit;
import dev.anachron.protocol.pbft.PbftMessage.PrePrepare;
import dev.anachron.protocol.pbft.PbftMessage.Prepare;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.internal.RuleLog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs the three phases of PBFT (section 4.2) for one replica. Pre-prepare and prepare give each
 * sequence number to one request within a view, even if the primary lies. Commit makes sure that
 * later views know of the request.
 */
final class Ordering {
    private final Replica replica;
    private final Rules rules;

    /** By number, the proposals accepted in this view. */
    private final SortedMap<Long, Proposal> accepted = new TreeMap<>();
    /** By number, the proposals that prepared, each in the latest view in which it did. */
    private final SortedMap<Long, Proposal> prepared = new TreeMap<>();

    private final SortedMap<Version, Votes> votes = new TreeMap<>();

    /** h, the number of the last stable checkpoint. */
    private long lowWaterMark;
    /** The highest sequence number that has been assigned. */
    private long lastNumber;
    /** By client, the last request that got a number in this view. */
    private final Map<NodeId, Long> numbered = new LinkedHashMap<>();

    /** The prepares and commits for one number in one view: digests by replica. */
    private static final class Votes {
        final Map<NodeId, Long> prepares = new LinkedHashMap<>();
        final Map<NodeId, Long> commits = new LinkedHashMap<>();
    }

    Ordering(Replica replica) {
        this.replica = replica;
        this.rules = replica.rules;
        for (Durable durable : replica.context.saved()) {
            if (durable instanceof Proposal proposal) {
                remember(proposal);
            } else if (durable instanceof Prepared certain) {
                Proposal proposal = accepted.get(certain.at().position());
                if (proposal != null) {
                    prepared.put(proposal.number(), proposal);
                }
            }
        }
        accepted.values().removeIf(proposal -> proposal.view() != replica.view());
    }

    /**
     * Whether a sequence number is in the allowed window. The window keeps a lying primary from
     * using up all numbers.
     */
    private boolean isBetweenWaterMarks(long number) {
        return number > lowWaterMark && number <= rules.highWaterMark(lowWaterMark);
    }

    // The primary

    /**
     * A request gets one number in a view, however often it is sent. It waits while no number is
     * free.
     */
    void propose(Request request, Outbox out) {
        if (hasNumber(request)) {
            return;
        }
        if (!isBetweenWaterMarks(lastNumber + 1)) {
            replica.reasons.waitsForNumbers(request, out);
            return;
        }
        Version at = new Version(replica.view(), lastNumber + 1);
        Proposal proposal = new Proposal(at, new Order.Asked(request));
        accept(proposal, out);
        replica.broadcast(new PrePrepare(proposal), out);
        advance(at, out);
    }

    boolean hasNumber(Request request) {
        return numbered.getOrDefault(request.client(), 0L) >= request.serial();
    }

    void proposeWaiting(Outbox out) {
        if (replica.leads()) {
            replica.waiting().forEach(request -> propose(request, out));
        }
    }

    // The backups

    /**
     * A backup accepts one proposal for a number; otherwise the primary could tell each replica
     * another one.
     */
    void onPrePrepare(NodeId from, PrePrepare message, Outbox out) {
        Proposal proposal = message.proposal();
        if (replica.hasBegun()
                && proposal.view() == replica.view()
                && from.equals(replica.primary())
                && !accepted.containsKey(proposal.number())
                && isBetweenWaterMarks(proposal.number())) {
            acceptAsBackup(proposal, out);
        } else {
            replica.reasons.refusesProposal(
                    from, proposal, accepted.get(proposal.number()), lowWaterMark, out);
        }
    }

    private void acceptAsBackup(Proposal proposal, Outbox out) {
        accept(proposal, out);
        Prepare prepare = new Prepare(proposal.at(), proposal.digest());
        votes(proposal.at()).prepares.put(replica.self(), proposal.digest());
        replica.broadcast(prepare, out);
        advance(proposal.at(), out);
    }

    private void accept(Proposal proposal, Outbox out) {
        remember(proposal);
        out.save(proposal);
        out.note(new Fact.Accepted(proposal.at(), proposal.order()));
        if (proposal.order() instanceof Order.Asked asked) {
            replica.expect(asked.request(), out);
        }
    }

    private void remember(Proposal proposal) {
        accepted.put(proposal.number(), proposal);
        lastNumber = Math.max(lastNumber, proposal.number());
        if (proposal.order() instanceof Order.Asked asked) {
            numbered.merge(asked.client(), asked.serial(), Math::max);
        }
    }

    // All replicas

    /** The primary sends no prepare: its pre-prepare counts as one. */
    void onPrepare(NodeId from, Prepare prepare, Outbox out) {
        if (isBetweenWaterMarks(prepare.at().position())
                && !from.equals(replica.primaryOf(prepare.at().epoch()))) {
            votes(prepare.at()).prepares.putIfAbsent(from, prepare.digest());
            advance(prepare.at(), out);
        }
    }

    /**
     * Counts a commit; returns whether f+1 replicas, and so at least one honest one, have sent an
     * equal commit.
     */
    boolean onCommit(NodeId from, Commit commit, Outbox out) {
        if (!isBetweenWaterMarks(commit.at().position())) {
            return false;
        }
        Votes received = votes(commit.at());
        received.commits.putIfAbsent(from, commit.digest());
        advance(commit.at(), out);
        return Collections.frequency(received.commits.values(), commit.digest())
                >= rules.oneHonest();
    }

    private Votes votes(Version at) {
        return votes.computeIfAbsent(at, _ -> new Votes());
    }

    private void advance(Version at, Outbox out) {
        Proposal proposal = accepted.get(at.position());
        if (proposal == null || !proposal.at().equals(at) || !rules.takesPart(replica.hasBegun())) {
            return;
        }
        if (!proposal.equals(prepared.get(at.position())) && isPrepared(proposal)) {
            prepared.put(at.position(), proposal);
            out.save(new Prepared(at));
            votes(at).commits.put(replica.self(), proposal.digest());
            replica.broadcast(new Commit(at, proposal.digest()), out);
        }
        if (isCommittedLocal(proposal)) {
            if (out.keepsLog() && !replica.knows(at.position())) {
                explainDecision(
                        Collections.frequency(votes(at).commits.values(), proposal.digest()), out);
            }
            replica.decide(at.position(), proposal.order(), out);
        }
    }

    private void explainDecision(long commits, Outbox out) {
        if (commits < rules.quorum()) {
            RuleLog.note(
                    out,
                    replica.self(),
                    "decided as soon as the request was prepared, with " + commits + " of the "
                            + rules.quorum() + " commits that make it outlast a view change");
        } else if (2 * rules.quorum() <= rules.replicas() + rules.liars()) {
            RuleLog.note(
                    out,
                    replica.self(),
                    "took " + rules.quorum() + " of the " + rules.replicas()
                            + " replicas for a quorum, so two quorums need not share an honest one");
        }
    }

    /** The predicate <i>prepared(m, v, n, i)</i>, for this replica i. */
    private boolean isPrepared(Proposal proposal) {
        return rules.isPrepared(
                Collections.frequency(votes(proposal.at()).prepares.values(), proposal.digest()));
    }

    /** The predicate <i>committed-local(m, v, n, i)</i>. */
    private boolean isCommittedLocal(Proposal proposal) {
        return rules.isCommittedLocal(
                proposal.equals(prepared.get(proposal.number())),
                Collections.frequency(votes(proposal.at()).commits.values(), proposal.digest()));
    }

    /**
     * The numbers that are given and not decided, with the votes that this replica has received.
     */
    List<Open> open() {
        List<Open> open = new ArrayList<>();
        for (Proposal proposal : accepted.values()) {
            if (!replica.knows(proposal.number())) {
                Votes received = votes(proposal.at());
                open.add(new Open(
                        proposal,
                        List.copyOf(received.prepares.keySet()),
                        List.copyOf(received.commits.keySet())));
            }
        }
        return open;
    }

    record Open(Proposal proposal, List<NodeId> prepared, List<NodeId> committed) {}

    // From one view to the next: section 4.4

    /**
     * The proposals that have prepared here (the paper's set P), which a view change must report.
     */
    List<Proposal> certificates() {
        return rules.certificates(prepared.values());
    }

    /**
     * Starts a new view with its first proposals (the paper's set O), which go through all phases
     * again.
     */
    void begin(List<Proposal> proposals, long stable, Outbox out) {
        accepted.clear();
        numbered.clear();
        votes.keySet().removeIf(at -> at.epoch() < replica.view());
        lastNumber = Math.max(stable, replica.executed());
        for (Proposal proposal : proposals) {
            if (replica.leads()) {
                accept(proposal, out);
                advance(proposal.at(), out);
            } else {
                acceptAsBackup(proposal, out);
            }
        }
        if (replica.leads()) {
            proposeWaiting(out);
        } else {
            replica.waiting().forEach(request -> replica.relay(request, out));
        }
    }

    /** Section 4.3: no later view will ask for a request up to a stable checkpoint. */
    void discard(long stable) {
        lowWaterMark = stable;
        accepted.headMap(stable + 1).clear();
        prepared.headMap(stable + 1).clear();
        votes.keySet().removeIf(at -> at.position() <= stable);
    }
}
