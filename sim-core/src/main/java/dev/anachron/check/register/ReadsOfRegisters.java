package dev.anachron.check.register;

import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.ProgramOrder;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.register.RegisterWrites.Breach;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.subject.Promise;

import java.util.Collection;

/**
 * The base class of the checkers {@link Regular} and {@link Safe}. It judges each read of each
 * register separately, and skips other objects.
 */
public abstract class ReadsOfRegisters extends AbstractChecker {
    /** The verdict on a history without registers. */
    public static final Verdict NOT_JUDGED = Verdict.untested(
            "This is a promise about registers, which are only read, written and deleted, and no"
                    + " object here is one.");

    ReadsOfRegisters(Promise promise, String definition) {
        super(promise, definition);
    }

    /** Whether the promise covers this read, so that its value must be checked. */
    abstract boolean binds(RegisterWrites register, Operation read);

    @Override
    public final boolean concerns(History history) {
        return hasRegister(history.byKey().values());
    }

    private static boolean hasRegister(Collection<History> objects) {
        return objects.stream().anyMatch(object -> RegisterWrites.is(object.operations()));
    }

    @Override
    public final Verdict check(Dossier run) {
        History history = run.history();
        if (!history.operations().isEmpty() && !hasRegister(run.byObject())) {
            return NOT_JUDGED;
        }
        long judged = 0;
        for (History ofObject : run.byObject()) {
            RegisterWrites register = RegisterWrites.of(ProgramOrder.moved(ofObject.operations()));
            if (register == null) {
                continue;
            }
            for (Operation read : register.reads()) {
                if (!binds(register, read)) {
                    continue;
                }
                Breach breach = register.breach(read);
                if (breach != null) {
                    return invalid(breach.in(history), history.words());
                }
                judged += register.couldBeStale(read) ? 1 : 0;
            }
        }
        return judged == 0
                ? Verdict.untested(
                        "No such read of a register could have returned a value that was too old.")
                : Verdict.valid("All reads of registers that could have been wrong are right ("
                        + judged + ").");
    }

    private static Verdict invalid(Breach breach, OperationWords words) {
        return Verdict.invalid(
                breach.sentence(words),
                breach.operations()
                        .map(operation -> TimedEvidence.of(operation, words))
                        .toList());
    }

    /** Whether this is {@link #NOT_JUDGED}. */
    @SuppressWarnings("ReferenceEquality") // only its words tell it from other untested verdicts
    public static boolean notJudged(Verdict verdict) {
        return verdict == NOT_JUDGED;
    }
}
