package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of one execution of a transaction: its last one, or an aborted one whose
 * writes others read. If no answer arrived, the writes are reconstructed from its statements and
 * from what others read.
 */
public final class Attempt {
    private final Operation operation;
    private final boolean earlier;
    /**
     * The writes that the attempt's client was told; without an answer, those that its statements
     * ask for.
     */
    final List<Write> writes = new ArrayList<>();

    final List<MicroOperation> micros = new ArrayList<>();
    final List<MicroOperation> implied = new ArrayList<>();
    /** Whether the store's name of this attempt is known. */
    boolean named;

    Attempt(Operation operation, boolean earlier) {
        this.operation = operation;
        this.earlier = earlier;
        if (outcome() == Outcome.OK) {
            TransactionContents.actions(operation).forEach(this::addIfWrite);
            return;
        }
        // A write's guards are the "only if" statements before it, which may have stopped it.
        int guards = 0;
        for (Statement statement : TransactionContents.statements(operation)) {
            if (statement instanceof Statement.OnlyIf) {
                guards++;
            } else if (statement.writes()) {
                boolean appends = statement instanceof Statement.Append;
                writes.add(new Write(
                        statement.target(), appends, value(statement), writes.size(), guards));
            }
        }
    }

    private void addIfWrite(Action action) {
        if (action.kind().writes()) {
            boolean appends = action.kind() == Action.Kind.APPEND;
            Write write = new Write(action.key(), appends, action.value(), writes.size(), 0);
            write.version = action.version();
            writes.add(write);
        }
    }

    private static Value value(Statement statement) {
        if (statement instanceof Statement.Append append) {
            return Value.of(append.item());
        }
        return statement instanceof Statement.Write write ? Value.of(write.value()) : Write.UNKNOWN;
    }

    public Operation operation() {
        return operation;
    }

    /** Whether the attempt was aborted and its transaction was tried again. */
    public boolean earlier() {
        return earlier;
    }

    public Outcome outcome() {
        return earlier ? Outcome.FAIL : operation.outcome();
    }

    /** The attempt's reads and writes in order; without an answer, only writes. */
    public List<MicroOperation> micros() {
        return Collections.unmodifiableList(micros);
    }

    /** Without an answer, the reads that follow from the values that it computed. */
    public List<MicroOperation> implied() {
        return Collections.unmodifiableList(implied);
    }

    /** Whether the attempt committed, or had no answer and a client read one of its writes. */
    public boolean tookEffect() {
        return outcome() == Outcome.OK
                || (outcome() == Outcome.INFO && writes.stream().anyMatch(write -> write.seen));
    }

    /**
     * The write of this attempt that explains a value; null if there is none.
     *
     * @param version tells equal values of this attempt apart
     * @param before only writes with a lower index count
     */
    @Nullable
    Write explaining(String key, boolean appends, Value value, long version, int before) {
        Write best = null;
        for (Write write : writes) {
            if (write.index < before
                    && write.appends == appends
                    && write.key.equals(key)
                    && (write.value.equals(value) || write.value.equals(Write.UNKNOWN))
                    && (best == null || likelier(value, version).compare(write, best) < 0)) {
                best = write;
            }
        }
        return best;
    }

    /**
     * Orders writes by how well they explain a read: equal value, then equal version, then fewest
     * guards, then the latest.
     */
    private static Comparator<Write> likelier(Value value, long version) {
        return Comparator.comparing((Write write) -> !write.value.equals(value))
                .thenComparing(write -> version == 0 || write.version != version)
                .thenComparingInt(write -> write.guards)
                .thenComparingInt(write -> -write.index);
    }

    /**
     * Lists the writes of an attempt without an answer, after all reads are explained. If one of
     * them took effect, so did all that no {@code only if} separates from it.
     */
    void listWrites() {
        int guards = writes.stream()
                .filter(write -> write.seen)
                .mapToInt(write -> write.guards)
                .max()
                .orElse(0);
        boolean whole = tookEffect();
        List<Write> seen =
                writes.stream().filter(write -> write.seen && write.computed).toList();
        writes.removeIf(write -> !write.seen
                && (earlier
                        || write.guards > guards
                        || mayBeTheSeenOne(write, seen)
                        || (!whole && write.value.equals(Write.UNKNOWN))));
        writes.forEach(write -> micros.add(MicroOperation.of(write)));
    }

    /**
     * A value that was read may be that of any write that computed one for its object, also of a
     * later one.
     */
    private static boolean mayBeTheSeenOne(Write write, List<Write> seen) {
        return write.computed
                && seen.stream()
                        .anyMatch(
                                other -> other.key.equals(write.key) && other.index < write.index);
    }
}
