package dev.anachron.protocol.zab;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.Role.Looking;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import org.jspecify.annotations.Nullable;

/**
 * Records in the trace why a node refuses or waits, one method per reason. The explanation of a run
 * quotes these phrases; they change nothing.
 */
final class Reasons {
    private final Peer peer;

    // Every request needs one of these reasons, so they are created once.
    private final Described quorum = new AwaitedAnswers(
            this::followersNeeded, to -> to.value(quorum() + " to store the transaction"));
    private final Described leader =
            to -> to.value("the leader " + leader() + " to handle the forwarded request");

    Reasons(Peer peer) {
        this.peer = peer;
    }

    // On the way to a leader

    void waitsForVotes(Looking looking, Outbox out) {
        out.waits(
                peer.self(),
                new AwaitedAnswers(
                        () -> peer.context.majority() - 1, to -> to.value(votes(looking))));
    }

    private String votes(Looking looking) {
        if (1 + looking.votes().count(looking.vote()) >= peer.context.majority()) {
            return "another node to lead, since it never took itself for the leader, even with a majority";
        }
        return "a majority to agree on a leader";
    }

    void waitsForLeader(NodeId chosen, Outbox out) {
        out.waits(
                peer.self(),
                to -> to.value("an answer from " + chosen + ", which it took for the leader"));
    }

    void waitsForFollowers(Leading leading, Outbox out) {
        if (leading.phase == Phase.DISCOVERY) {
            out.waits(peer.self(), to -> to.word("a majority to follow it into a new epoch"));
        } else if (leading.phase == Phase.SYNCHRONIZATION) {
            out.waits(peer.self(), to -> to.value(quorum() + " to store its history"));
        }
    }

    void refusesOldEpoch(NodeId from, Outbox out) {
        out.refuses(from, to -> to.word("it had promised to follow a later epoch"));
    }

    void yieldsToEpoch(NodeId follower, Outbox out) {
        out.refuses(
                follower,
                to -> to.value("its epoch was older than one that " + follower
                        + " had promised to follow"));
    }

    void yieldsToHistory(NodeId follower, Outbox out) {
        out.refuses(follower, to -> to.value("its own history was older than that of " + follower));
    }

    // Leaders and followers

    /** The sender takes itself for this node's leader. */
    void refusesToFollow(NodeId from, long itsEpoch, Outbox out) {
        if (itsEpoch < peer.acceptedEpoch()) {
            refusesOldEpoch(from, out);
        } else {
            out.refuses(from, to -> to.value(whyNotFollowing(from)));
        }
    }

    private String whyNotFollowing(NodeId from) {
        if (peer.role() instanceof Leading) {
            return "it took itself for the leader";
        }
        return from.equals(leader()) && peer.isServing()
                ? "it was still in an earlier epoch"
                : whyNotServing();
    }

    /** The sender takes this node for its leader. */
    void refusesToLead(NodeId from, Outbox out) {
        out.refuses(from, to -> to.value(whyNotServing()));
    }

    private String whyNotServing() {
        if (peer.role() instanceof Following following) {
            return (peer.isServing() ? "it followed " : "it was still connecting to ")
                    + following.leader();
        }
        return peer.role() instanceof Leading
                ? "it had no majority of followers yet"
                : "it was looking for a leader";
    }

    void refusesGap(NodeId from, Outbox out) {
        out.refuses(
                from,
                to -> to.word("it had missed earlier transactions, and had to connect again"));
    }

    void stepsDown(Outbox out) {
        out.waits(
                peer.self(),
                to -> to.word("answers from a majority, and stepped down without them"));
    }

    // Clients

    void refusesToServe(NodeId client, Outbox out) {
        out.refuses(
                client,
                to -> to.value(
                        peer.isServing()
                                ? "it lacked changes that the client had already seen"
                                : whyNotServing()));
    }

    void refusesUnconnected(NodeId client, Outbox out) {
        out.refuses(client, to -> to.word("it had no connection for that session"));
    }

    void refusesExpired(NodeId client, Outbox out) {
        out.refuses(client, to -> to.word("it took the session for expired"));
    }

    /** The leader has just been given this request to propose. */
    void waitsForCommit(Request request, Outbox out) {
        if (!peer.isServing()) {
            out.refuses(
                    request.client(),
                    to -> to.word("its epoch had run out of transaction numbers"));
        } else if (peer.committed() < peer.history.length()) {
            out.waits(request.client(), quorum);
        }
    }

    void waitsForEarlierCommits(Request read, Outbox out) {
        if (peer.committed() < peer.history.length()) {
            out.waits(
                    read.client(),
                    to -> to.word("the transactions before the read to be committed"));
        }
    }

    void waitsForForwarded(Request request, Outbox out) {
        out.waits(request.client(), leader);
    }

    private @Nullable NodeId leader() {
        return peer.role() instanceof Following following ? following.leader() : null;
    }

    private String quorum() {
        return followersNeeded() < peer.context.majority()
                ? "a majority"
                : followersNeeded() + " followers (it did not count itself towards the majority)";
    }

    private int followersNeeded() {
        return peer.rules.followersNeeded(peer.context);
    }
}
