package dev.anachron.check.session;

import dev.anachron.base.Enumerations;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Witness;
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
    private final Dependencies on;
    private final ChangeGraph graph = new ChangeGraph();

    private OverlappingAnswers(Dependencies on) {
        this.on = on;
    }

    /**
     * The first breach; null if there is none.
     *
     * @param ofOwnChanges whether a client knows its own changes; otherwise it knows what it has read
     */
    static @Nullable Verdict broken(Dependencies on, boolean ofOwnChanges) {
        if (!on.clientOrder().anyOpen()) {
            return null;
        }
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            Map<Integer, List<SessionStep>> byObject = new LinkedHashMap<>();
            for (SessionStep step : on.steps(client)) {
                if (on.isRegister(on.object(step.place()))) {
                    byObject.computeIfAbsent(on.object(step.place()), _ -> new ArrayList<>())
                            .add(step);
                }
            }
            for (List<SessionStep> steps : byObject.values()) {
                Verdict broken = new OverlappingAnswers(on).broken(steps, ofOwnChanges);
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
            int now = step.place();
            if (step.operation().isRead() && on.source(now) >= 0) {
                if (step.answer()) {
                    read.add(on.source(now), now);
                } else {
                    known.comesBefore(on.source(now), now);
                }
            } else if (on.isChange(now) && !step.answer()) {
                read.comesBefore(now, now);
            } else if (on.isChange(now) && ofOwnChanges) {
                known.add(now, now);
            }
        }
        addWriters(graph.changes());
        SortedSet<Integer> proof = new TreeSet<>(graph.cycle());
        return proof.isEmpty() ? null : broken(proof.stream().mapToInt(i -> i).toArray());
    }

    private void addWriters(List<Integer> changes) {
        List<Operation> operations = changes.stream().map(on::operation).toList();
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
                .mapToObj(on::operation)
                .filter(Operation::isRead)
                .map(read -> on.history().words().text(read) + " at "
                        + on.history().words().moment(read.invokedNanos()))
                .toList();
        return Verdict.invalid(
                Enumerations.all(reads) + ": in every order of the changes, one of these reads is"
                        + " older than what its client knew.",
                Witness.evidence(on, proof));
    }
}
