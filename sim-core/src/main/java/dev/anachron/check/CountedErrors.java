package dev.anachron.check;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;

import java.util.List;

/** A number of errors of which each concerns one operation, although no checker judges them. */
public interface CountedErrors extends ErrorCount {
    /** The operations, in the order of their calls. */
    List<Operation> errors(Dossier run);

    /** What led to the first error, step by step; empty if there is none. */
    List<Evidence> example(Dossier run);
}
