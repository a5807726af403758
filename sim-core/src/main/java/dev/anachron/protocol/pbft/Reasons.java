package dev.anachron.protocol.pbft;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import org.jspecify.annotations.Nullable;

/** Says why a replica refuses or waits, for stories. Nothing here changes a run. */
final class Reasons {
    private final Replica replica;

    /** Every request gives this reason, so it is made once. */
    private final Described execution =
            new AwaitedAnswers(this::othersNeeded, to -> to.value(execution()));

    Reasons(Replica replica) {
        this.replica = replica;
    }

    // Requests

    void waitsForExecution(Request request, boolean ordered, Outbox out) {
        if (!replica.hasExecuted(request)) {
            out.waits(
                    request.client(),
                    ordered || replica.leads() || !replica.hasBegun()
                            ? execution
                            : to -> to.value("the primary " + replica.primary()
                                    + " to order the request, and for " + execution()));
        }
    }

    private String execution() {
        if (!replica.hasBegun()) {
            return "the end of a view change";
        }
        return quorum() + " to commit the request"
                + (replica.leads()
                        ? ""
                        : ", with a timeout of at least "
                                + SimTime.length(replica.rules.timeoutNanos()));
    }

    void waitsForNumbers(Request request, Outbox out) {
        out.waits(
                request.client(),
                to -> to.word("a stable checkpoint, since it had no sequence numbers left"));
    }

    /**
     * Says why a proposal was refused, unless it is a duplicate or older than the last stable
     * checkpoint.
     */
    void refusesProposal(
            NodeId from, Proposal proposal, @Nullable Proposal accepted, long stable, Outbox out) {
        if (!proposal.equals(accepted) && proposal.number() > stable) {
            out.refuses(from, to -> to.value(whyNotAccepted(from, proposal, accepted != null)));
        }
    }

    private String whyNotAccepted(NodeId from, Proposal proposal, boolean numberIsTaken) {
        if (proposal.view() < replica.view()) {
            return "it had left that view";
        }
        if (proposal.view() > replica.view() || !replica.hasBegun()) {
            return "it had not yet begun that view";
        }
        if (!from.equals(replica.primary())) {
            return "it took " + replica.primary() + " for the primary";
        }
        return numberIsTaken
                ? "it had accepted another proposal for that number"
                : "its last stable checkpoint was too far behind that number";
    }

    // View changes

    void restartsTimer(Outbox out) {
        out.waits(
                replica.self(),
                to -> to.word(
                        "its timeout for a view change, which the requests of other clients started again"));
    }

    void waitsForView(int inFavour, Outbox out) {
        out.waits(
                replica.self(),
                to -> to.value(
                        inFavour < replica.rules.quorum()
                                ? quorum() + " to ask for a view with the primary "
                                        + replica.primary()
                                : "the next primary, " + replica.primary()
                                        + ", to begin its view"));
    }

    void refusesOldView(NodeId from, Outbox out) {
        out.refuses(from, to -> to.word("it had gone on to a later view"));
    }

    void refusesNewView(NodeId from, Outbox out) {
        out.refuses(
                from,
                to -> to.word(
                        "it found that the new view did not follow from the view changes in it"));
    }

    private String quorum() {
        return replica.rules.quorum() + " of the " + replica.rules.replicas() + " replicas";
    }

    private int othersNeeded() {
        return replica.hasBegun() && replica.leads() ? replica.rules.quorum() - 1 : 0;
    }
}
