package dev.anachron.check.register;

import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

/**
 * A safe register (Lamport, 1986), for several writers. A read that no write overlaps returns a
 * value that had not certainly been overwritten when the read began. Any other read may return
 * anything.
 */
public final class Safe extends ReadsOfRegisters {
    public Safe() {
        super(
                Promise.SAFE,
                "A read of a register that no write overlaps returns a value that had not certainly"
                        + " been overwritten when it began.");
    }

    @Override
    boolean binds(RegisterWrites register, Operation read) {
        return !register.contended(read);
    }
}
