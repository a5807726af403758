package dev.anachron.protocol.transactions;

import dev.anachron.spi.Timer;

/** The timers of a database, by the part that handles them. Each is declared where it is set. */
sealed interface TransactionTimer extends Timer {
    sealed interface OfCoordinator extends TransactionTimer
            permits Coordinator.NextStatement,
                    Coordinator.TimeIsPast,
                    Coordinator.CommitWait,
                    Coordinator.TooLate {}

    sealed interface OfParticipant extends TransactionTimer
            permits Participant.Undecided,
                    Participant.Abandoned,
                    DeadlockDetector.DeadlockTimeout {}
}
