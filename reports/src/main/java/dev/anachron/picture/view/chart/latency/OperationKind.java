package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Command;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.spi.Spelling;

/** The kinds of operations whose latencies are kept apart. */
public enum OperationKind {
    READ("read", Role.READ, Shape.CIRCLE),
    /** Everything else that may change an object. */
    WRITE("write", Role.WRITE, Shape.TRIANGLE),
    TRANSACTION("transaction", Role.UPDATE, Shape.SQUARE),
    /** To acquire or release a lock, including the wait for other holders. */
    LOCK("lock request", Role.THIRD, Shape.DIAMOND);

    private final String noun;
    private final Role role;
    private final Shape shape;

    OperationKind(String noun, Role role, Shape shape) {
        this.noun = noun;
        this.role = role;
        this.shape = shape;
    }

    static OperationKind of(Command command) {
        if (command.locks()) {
            return LOCK;
        }
        if (command instanceof Command.Transaction) {
            return TRANSACTION;
        }
        return command.readsOnly() ? READ : WRITE;
    }

    /** Its key in {@code result.json}. */
    public String key() {
        return Spelling.of(this);
    }

    String noun() {
        return noun;
    }

    String plural() {
        return noun + "s";
    }

    Role role() {
        return role;
    }

    Shape shape() {
        return shape;
    }
}
