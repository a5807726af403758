package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The number of reads that found nothing where a value had been. A store that answers like this is
 * available, and of as little use to its clients as one that is silent.
 */
public final class EmptyReads extends AbstractMeasure implements CountedErrors {
    public EmptyReads() {
        super(
                "empty-reads",
                Family.NONE,
                MeasureWording.count(
                        "empty read(s)",
                        "# read(s) came back empty after a value had been written"),
                "How many reads found nothing although an acknowledged write had given the object a value before;"
                        + " it may have been deleted or lost since.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.UNRANKED;
    }

    @Override
    public double measure(Dossier run) {
        List<Operation> reads = reads(run);
        return reads.isEmpty() ? Double.NaN : empty(reads).size();
    }

    @Override
    public List<Operation> errors(Dossier run) {
        return empty(reads(run));
    }

    @Override
    public List<Evidence> example(Dossier run) {
        return errors(run).stream()
                .limit(1)
                .map(read -> new Evidence(read.id(), read.returnedNanos(), read.text()))
                .toList();
    }

    private static List<Operation> empty(List<Operation> reads) {
        return reads.stream().filter(read -> Value.NIL.equals(read.value())).toList();
    }

    /** The reads that began when their object had been given a value. */
    private static List<Operation> reads(Dossier run) {
        Map<String, Long> given = new LinkedHashMap<>();
        List<Operation> reads = new ArrayList<>();
        for (Operation operation : run.history().operations()) {
            if (operation.ok() && givesValue(operation)) {
                given.merge(operation.command().key(), operation.returnedNanos(), Math::min);
            }
        }
        for (Operation read : run.history().operations()) {
            Long givenNanos =
                    read.ok() && read.isRead() ? given.get(read.command().key()) : null;
            if (givenNanos != null && givenNanos < read.invokedNanos()) {
                reads.add(read);
            }
        }

        return reads;
    }

    /** Whether an operation is a plain write; other changes may have had no effect. */
    public static boolean givesValue(Operation operation) {
        return operation.command() instanceof Command.Write;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.conflict(Violation.Conflict.Kind.EMPTY_READS, errors(run));
    }
}
