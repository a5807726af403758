package dev.anachron.spi.internal;

/** An outbox that can keep the steps of transactions for stories. They change no hash. */
public interface Journal {
    /** Whether this run keeps steps; sweeps and hunts do not. */
    boolean keepsSteps();

    /** Records a step together with the facts of the handler, so not if a crash undoes it. */
    void add(AttemptId attempt, TransactionStep step);
}
