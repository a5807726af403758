package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The proof that a small history is linearizable, or sequentially consistent: its operations in an
 * order that a single copy explains.
 *
 * @param realTime whether the order also keeps real time, and so is a linearization
 * @param operations without those that took no effect, and without the changes that give initial
 *     values
 */
public record SerialOrder(boolean realTime, List<Operation> operations) {
    public static final int OPERATIONS_AT_MOST = 20;

    /**
     * An order for the stronger of the two models that held; empty if neither did, or the history
     * is not small.
     */
    public static Optional<SerialOrder> of(History history, Predicate<Promise> modelHolds) {
        boolean realTime = modelHolds.test(Promise.LINEARIZABLE);
        if (!isSmall(history)
                || history.operations().stream().anyMatch(Operations::takesAnyItem)
                || !(realTime || modelHolds.test(Promise.SEQUENTIAL))) {
            return Optional.empty();
        }
        return new SerialOrderSearch(history.operations(), realTime)
                .find()
                .filter(order -> proves(order, history.operations(), realTime))
                .map(order -> new SerialOrder(
                        realTime, order.stream().filter(SerialOrder::isOfClient).toList()));
    }

    public static boolean isSmall(History history) {
        return history.operations().size() <= 2 * OPERATIONS_AT_MOST
                && history.operations().stream().filter(SerialOrder::isOfClient).count()
                        <= OPERATIONS_AT_MOST
                && history.operations().stream()
                        .noneMatch(operation -> operation.command() instanceof Command.Transaction);
    }

    public static boolean isOfClient(Operation operation) {
        return operation.process() != Operation.BEFORE_ALL;
    }

    /** The model that this order proves. */
    public Promise model() {
        return realTime ? Promise.LINEARIZABLE : Promise.SEQUENTIAL;
    }

    /** A sentence that introduces the order. */
    public String meaning() {
        return "A single copy gives the same answers in this order, which keeps "
                + (realTime ? "real time." : "the order of each process.");
    }

    /**
     * Replays the order on a single copy, so that a mistake of the search cannot become a proof.
     */
    static boolean proves(List<Operation> order, List<Operation> all, boolean realTime) {
        Dossier run = Dossier.of(new History(all));
        Map<String, Value> copy = new TreeMap<>();
        for (int i = 0; i < order.size(); i++) {
            Operation operation = order.get(i);
            Value after = SerialOrderSearch.step(run, copy, operation);
            if (after == null
                    || operation.outcome() == Outcome.FAIL
                    || order.subList(0, i).stream()
                            .anyMatch(earlier -> earlier.equals(operation)
                                    || SerialOrderSearch.mustPrecede(
                                            operation, earlier, realTime))) {
                return false;
            }
            copy.put(operation.command().key(), after);
        }
        return all.stream().filter(Operation::ok).allMatch(order::contains);
    }
}
