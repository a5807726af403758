package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.txn.BankChecker;
import dev.anachron.spi.FinalState;

/**
 * The money that transfers have lost at the end. A single read with a wrong total may only have
 * seen a part of a transfer; this money is really gone.
 */
public final class MissingMoney extends AbstractMeasure {
    public MissingMoney() {
        super(
                "missing-money",
                "How much less all accounts together hold after the last transfer than before the first one;"
                        + " negative if it is more.");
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
