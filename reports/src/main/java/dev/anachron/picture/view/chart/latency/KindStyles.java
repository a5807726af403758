package dev.anachron.picture.view.chart.latency;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.picture.model.Role;

/** The colour of each kind of operation. */
final class KindStyles {
    private KindStyles() {}

    static Role role(OperationKind kind) {
        return switch (kind) {
            case READ -> Role.READ;
            case WRITE -> Role.WRITE;
            case TRANSACTION -> Role.UPDATE;
            case LOCK -> Role.THIRD;
        };
    }
}
