package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.Dependencies;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.List;
import java.util.function.Predicate;

/** Finds, without any search, the two operations of one client by which a history could have broken a model. */
public final class Occasions {
    private static final List<String> OF_KNOWN_OBJECTS =
            List.of("sequential", "causal", "causal-convergence", "pram");
    private static final List<String> OF_CHANGES = List.of("monotonic-writes", "consistent-prefix");
    private static final List<String> OF_READING_WRITERS =
            List.of("read-your-writes", "writes-follow-reads");

    private static final Dossier.Question<Boolean> HAS_READING_WRITER =
            run -> run.byClient().values().stream().anyMatch(Occasions::readsAndWrites);

    /** Whether all operations are reads and writes that the store has ordered. */
    private static final Dossier.Question<Boolean> PLAIN = run -> Dependencies.isByStore(run)
            && run.history().operations().stream()
                    .allMatch(operation -> operation.command() instanceof Command.Read
                            || operation.command() instanceof Command.Write);

    private Occasions() {}

    /** Whether this class knows the occasions of a model. */
    public static boolean areKnown(String model) {
        return OF_KNOWN_OBJECTS.contains(model)
                || OF_CHANGES.contains(model)
                || OF_READING_WRITERS.contains(model)
                || model.equals("monotonic-reads");
    }

    /** Whether the model's own checker is certain to agree with {@link #exist}, so that it need not run. */
    public static boolean areCertain(String model, Dossier run) {
        return areKnown(model)
                && run.answer(PLAIN)
                && (lacksReadingWriter(model, run) || exist(model, run));
    }

    /** Whether the model needs a client that both reads and writes, and the history has none. */
    private static boolean lacksReadingWriter(String model, Dossier run) {
        return OF_READING_WRITERS.contains(model) && !run.answer(HAS_READING_WRITER);
    }

    private static boolean readsAndWrites(List<Operation> ofClient) {
        for (Operation operation : ofClient) {
            if (operation.command().readsOnly() != ofClient.getFirst().command().readsOnly()) {
                return true;
            }
        }
        return false;
    }

    public static boolean exist(String model, Dossier run) {
        History history = run.history();
        Predicate<Operation> read =
                operation -> operation.ok() && operation.command().answers();
        Predicate<Operation> change =
                operation -> operation.ok() && !operation.command().readsOnly();
        Predicate<Operation> found = read.and(operation -> !operation.value().equals(Value.NIL));
        return switch (model) {
            case "read-your-writes" -> Sessions.follows(history, change, read, true);
            case "monotonic-reads" -> Sessions.follows(history, found, read, true);
            case "writes-follow-reads" -> Sessions.follows(history, found, change, false);
            default ->
                OF_CHANGES.contains(model)
                        ? Sessions.follows(history, change, change, true)
                                && history.operations().stream().anyMatch(read)
                        : Sessions.follows(history, found.or(change), read, true);
        };
    }
}
