package dev.anachron.protocol.raft;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.LogEntry.Configuration;
import dev.anachron.protocol.raft.RaftMessage.PreVote;
import dev.anachron.protocol.raft.RaftMessage.RequestVote;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import java.util.List;

/**
 * Records in the trace why a server refuses or waits, one method per reason. The explanation of a
 * run quotes these phrases; they change nothing.
 */
final class Reasons {
    private static final String LATER_TERM = "it was already in a later term";

    private final Server server;

    // Every request needs one of these reasons, so they are created once.
    private final Described storedEntry =
            new AwaitedAnswers(this::othersNeeded, to -> to.value(majorityToStore("the entry")));
    private final Described confirmation =
            new AwaitedAnswers(this::othersNeeded, to -> to.value(confirmation()));
    private final Described copies = new AwaitedAnswers(
            this::othersNeeded, to -> to.value("the copies of " + majorityOfMembers()));
    private final Described proposal = to -> to.value(proposal());

    /** Whether it stepped down for lack of a majority, and has known no leader since. */
    private boolean lostMajority;

    Reasons(Server server) {
        this.server = server;
    }

    // Voters

    void ignoresCandidate(NodeId candidate, Outbox out) {
        out.refuses(candidate, to -> to.value(knownLeader()));
    }

    void refusesVote(NodeId candidate, RequestVote ask, Outbox out) {
        out.refuses(candidate, to -> to.value(whyNoVote(candidate, ask)));
        if (server.rules.restartsTimer(false)) {
            restartsTimerWithoutVote(candidate, out);
        } else if (!server.log.isNoNewerThan(ask.last())
                && server.role() instanceof Role.Follower
                && server.mayStand()) {
            out.waits(
                    server.self(),
                    to -> to.word("its own election timeout before it would stand for election"));
        }
    }

    private String whyNoVote(NodeId candidate, RequestVote ask) {
        // The log of this term's leader is ahead only because of its own new entry.
        boolean leadsThatTerm =
                server.role() instanceof Leader && ask.term() == server.currentTerm();
        if (!leadsThatTerm && !server.rules.isUpToDate(ask.last(), server.log)) {
            return newerLog(candidate, ask.last());
        }
        if (ask.term() < server.currentTerm()) {
            return LATER_TERM;
        }
        NodeId chosen = server.votedFor();
        return "it had already voted for " + (server.self().equals(chosen) ? "itself" : chosen)
                + " in that term";
    }

    void ignoresPreVote(NodeId candidate, Outbox out) {
        out.refuses(candidate, to -> to.word("it ignored pre-votes for a term before its own"));
    }

    void refusesPreVote(NodeId candidate, PreVote ask, Outbox out) {
        out.refuses(candidate, to -> to.value(whyNoPreVote(candidate, ask)));
    }

    private String whyNoPreVote(NodeId candidate, PreVote ask) {
        if (server.knowsLeader()) {
            return knownLeader();
        }
        if (!server.log.isNoNewerThan(ask.last())) {
            return newerLog(candidate, ask.last());
        }
        return ask.term() <= server.currentTerm()
                ? "it had already reached the term that " + candidate + " wanted to begin"
                : "it still took " + server.leader()
                        + " for the leader, although it no longer heard it";
    }

    private String knownLeader() {
        if (server.role() instanceof Leader) {
            return "it took itself for the leader";
        }
        NodeId leader = server.leader();
        return "it had "
                + (leader == null ? "restarted or heard a leader" : "heard the leader " + leader)
                + " less than an election timeout ago";
    }

    /** Section 5.4.1. Only a server with a bug gets beyond the first two cases. */
    private String newerLog(NodeId candidate, Version last) {
        Version own = server.log.last();
        if (own.epoch() > last.epoch()) {
            return "its log ended in a later term than that of " + candidate;
        } else if (own.epoch() == last.epoch() && own.position() > last.position()) {
            return "its log was longer than that of " + candidate + ", with the same last term";
        }
        return "it took its log, which ended at " + own + ", for more up to date than that of "
                + candidate + " at " + last;
    }

    /** A request for which it gave no vote has restarted its election timer. */
    void restartsTimerWithoutVote(NodeId candidate, Outbox out) {
        if (!(server.role() instanceof Leader)) {
            out.waits(
                    server.self(),
                    to -> to.value("its election timeout, which each request of " + candidate
                            + " started again"));
        }
    }

    // Candidates

    void keepsTerm(NodeId voter, long votersTerm, Outbox out) {
        if (votersTerm > server.currentTerm()) {
            out.refuses(
                    voter,
                    to -> to.word("it kept its own term, although the answer named a later one"));
        }
    }

    void mayNotStand(Outbox out) {
        out.waits(
                server.self(),
                to -> to.value(
                        "a leader, since it could not stand for election: it was " + standing()));
    }

    private String standing() {
        if (server.isWitness(server.self())) {
            return server.arbiters().contains(server.self()) ? "an arbiter" : "a witness";
        }
        return server.learners().contains(server.self()) ? "a learner" : "not a member";
    }

    void waitsForPreVotes(Outbox out) {
        out.waits(
                server.self(),
                new AwaitedAnswers(
                        this::othersNeeded, to -> to.value("the pre-votes of " + majority())));
    }

    void waitsForVotes(Outbox out) {
        if (server.role() instanceof Role.Candidate) {
            out.waits(
                    server.self(),
                    new AwaitedAnswers(
                            this::othersNeeded, to -> to.value("the votes of " + majority())));
        }
    }

    // Leaders and followers

    void stepsDown(Outbox out) {
        lostMajority = true;
        out.waits(
                server.self(),
                to -> to.value("answers from " + majority() + ", and stepped down without them"));
    }

    void knowsLeader() {
        lostMajority = false;
    }

    void refusesOldLeader(NodeId leader, Outbox out) {
        out.refuses(leader, to -> to.word(LATER_TERM));
    }

    void refusesEntries(NodeId leader, Version previous, Outbox out) {
        out.refuses(leader, to -> to.value(mismatch(previous.position())));
    }

    private String mismatch(long previous) {
        if (!server.log.has(previous)) {
            return "its log lacked earlier entries";
        }
        return previous < server.log.base().position()
                ? "its snapshot had replaced the preceding entry, which it took for a conflict"
                : "its log had an entry of another term in place of the preceding one";
    }

    // Clients

    void refusesDuringOldLease(Request request, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.word("the lease of the previous leader had not expired yet"));
    }

    /**
     * Records why this server sent a client elsewhere, which the redirection itself does not say.
     */
    void redirects(Request request, Outbox out) {
        NodeId holder = server.leaseholder();
        if (holder != null && !holder.equals(request.router())) {
            out.refuses(
                    request.client(),
                    to -> to.value("it left clients to the leaseholder " + holder));
        } else if (lostMajority) {
            out.refuses(
                    request.client(),
                    to -> to.word(
                            "it had stepped down for lack of a majority, and knew no new leader"));
        }
    }

    void handsOver(Request request, NodeId transferee, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.value("it was handing its leadership over to " + transferee));
    }

    void waitsForCommit(Leader leader, Request request, Outbox out) {
        if (leader.awaitedIndex(request) > server.commitIndex()) {
            out.waits(request.client(), storedEntry);
        }
    }

    void waitsForTime(LogEntry entry, Outbox out) {
        if (entry.content() instanceof LogEntry.ClientCommand command) {
            out.waits(
                    command.client(),
                    to -> to.word(
                            "the timestamp of the entry to be past on every clock (commit wait)"));
        }
    }

    /** Reads are answered in order, so the latest one waits if any does. */
    void waitsForConfirmation(Leader leader, Request latest, Outbox out) {
        if (leader.reads.confirming() > 0) {
            out.waits(latest.client(), confirmation);
        }
    }

    private String confirmation() {
        if (!server.rules.knowsWhatIsCommitted(server.hasCommittedOwnTerm())) {
            return majorityToStore("the first entry of its term");
        }
        return majority() + " to confirm that it still led"
                + (server.settings.reads() == ReadMode.LEASE
                        ? ", since it had no valid lease"
                        : "");
    }

    void waitsForBatch(Request request, Outbox out) {
        out.waits(request.client(), to -> to.word("the end of its batch of reads"));
    }

    void waitsForCopies(Request request, Outbox out) {
        out.waits(request.client(), copies);
    }

    void waitsToCatchUp(Request request, Outbox out) {
        out.waits(request.client(), to -> to.word("an entry that the client had already seen"));
    }

    void refusesOldCopy(Request request, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.word("it could not be sure that its copy was new enough"));
    }

    void waitsForProposal(Request request, Outbox out) {
        out.waits(request.client(), proposal);
    }

    private String proposal() {
        NodeId leader = server.leader();
        return leader == null
                ? "a leader to which it could forward the write"
                : "the leader " + leader + " to commit the write that it had forwarded";
    }

    void waitsForLeader(Request request, NodeId leader, Outbox out) {
        out.waits(
                request.client(),
                to -> to.value("the leader " + leader + " to handle the forwarded request"));
    }

    void waitsForReadIndex(Request request, Outbox out) {
        out.waits(request.client(), to -> to.word("the entries up to the leader's read index"));
    }

    void lostWithLeader(Request request, NodeId leader, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.value("it had forwarded the request to " + leader
                        + ", whose term ended without it"));
    }

    void refusesAfterRestart(Request request, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.word("it had not yet executed its log again after a restart"));
    }

    // Majorities

    private String majorityToStore(String what) {
        List<NodeId> arbiters =
                server.arbiters().stream().filter(server::isMember).toList();
        String without = (arbiters.size() == 1 ? "arbiter " : "arbiters ") + NodeId.list(arbiters);
        return majority()
                + (server.rules.savesBeforeItAnswers()
                        ? " to store " + what
                        : " to have " + what + " in memory")
                + (arbiters.isEmpty() ? "" : ", which the " + without + " could not do");
    }

    private String majority() {
        Configuration voters = server.configuration();
        return voters.isJoint()
                ? "a majority of both the old voters (" + NodeId.list(voters.old())
                        + ") and the new ones (" + NodeId.list(voters.members()) + ")"
                : majorityOfMembers();
    }

    private String majorityOfMembers() {
        return server.members().containsAll(server.context.nodes())
                ? "a majority"
                : "a majority of the voters (" + NodeId.list(server.members()) + ")";
    }

    private int othersNeeded() {
        return server.configuration().members().size() / 2;
    }
}
