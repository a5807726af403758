package dev.anachron.check.session;

import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the operations of a run whose versions {@link ReadsGoBack} can compare. Without a leader,
 * a compare-and-set may have found an old value, so that the versions do not give every answer.
 * They still say which of two values of a register is newer.
 */
final class RegisterVersions {
    private RegisterVersions() {}

    /**
     * The whole run, or else the changes of its registers and the reads that name one, with that
     * change's version.
     */
    static Dossier of(Dossier part) {
        Dependencies deps = Dependencies.of(part);
        if (deps.knowledge().byStore()) {
            return part;
        }
        List<Operation> kept = new ArrayList<>();
        // Numbers do not order the changes of a store that keeps siblings.
        boolean numbered = part.history().circumstances().leaderless()
                && part.history().operations().stream()
                        .noneMatch(operation -> operation.value() instanceof Value.Siblings);
        for (int i = 0; numbered && i < deps.size(); i++) {
            Operation operation = deps.operation(i);
            if (deps.isRegister(deps.object(i)) && deps.isChange(i)) {
                kept.add(operation);
            } else if (operation.isRead() && deps.source(i) >= 0) {
                // A refused compare-and-set can give a value a new number, but does not make it
                // newer.
                kept.add(operation.with(deps.operation(deps.source(i)).version()));
            }
        }
        return Dossier.of(part.history().with(kept));
    }
}
