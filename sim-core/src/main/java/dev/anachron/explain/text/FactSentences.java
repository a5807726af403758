package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Znodes;
import dev.anachron.trace.TraceEvent.Noted;

/**
 * Turns a fact that a node noted into a sentence without its full stop, such as "n1 became leader".
 * {@code say} supplies the names.
 */
record FactSentences(Notation say) {
    String sentence(Noted noted) {
        Fact fact = noted.fact();
        if (fact instanceof Fact.Lease lease) {
            // Handled first: say.name below would record the noting node as named in the sentence.
            return lease(lease, noted.node());
        }
        String node = say.name(noted.node());
        return switch (fact) {
            case Fact.Role role -> node + " became " + Roles.told(role);
            case Fact.Voted vote ->
                node + " voted for " + say.name(vote.candidate()) + " in " + vote.era() + " "
                        + vote.epoch();
            case Fact.Append append ->
                node + " put " + say.entry(append.entry()) + " into its log: "
                        + CommandWords.of(
                                new Contents(append.content()).command().orElse(append.content()));
            case Fact.Apply apply ->
                node + " applied " + say.entry(apply.entry()) + ": " + Notation.content(apply);
            case Fact.Chosen chosen ->
                node + " took this to be chosen for instance "
                        + chosen.proposal().position() + ": " + CommandWords.of(chosen.value());
            case Fact.Accepted accepted ->
                node + " accepted " + CommandWords.named(accepted.value()) + " for instance "
                        + accepted.proposal().position() + " in " + say.era() + " "
                        + accepted.proposal().epoch();
            case Fact.Commit commit -> node + " committed its log up to index " + commit.index();
            case Fact.Recover recover ->
                node
                        + (recover.lastIndex() == 0
                                ? " found no entry on its disk"
                                : " found its log on its disk up to index " + recover.lastIndex());
            case Fact.Served served ->
                node + " answered a read of " + say.name(served.client()) + " from "
                        + served.how().prose();
            case Fact.Truncate truncate ->
                node + " removed the end of its log from index " + truncate.fromIndex() + " on";
            case Fact.Snapshot snapshot -> node + " took over the snapshot of " + snapshot.last();
            case Fact.Ring ring ->
                "The ring was changing, which gives keys other replicas. By its own clock, "
                        + node + " now "
                        + switch (ring.step()) {
                            case WRITES_TO_BOTH -> "wrote to the old and the new ones";
                            case READS_FROM_NEW -> "read from the new ones";
                            case WRITES_TO_NEW -> "used only the new ones, for reads and writes";
                        };
            case Fact.Event event ->
                node
                        + switch (event.kind()) {
                            case WORKS -> " took a step of its own";
                            case SENDS -> " sent a message";
                            case RECEIVES -> " received a message";
                        }
                        + " at logical time " + event.time();
            case Fact.SessionEnds end ->
                node + " counted " + SimTime.length(end.silentNanos())
                        + " without a sign of life from " + say.name(Znodes.client(end.session()))
                        + ", and ended its session";
            default -> node + " noted: " + CommandWords.of(fact);
        };
    }

    private String lease(Fact.Lease lease, NodeId node) {
        String client = say.name(lease.client());
        return switch (lease.change()) {
            case GIVEN ->
                client + " was given the " + lease.lock() + " with token " + lease.token();
            case RELEASED ->
                client + " gave "
                        + (lease.lock().equals(Command.Acquire.ELECTION)
                                ? "up the lead"
                                : "the " + lease.lock() + " back");
            case EXPIRED ->
                "By the clock of " + say.name(node) + ", the lease of " + client + " had expired";
            case SESSION_ENDED ->
                client + "'s session was over, and its node in /" + lease.lock() + " vanished";
        };
    }
}
