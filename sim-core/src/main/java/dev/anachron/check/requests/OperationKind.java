package dev.anachron.check.requests;

import dev.anachron.base.Command;
import dev.anachron.spi.Spelling;

/** The kinds of operations whose latencies are kept apart. */
public enum OperationKind {
    READ("read"),
    /** Everything else that may change an object. */
    WRITE("write"),
    TRANSACTION("transaction"),
    /** To acquire or release a lock, including the wait for other holders. */
    LOCK("lock request");

    private final String noun;

    OperationKind(String noun) {
        this.noun = noun;
    }

    public static OperationKind of(Command command) {
        if (command.locks()) {
            return LOCK;
        }
        if (command instanceof Command.Transaction) {
            return TRANSACTION;
        }
        return command.readsOnly() ? READ : WRITE;
    }

    /** The key of this kind in {@code result.json}. */
    public String key() {
        return Spelling.of(this);
    }

    public String noun() {
        return noun;
    }

    public String plural() {
        return noun + "s";
    }
}
