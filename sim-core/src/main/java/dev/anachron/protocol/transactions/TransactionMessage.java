package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.protocol.transactions.Register.Outcome;
import dev.anachron.spi.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between nodes about a transaction. A node does not send messages to itself. */
sealed interface TransactionMessage extends Message {
    /** The transaction. */
    TransactionKey ticket();

    /**
     * Whether this message promises nothing, unlike a vote or a decision. A shard's leader may send
     * it without waiting for a majority.
     */
    default boolean isTentative() {
        return this instanceof Execute
                || this instanceof Executed
                || this instanceof Prepare
                || this instanceof Stopped
                || this instanceof Inquire
                || this instanceof GetTime;
    }

    /**
     * To a participant: execute this statement.
     *
     * @param step the statement's number, from 1
     * @param branch the one that executed earlier statements at this participant; null if there
     *     were none
     * @param snapshot the moment whose state reads see, if the level has snapshots
     */
    record Execute(
            TransactionKey ticket,
            int step,
            Branch.@Nullable Id branch,
            long snapshot,
            Statement statement)
            implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("Execute").value(ticket).value(statement);
            if (snapshot > 0 && snapshot != Branch.NO_SNAPSHOT) {
                to.put("snapshot", snapshot);
            }
        }
    }

    /** To the coordinator: the result of a statement. */
    record Executed(TransactionKey ticket, int step, Branch.Id branch, List<Action> actions)
            implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("Executed").value(ticket).list(actions);
        }
    }

    /** To the coordinator: this transaction cannot continue, and has no effect here. */
    record Stopped(TransactionKey ticket, Reason why) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Stopped").value(ticket).value(why);
        }
    }

    /**
     * To a participant: can you commit?
     *
     * @param branch the one that executed the statements
     * @param current whether the vote also requires that all objects which the transaction has read
     *     are unchanged
     */
    record Prepare(TransactionKey ticket, Branch.Id branch, boolean current)
            implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("Prepare").value(ticket);
            if (current) {
                to.word("if its reads are current");
            }
        }
    }

    /**
     * To the coordinator: a vote for the commit. For a participant without writes, the transaction
     * ends here.
     *
     * @param after the commit must have a later time, if clocks give it; else 0
     */
    record Prepared(TransactionKey ticket, List<Action> writes, long after)
            implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("Prepared").value(ticket).list(writes);
            if (after > 0) {
                to.put("after", after);
            }
        }
    }

    /** To a participant: the decision is to commit. */
    record Commit(TransactionKey ticket, long time) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Commit").value(ticket);
            if (time > 0) {
                to.put("time", time);
            }
        }
    }

    /** To a participant: the decision is to abort. */
    record Abort(TransactionKey ticket) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Abort").value(ticket);
        }
    }

    /** To the coordinator, which can then forget its decision. */
    record Committed(TransactionKey ticket) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Committed").value(ticket);
        }
    }

    /** To the coordinator, from a participant that has voted: how did it end? */
    record Inquire(TransactionKey ticket) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Inquire").value(ticket);
        }
    }

    /**
     * To another shard: this node does not lead mine, so here is your message again.
     *
     * @param leader null if there is none, as far as it knows
     */
    record Returned(TransactionMessage message, @Nullable NodeId leader)
            implements TransactionMessage {
        @Override
        public TransactionKey ticket() {
            return message.ticket();
        }

        @Override
        public void describe(Description to) {
            to.word("Returned").value(message);
            if (leader != null) {
                to.put("leader", leader.name());
            }
        }
    }

    /** To the node that orders commits: a request for the current time. */
    record GetTime(TransactionKey ticket, boolean commits) implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("GetTime").value(ticket).word(commits ? "to commit" : "to begin");
        }
    }

    /** To the coordinator: the time. */
    record Time(TransactionKey ticket, boolean commits, long time)
            implements TransactionMessage, Advance {
        @Override
        public void describe(Description to) {
            to.word("Time")
                    .value(ticket)
                    .word(commits ? "to commit" : "to begin")
                    .value(time);
        }
    }

    /** To all: a request for the outcome that a node has accepted (Paxos, phase 1). */
    record Ask(TransactionKey ticket, long ballot) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Ask").value(ticket).put("ballot", ballot);
        }
    }

    /** The answer, and a promise to accept nothing older. */
    record Promise(
            TransactionKey ticket,
            long ballot,
            long accepted,
            @Nullable Outcome outcome) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Promise").value(ticket).put("ballot", ballot);
            if (outcome != null) {
                to.value(outcome).put("accepted", accepted);
            }
        }
    }

    /** To all: a proposed outcome (Paxos, phase 2). */
    record Accept(TransactionKey ticket, long ballot, Outcome outcome)
            implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Accept").value(ticket).put("ballot", ballot).value(outcome);
        }
    }

    /** The answer, if nothing newer was promised. */
    record Accepted(TransactionKey ticket, long ballot) implements TransactionMessage {
        @Override
        public void describe(Description to) {
            to.word("Accepted").value(ticket).put("ballot", ballot);
        }
    }
}
