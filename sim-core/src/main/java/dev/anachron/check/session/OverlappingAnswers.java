package dev.anachron.check.session;

import dev.anachron.base.Enumerations;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds reads of a register that fit no order of its changes, although each fits some order. Only
 * operations that overlap leave such a choice:
 *
 * <pre>
 *   c     |--write x=1--|   read x → 1
 *   c~2     |--write x=2--|               read x → 2      one of the reads missed the newer write
 * </pre>
 */
final class OverlappingAnswers {
    private final Dependencies deps;
    private final ChangeGraph graph = new ChangeGraph();

    private OverlappingAnswers(Dependencies deps) {
        this.deps = deps;
    }

    /**
     * The first breach; null if there is none.
     *
     * @param ofOwnChanges whether a client knows its own changes; otherwise it knows what it has
     *     read
     */
    static @Nullable Verdict broken(Dependencies deps, boolean ofOwnChanges) {
        if (!deps.clientOrder().anyOpen()) {
            return null;
        }
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            Map<Integer, List<SessionStep>> byObject = new LinkedHashMap<>();
            for (SessionStep step : deps.steps(client)) {
                if (deps.isRegister(deps.object(step.place()))) {
                    byObject.computeIfAbsent(deps.object(step.place()), _ -> new ArrayList<>())
                            .add(step);
                }
            }
            for (List<SessionStep> steps : byObject.values()) {
                Verdict broken = new OverlappingAnswers(deps).broken(steps, ofOwnChanges);
                if (broken != null) {
                    return broken;
                }
            }
        }
        return null;
    }

    private @Nullable Verdict broken(List<SessionStep> steps, boolean ofOwnChanges) {
        ChangeGraph.Past read = graph.past();
        ChangeGraph.Past known = ofOwnChanges ? graph.past() : read;
        for (SessionStep step : steps) {
            int index = step.place();
            if (step.operation().isRead() && deps.source(index) >= 0) {
                if (step.answer()) {
                    read.add(deps.source(index), index);
                } else {
                    known.comesBefore(deps.source(index), index);
                }
            } else if (deps.isChange(index) && !step.answer()) {
                read.comesBefore(index, index);
            } else if (deps.isChange(index) && ofOwnChanges) {
                known.add(index, index);
            }
        }
        addWriters(graph.changes());
        SortedSet<Integer> proof = new TreeSet<>(graph.cycle());
        return proof.isEmpty() ? null : broken(proof.stream().mapToInt(i -> i).toArray());
    }

    private void addWriters(List<Integer> changes) {
        List<Operation> operations = changes.stream().map(deps::operation).toList();
        for (List<SessionStep> writer : SessionStep.byClient(operations).values()) {
            ChangeGraph.Past written = graph.past();
            for (SessionStep step : writer) {
                int change = changes.get(step.place());
                if (step.answer()) {
                    written.add(change, change);
                } else {
                    written.comesBefore(change, change);
                }
            }
        }
    }

    private Verdict broken(int[] proof) {
        List<String> reads = Arrays.stream(proof)
                .mapToObj(deps::operation)
                .filter(Operation::isRead)
                .map(read -> deps.history().words().text(read) + " at "
                        + deps.history().words().moment(read.invokedNanos()))
                .toList();
        return Verdict.invalid(
                Enumerations.all(reads) + ": in every order of the changes, one of these reads is"
                        + " older than what its client knew.",
                Witness.evidence(deps, proof));
    }
}
