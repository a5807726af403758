package dev.anachron.check.invariant;

import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.subject.Promise;
import dev.anachron.trace.NodeException;

import java.util.List;

/** No node throws an exception or fails an assertion. */
public final class NoExceptions extends TraceChecker {

    public NoExceptions() {
        super(Promise.NO_EXCEPTIONS, "No node throws an exception or fails an assertion.");
    }

    @Override
    public Verdict judge(Dossier run) {
        return check(run);
    }

    @Override
    public Verdict check(Dossier part) {
        List<NodeException> thrown = part.trace().aftermath().exceptions();
        if (thrown.isEmpty()) {
            return Verdict.valid("Every handler ran to its end.");
        }
        NodeException first = thrown.getFirst();
        return Verdict.invalid(
                        first.sentence(),
                        List.of(new Verdict.Evidence(
                                -1, first.atNanos(), first.sentence(), List.of(first.node()))))
                .with(Violation.Plain.EXCEPTION);
    }
}
