package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One object with what its reads missed.
 *
 * @param reads the reads whose values show what they missed, in the order of their calls
 */
record ObservedObject(Accesses accesses, DataType type, List<ObservedRead> reads) {
    private static final Question<List<ObservedObject>> QUESTION = ObservedObject::find;

    /** All objects of a run, except logs and those that got the commands of several types. */
    static List<ObservedObject> of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static List<ObservedObject> find(Dossier run) {
        List<ObservedObject> objects = new ArrayList<>();
        for (Accesses accesses : accessesByObject(run)) {
            DataType type = type(accesses, run);
            if (type != null) {
                List<ObservedRead> reads = new ArrayList<>(accesses.reads().size());
                for (Operation read : accesses.reads()) {
                    ObservedRead observed = type.observe(read);
                    if (observed != null) {
                        reads.add(observed);
                    }
                }
                objects.add(new ObservedObject(accesses, type, reads));
            }
        }
        return objects;
    }

    private static Collection<Accesses> accessesByObject(Dossier run) {
        if (IsolationChecker.judges(run.history())) {
            return new TransactionAccesses(run.history()).byObject();
        }
        List<Accesses> all = new ArrayList<>();
        for (History object : run.byObject()) {
            Accesses accesses = new Accesses(false);
            object.operations().forEach(accesses::add);
            all.add(accesses);
        }
        return all;
    }

    private static @Nullable DataType type(Accesses accesses, Dossier run) {
        ObjectKind kind = accesses.kind(run);
        return switch (kind) {
            case ObjectKind.Counter _ -> new ObservedCounter(accesses, run);
            case ObjectKind.Register _ -> new ObservedRegister(accesses);
            default -> kind.hasItems() ? new ObservedItems(accesses, kind) : null;
        };
    }

    /** The changes among these that a read lacks, and that no later one shows. */
    List<Operation> neverShown(int index, Predicate<Operation> due) {
        ObservedRead stale = reads.get(index);
        if (stale.missed() == 0) {
            return List.of();
        }
        int from = index;
        while (from > 0 && !reads.get(from - 1).read().precedes(stale.read())) {
            from--;
        }
        return type.neverShown(stale.read(), reads.subList(from, reads.size()), due);
    }

    /**
     * The index of the first final read; the number of reads if there is none. Without marks, the
     * last read of a counter or collection is final if it follows all acknowledged changes, or any
     * insertion into a set.
     */
    int firstFinalRead(History history) {
        if (history.circumstances().finalReadsNanos() != SimTime.NEVER || reads.isEmpty()) {
            return firstIndex(reads, read -> history.isFinal(read.read()));
        }
        Operation last = reads.getLast().read();
        boolean decides = !(type instanceof ObservedRegister)
                && !accesses.ofTransactions()
                && (acknowledged().allMatch(operation -> operation.precedes(last))
                        || acknowledged()
                                .anyMatch(operation -> operation.command() instanceof Command.Insert
                                        && operation.precedes(last)));
        return reads.size() - (decides ? 1 : 0);
    }

    Stream<Operation> acknowledged() {
        return accesses.changes().stream().filter(Operation::ok);
    }

    @Nullable
    ObservedRead lastRead() {
        return reads.isEmpty() ? null : reads.getLast();
    }
}
