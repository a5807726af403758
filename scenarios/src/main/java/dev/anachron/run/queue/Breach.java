package dev.anachron.run.queue;

import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.history.OperationWords;
import java.util.Comparator;
import java.util.stream.Stream;

/** Makes the verdict on steps that contradict each other. */
final class Breach {
    private static final int EVIDENCE_AT_MOST = 100;

    private Breach() {}

    /** @param steps the most telling ones first */
    static Verdict of(String reason, Stream<Step> steps, OperationWords words) {
        return Verdict.invalid(
                reason,
                steps.map(Step::operation)
                        .distinct()
                        .limit(EVIDENCE_AT_MOST)
                        .sorted(Comparator.comparingInt(one -> one.id()))
                        .map(one -> TimedEvidence.of(one, words))
                        .toList());
    }
}
