package dev.anachron.check.ids;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** No id is given twice, as in Jepsen's checker {@code unique-ids}. */
public final class UniqueIds extends AbstractChecker {

    public UniqueIds() {
        super(Promise.UNIQUE_IDS, "No two operations get the same id.");
    }

    @Override
    public boolean concerns(History history) {
        return history.operations().stream()
                .anyMatch(operation -> operation.command() instanceof Command.Generate);
    }

    @Override
    public Verdict check(Dossier part) {
        Map<List<Object>, Operation> given = new LinkedHashMap<>();
        for (Operation operation : part.history().operations()) {
            if (operation.ok() && operation.command() instanceof Command.Generate) {
                Operation first = given.putIfAbsent(
                        List.of(operation.command(), operation.value()), operation);
                if (first != null) {
                    return Verdict.invalid(
                                    "The id " + Value.brief(operation.value())
                                            + " was given twice, " + sources(first, operation)
                                            + ".",
                                    List.of(Evidence.of(first), Evidence.of(operation)))
                            .with(new Violation.Conflict(
                                    Violation.Conflict.Kind.WORKLOAD, List.of(first, operation)));
                }
            }
        }
        return given.size() < 2
                ? Verdict.untested("Fewer than two ids were generated.")
                : Verdict.validFor(given.size(), "id", "was given once.");
    }

    /** Names the two nodes that gave the id, or the two clients if the history names no nodes. */
    private static String sources(Operation first, Operation second) {
        return first.servedBy() == null || second.servedBy() == null
                ? "to " + first.client().owner() + " and to " + second.client().owner()
                : "by " + first.servedBy() + " and by " + second.servedBy();
    }
}
