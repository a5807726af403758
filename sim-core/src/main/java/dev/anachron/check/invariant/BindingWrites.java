package dev.anachron.check.invariant;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;

/** The changes that a store has acknowledged, and must therefore keep. */
public final class BindingWrites {
    private static final Question<List<Operation>> BINDING = BindingWrites::findBinding;

    private BindingWrites() {}

    /** The acknowledged changes whose fate is known. Transactions have no version. */
    public static List<Operation> of(Dossier part) {
        return part.answer(BINDING);
    }

    private static List<Operation> findBinding(Dossier part) {
        List<Operation> binding = new ArrayList<>();
        for (Operation operation : part.history().operations()) {
            boolean known = operation.value() instanceof Value.Actions
                    || !operation.version().equals(Version.NONE);
            if (isBinding(operation) && known) {
                binding.add(operation);
            }
        }
        return binding;
    }

    /** Whether an operation is an acknowledged change. */
    public static boolean isBinding(Operation operation) {
        if (operation.value() instanceof Value.Actions) {
            return !TransactionRemains.writes(operation).isEmpty();
        }
        return operation.ok() && !operation.isRead() && !operation.value().equals(Value.of(false));
    }
}
