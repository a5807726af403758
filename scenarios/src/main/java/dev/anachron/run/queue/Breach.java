package dev.anachron.run.queue;

import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;

import java.util.Comparator;
import java.util.stream.Stream;

/** Makes the verdict on steps that contradict each other. */
final class Breach {
    private static final int EVIDENCE_AT_MOST = 100;

    private Breach() {}

    /** @param others the most telling ones first */
    static Verdict of(String reason, BagStep wrong, Stream<BagStep> others, OperationWords words) {
        Stream<Operation> rest = others.map(BagStep::operation)
                .filter(operation -> operation.id() != wrong.id())
                .distinct()
                .limit(EVIDENCE_AT_MOST)
                .sorted(Comparator.comparingInt(Operation::id));
        return Verdict.invalid(
                reason,
                Stream.concat(Stream.of(wrong.operation()), rest)
                        .map(operation -> TimedEvidence.of(operation, words))
                        .toList());
    }
}
