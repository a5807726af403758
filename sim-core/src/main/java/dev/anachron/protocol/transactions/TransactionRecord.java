package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Response;

import java.util.List;

/** The data that nodes keep on their disks. */
sealed interface TransactionRecord extends Durable {
    /** A new version of an object. */
    record Change(String key, Value value, long number) implements Described {
        @Override
        public void describe(Description to) {
            to.assign(key, value);
        }
    }

    /** A participant has voted for a commit, and needs the decision. */
    record Voted(
            TransactionKey ticket, NodeId coordinator, List<Action> writes, List<Change> changes)
            implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("voted for").value(ticket).list(changes);
        }
    }

    /**
     * The objects and key prefixes that a transaction has read. After its vote they must not change
     * until the decision.
     */
    record Watched(TransactionKey ticket, List<String> read, List<String> conditions)
            implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("keeps what it read for").value(ticket);
            read.forEach(to::word);
            conditions.forEach(condition -> to.word(condition + "*"));
        }
    }

    /** A transaction took effect here. */
    record Applied(TransactionKey ticket, long time, List<Change> changes)
            implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("committed").value(ticket).list(changes);
        }
    }

    /**
     * A participant has voted, and the decision was against it, or the transaction wrote nothing
     * here.
     */
    record Dropped(TransactionKey ticket) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("aborted").value(ticket);
        }
    }

    /**
     * A coordinator has decided to commit. Presumed abort: there is no record of the other
     * decision.
     */
    record Decided(TransactionKey ticket, long time, List<NodeId> participants)
            implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("decided to commit").value(ticket);
        }
    }

    /** All participants know the decision. */
    record Ended(TransactionKey ticket) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("ended").value(ticket);
        }
    }

    /** The answer to a client, for retries of its request. */
    record Answered(NodeId client, Response.Done answer) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("answered").operation(client, answer.serial());
        }
    }

    /** The node that orders commits has assigned this time. */
    record Reached(long time) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.put("time", time);
        }
    }

    /**
     * The promise of a node for the outcome of a transaction, and the outcome that it has accepted.
     */
    record Registered(TransactionKey ticket, Register.Vote vote) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("promised").value(ticket).put("ballot", vote.promised());
            if (vote.outcome() != null) {
                to.value(vote.outcome());
            }
        }
    }

    /**
     * A coordinator proposes a commit. This is the answer to its client if a majority accepts it.
     */
    record Proposed(TransactionKey ticket, Response.Done answer) implements TransactionRecord {
        @Override
        public void describe(Description to) {
            to.word("proposed to commit").value(ticket);
        }
    }
}
