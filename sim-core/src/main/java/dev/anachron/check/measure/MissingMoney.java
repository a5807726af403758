package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Operations;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.txn.BankChecker;
import dev.anachron.spi.FinalState;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

/**
 * The money that transfers have lost at the end. A single read with a wrong total may only have
 * seen a part of a transfer; this money is really gone.
 */
public final class MissingMoney extends AbstractMeasure implements ErrorCount {
    public MissingMoney() {
        super(
                "missing-money",
                Family.NONE,
                MeasureWording.amount("missing money"),
                "How much less all accounts together hold after the last transfer than before the first one;"
                        + " negative if it is more.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.WRONG_BALANCE;
    }

    @Override
    public Subject toldBy() {
        return Promise.CONSTANT_TOTAL;
    }

    @Override
    public String clause(double value, String amount) {
        return value == 0
                ? "no money was lost"
                : "the total " + (value > 0 ? "fell" : "rose") + " by " + Math.abs((long) value);
    }

    @Override
    public double measure(Dossier run) {
        if (!BankChecker.isBank(run.history())) {
            return Double.NaN;
        }
        FinalState state = run.trace().aftermath().finalState();
        return state == null
                ? LastBalances.missing(run)
                : state.objects().values().stream()
                        .mapToLong(account -> Operations.number(account.initial())
                                - Operations.number(account.values().getFirst()))
                        .sum();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return run.trace().journal().isEmpty()
                ? ProofRoles.of(BankChecker.ALL.getFirst(), run)
                : Violation.Plain.MISSING_MONEY;
    }
}
