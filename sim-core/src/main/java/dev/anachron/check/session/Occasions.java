package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

import java.util.List;
import java.util.function.Predicate;

/**
 * Tells, without a search, whether a history gave a model an <i>occasion</i> to break: two
 * operations of one client that the model relates. For read your writes, that is a write followed
 * by a read of the same object.
 */
public final class Occasions {
    private static final List<Promise> MODELS_NEEDING_REREAD =
            List.of(Promise.SEQUENTIAL, Promise.CAUSAL, Promise.CAUSAL_CONVERGENCE, Promise.PRAM);
    private static final List<Promise> MODELS_NEEDING_TWO_CHANGES =
            List.of(Promise.MONOTONIC_WRITES, Promise.CONSISTENT_PREFIX);
    private static final List<Promise> MODELS_NEEDING_READ_AND_WRITE =
            List.of(Promise.READ_YOUR_WRITES, Promise.WRITES_FOLLOW_READS);

    private static final Dossier.Question<Boolean> HAS_READING_WRITER =
            run -> run.byClient().values().stream().anyMatch(Occasions::readsAndWrites);

    /** Whether all operations are reads and writes that the store has ordered. */
    private static final Dossier.Question<Boolean> HAS_ONLY_READS_AND_WRITES =
            run -> Dependencies.isByStore(run)
                    && run.history().operations().stream()
                            .allMatch(operation -> operation.command() instanceof Command.Read
                                    || operation.command() instanceof Command.Write);

    private Occasions() {}

    /** Whether this class knows the occasions of a model. */
    public static boolean areKnown(Promise model) {
        return MODELS_NEEDING_REREAD.contains(model)
                || MODELS_NEEDING_TWO_CHANGES.contains(model)
                || MODELS_NEEDING_READ_AND_WRITE.contains(model)
                || model.equals(Promise.MONOTONIC_READS);
    }

    /**
     * Whether the model's own checker is certain to agree with {@link #exist}, so that it need not
     * run.
     */
    public static boolean areCertain(Promise model, Dossier run) {
        return areKnown(model)
                && run.answer(HAS_ONLY_READS_AND_WRITES)
                && (lacksReadingWriter(model, run) || exist(model, run));
    }

    /** Whether the model needs a client that both reads and writes, and the history has none. */
    private static boolean lacksReadingWriter(Promise model, Dossier run) {
        return MODELS_NEEDING_READ_AND_WRITE.contains(model)
                && run.answer(HAS_ONLY_READS_AND_WRITES)
                && !run.answer(HAS_READING_WRITER);
    }

    private static boolean readsAndWrites(List<Operation> ofClient) {
        for (Operation operation : ofClient) {
            if (operation.command().readsOnly() != ofClient.getFirst().command().readsOnly()) {
                return true;
            }
        }
        return false;
    }

    /** Whether the history has an occasion for this model. */
    public static boolean exist(Promise model, Dossier run) {
        if (lacksReadingWriter(model, run)) {
            return false; // the search below would pass over the whole history
        }
        History history = run.history();
        Predicate<Operation> read =
                operation -> operation.ok() && operation.command().answers();
        Predicate<Operation> change =
                operation -> operation.ok() && !operation.command().readsOnly();
        Predicate<Operation> readOfValue =
                read.and(operation -> !operation.value().equals(Value.NIL));
        return switch (model) {
            case Promise.READ_YOUR_WRITES -> TestedGuarantees.follows(history, change, read, true);
            case Promise.MONOTONIC_READS ->
                TestedGuarantees.follows(history, readOfValue, read, true);
            case Promise.WRITES_FOLLOW_READS ->
                TestedGuarantees.follows(history, readOfValue, change, false);
            default ->
                MODELS_NEEDING_TWO_CHANGES.contains(model)
                        ? TestedGuarantees.follows(history, change, change, true)
                                && history.operations().stream().anyMatch(read)
                        : TestedGuarantees.follows(history, readOfValue.or(change), read, true);
        };
    }
}
