package dev.anachron.protocol.pbft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between replicas. Clients sign their requests, so a liar cannot invent one. It can
 * only claim that there was none.
 */
sealed interface PbftMessage extends Message {
    /** The content that a liar claims for a number. */
    Order LIE = Order.Nothing.ONLY;

    /** A backup passes a client's request on to the primary (section 4.1). */
    record Relay(Request request) implements PbftMessage {
        @Override
        public void describe(Description to) {
            to.word("Relay").operation(request.client(), request.serial()).value(request.command());
        }
    }

    /** The primary gives a request a number (section 4.2). */
    record PrePrepare(Proposal proposal) implements PbftMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            return proposal.order().equals(LIE)
                    ? null
                    : new PrePrepare(new Proposal(proposal.at(), LIE));
        }

        @Override
        public void describe(Description to) {
            to.word("PrePrepare").value(proposal);
        }
    }

    /**
     * A backup has accepted this proposal, and accepts no other one for the number in this view.
     */
    record Prepare(Version at, long digest) implements PbftMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            return digest == LIE.digest() ? null : new Prepare(at, LIE.digest());
        }

        @Override
        public void describe(Description to) {
            to.word("Prepare").value(at).word("digest").value(digest);
        }

        @Override
        public void label(Description to) {
            to.word("Prepare").value(at);
        }
    }

    /** The proposal has prepared at this replica. */
    record Commit(Version at, long digest) implements PbftMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            return digest == LIE.digest() ? null : new Commit(at, LIE.digest());
        }

        @Override
        public void describe(Description to) {
            to.word("Commit").value(at).word("digest").value(digest);
        }

        @Override
        public void label(Description to) {
            to.word("Commit").value(at);
        }
    }

    /** The digest of a replica's state after this number (section 4.3). */
    record Checkpoint(long number, long digest) implements PbftMessage {
        @Override
        public void describe(Description to) {
            to.word("Checkpoint").value(number).word("digest").value(digest);
        }

        @Override
        public void label(Description to) {
            to.word("Checkpoint").value(number);
        }
    }

    /**
     * A replica wants another primary (section 4.4).
     *
     * @param view the view that should begin
     * @param stable the last stable checkpoint
     * @param prepared the proposals that prepared after it at this replica, each from the latest
     *     view
     */
    record ViewChange(long view, long stable, List<Proposal> prepared) implements PbftMessage {
        /** A liar cannot make certificates, but it can leave them out. */
        @Override
        public @Nullable Message forged(RandomStream random) {
            return prepared.isEmpty() ? null : new ViewChange(view, stable, List.of());
        }

        @Override
        public void describe(Description to) {
            to.word("ViewChange").put("view", view).put("stable", stable).list(prepared);
        }
    }

    /** A view change and its sender. */
    record Vote(NodeId replica, ViewChange change) implements Described {
        @Override
        public void describe(Description to) {
            to.value(replica).value(change);
        }
    }

    /**
     * The new primary begins (section 4.4).
     *
     * @param votes the view changes of a quorum
     * @param proposals the proposals that follow from them; every backup checks them
     */
    record NewView(long view, List<Vote> votes, List<Proposal> proposals) implements PbftMessage {
        /** Backups reject proposals that do not follow from the votes. */
        @Override
        public @Nullable Message forged(RandomStream random) {
            return proposals.isEmpty() ? null : new NewView(view, votes, List.of());
        }

        @Override
        public void describe(Description to) {
            to.word("NewView").put("view", view).word("wanted by");
            votes.forEach(vote -> to.value(vote.replica()));
            to.list(proposals);
        }
    }

    /** A replica asks for the requests that were decided from this number on. */
    record Ask(long from) implements PbftMessage {
        @Override
        public void describe(Description to) {
            to.word("Ask").put("from", from);
        }
    }

    /**
     * The requests that were decided from that number on.
     *
     * @param began the message that began its view; null in the first view
     */
    record Known(long from, List<Order> decided, @Nullable NewView began) implements PbftMessage {
        @Override
        public void describe(Description to) {
            to.word("Known").put("from", from).list(decided);
            if (began != null) {
                to.put("view", began.view());
            }
        }
    }
}
