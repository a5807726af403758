package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The number of writes that took effect late: their client had given up, later reads did not see
 * them, and then they appeared. Linearizability allows this, since the outcome of such a write is
 * unknown. Strict linearizability does not (Aguilera and Frølund, "Strict linearizability and the
 * power of aborting", 2003).
 */
public final class BelatedWrites extends AbstractMeasure implements CountedErrors {

    public BelatedWrites() {
        super(
                "belated-writes",
                Family.NONE,
                MeasureWording.count(
                        "belated write(s)", "# write(s) took effect after the client had given up"),
                "How many writes took effect late: their client had given up, a read did not find them, and"
                        + " a later read did.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.UNRANKED;
    }

    @Override
    public double measure(Dossier run) {
        return errors(run).size();
    }

    @Override
    public List<Evidence> example(Dossier run) {
        return errors(run).stream()
                .findFirst()
                .map(write -> example(write, run.history()))
                .orElse(List.of());
    }

    /** The write, a read that did not find it, and a later one that did. */
    private static List<Evidence> example(Operation write, History history) {
        Value value = written(write.command());
        List<Operation> reads = history.operations().stream()
                .filter(operation -> operation.ok()
                        && operation.isRead()
                        && operation.invokedNanos() > write.returnedNanos()
                        && operation.command().key().equals(write.command().key()))
                .toList();
        Operation missed = reads.stream()
                .filter(read -> !read.value().equals(value))
                .min(Comparator.comparingLong(Operation::returnedNanos))
                .orElseThrow();
        Operation found = reads.stream()
                .filter(read ->
                        read.value().equals(value) && read.invokedNanos() > missed.returnedNanos())
                .findFirst()
                .orElseThrow();
        return List.of(Evidence.of(write), Evidence.of(missed), Evidence.of(found));
    }

    /**
     * The belated writes. The search goes back through time, so that each read is looked at once.
     */
    @Override
    public List<Operation> errors(Dossier run) {
        List<Operation> operations = run.history().operations();
        List<Operation> doubtful = operations.stream()
                .filter(operation -> operation.outcome() == Outcome.INFO
                        && !written(operation.command()).equals(Value.NIL))
                .sorted(Comparator.comparingLong(Operation::returnedNanos).reversed())
                .toList();
        Map<String, Later> later = new LinkedHashMap<>();
        int next = operations.size() - 1;
        List<Operation> belated = new ArrayList<>();
        for (Operation write : doubtful) {
            while (next >= 0 && operations.get(next).invokedNanos() > write.returnedNanos()) {
                Operation read = operations.get(next--);
                if (read.ok() && read.isRead()) {
                    later.computeIfAbsent(read.command().key(), _ -> new Later())
                            .add(read);
                }
            }
            Later reads = later.get(write.command().key());
            if (reads != null && reads.foundLate(written(write.command()))) {
                belated.add(write);
            }
        }
        belated.sort(Comparator.comparingInt(Operation::id));
        return belated;
    }

    /** The reads of an object that began after a moment. */
    private static final class Later {
        /** By value, when the last read that returned it began. */
        private final Map<Value, Long> lastNanos = new LinkedHashMap<>();

        private Value soonest = Value.NIL;
        private long soonestNanos = SimTime.NEVER;
        /** The first end of a read that returned something else than the soonest one. */
        private long otherNanos = SimTime.NEVER;

        void add(Operation read) {
            Value value = read.value();
            long nanos = read.returnedNanos();
            lastNanos.putIfAbsent(value, read.invokedNanos());
            if (nanos < soonestNanos) {
                otherNanos = value.equals(soonest) ? otherNanos : soonestNanos;
                soonest = value;
                soonestNanos = nanos;
            } else if (!value.equals(soonest)) {
                otherNanos = Math.min(otherNanos, nanos);
            }
        }

        /** Whether a read did not find a value, and one that began after its end did. */
        boolean foundLate(Value value) {
            long missedNanos = value.equals(soonest) ? otherNanos : soonestNanos;
            return lastNanos.getOrDefault(value, 0L) > missedNanos;
        }
    }

    /** The value that a command writes; nil if it does not name one. */
    private static Value written(Command command) {
        return switch (command) {
            case Command.Write write -> write.value();
            case Command.CompareAndSet swap -> swap.value();
            case Command.PutIfAbsent put -> put.value();
            default -> Value.NIL;
        };
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        List<Operation> proof = ProofRoles.operations(example(run), run);
        return proof.isEmpty()
                ? Violation.Plain.NONE
                : new Violation.LateWrite(proof.get(0), proof.get(1), proof.get(2));
    }
}
