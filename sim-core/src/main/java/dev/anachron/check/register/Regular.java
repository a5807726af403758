package dev.anachron.check.register;

import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

/**
 * A regular register (Lamport, 1986), for several writers. A read returns the value of a concurrent
 * write, or of a write that had not certainly been overwritten when the read began. Two reads may
 * disagree on the order of concurrent writes; linearizability excludes this.
 */
public final class Regular extends ReadsOfRegisters {
    public Regular() {
        super(
                Promise.REGULAR,
                "A read of a register returns a value that was written meanwhile, or one that had not"
                        + " certainly been overwritten when it began.");
    }

    @Override
    boolean binds(RegisterWrites register, Operation read) {
        return true;
    }
}
