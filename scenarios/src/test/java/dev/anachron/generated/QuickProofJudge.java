package dev.anachron.generated;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.order.inference.SeenInOrder;
import dev.anachron.generated.Findings.Count;
import dev.anachron.subject.Promise;

import java.util.stream.Stream;

/**
 * If a sweep's quick proof of sequential consistency succeeds, the checkers of a single run must
 * find no breach.
 */
final class QuickProofJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        if (!result.is("linearizable", Status.INVALID)
                || !SeenInOrder.by(
                        new Dossier(result.run().history(), result.run().trace()))) {
            return;
        }
        findings.count(Count.QUICK_PROOF);
        Stream.concat(Stream.of(Promise.SEQUENTIAL), Lattice.implied(Promise.SEQUENTIAL).stream())
                .map(Promise::key)
                .filter(model -> result.is(model, Status.INVALID))
                .forEach(model ->
                        findings.defect("the quick proof hides " + model, result.reason(model)));
    }
}
