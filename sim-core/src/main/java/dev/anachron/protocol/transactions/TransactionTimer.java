package dev.anachron.protocol.transactions;

import dev.anachron.base.Description;
import dev.anachron.spi.Timer;

/** The timers of a database, by the part that handles them. */
sealed interface TransactionTimer extends Timer {

    TransactionKey ticket();

    sealed interface OfCoordinator extends TransactionTimer {}

    /** The client has got its result and sends the next statement. */
    record NextStatement(TransactionKey ticket) implements OfCoordinator, Advance {
        @Override
        public void describe(Description to) {
            to.word("NextStatement").value(ticket);
        }
    }

    /** The time of a commit is past on all clocks (Spanner, section 4.2.1). */
    record TimeIsPast(TransactionKey ticket, long time) implements OfCoordinator, Advance {
        @Override
        public void describe(Description to) {
            to.word("TimeIsPast").value(ticket);
        }
    }

    /** As {@link TimeIsPast}, for a commit that was decided before the wait. */
    record CommitWait(TransactionKey ticket) implements OfCoordinator, Advance {
        @Override
        public void describe(Description to) {
            to.word("CommitWait").value(ticket);
        }
    }

    /** An answer or a lock did not come in time. */
    record TooLate(TransactionKey ticket) implements OfCoordinator {
        @Override
        public void describe(Description to) {
            to.word("TooLate").value(ticket);
        }
    }

    sealed interface OfParticipant extends TransactionTimer {}

    /** A transaction that has voted still needs the decision. */
    record Undecided(TransactionKey ticket) implements OfParticipant {
        @Override
        public void describe(Description to) {
            to.word("Undecided").value(ticket);
        }
    }

    /** No message has come about a transaction for too long. Its coordinator is another node. */
    record Abandoned(TransactionKey ticket) implements OfParticipant {
        @Override
        public void describe(Description to) {
            to.word("Abandoned").value(ticket);
        }
    }

    /** A transaction has waited for a lock for {@code deadlock-timeout}. */
    record DeadlockTimeout(TransactionKey ticket) implements OfParticipant {
        @Override
        public void describe(Description to) {
            to.word("DeadlockTimeout").value(ticket);
        }
    }
}
