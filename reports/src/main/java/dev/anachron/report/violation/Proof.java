package dev.anachron.report.violation;

import dev.anachron.base.Command;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.check.Violations;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the evidence of a finding as operations and moments of its run: which operations prove it,
 * which one was wrong, and when the promise broke.
 */
public record Proof(Judged judged, Finding finding) {
    private static final Question<Map<Verdict, Violation>> VIOLATIONS =
            run -> new ConcurrentHashMap<>();

    /** What broke the promise of the finding. */
    public Violation violation() {
        return judged.dossier()
                .answer(VIOLATIONS)
                .computeIfAbsent(
                        finding.verdict(), verdict -> Violations.of(verdict, judged.dossier()));
    }

    /** The operations that prove the finding, in reading order. */
    public List<Operation> operations() {
        return finding.verdict().evidence().stream()
                .flatMap(evidence -> operation(evidence).stream())
                .toList();
    }

    private Optional<Operation> operation(Verdict.Evidence evidence) {
        List<Operation> operations = judged.operations();
        int id = evidence.operation();
        return id >= 0 && id < operations.size()
                ? Optional.of(operations.get(id))
                : Optional.empty();
    }

    /** The operation with the wrong result, or else the last one of the proof. */
    public Optional<Operation> wrong() {
        return violation().wrong().or(() -> operations().stream().reduce((before, after) -> after));
    }

    /**
     * The time at which the promise was broken: the end of the last operation in the proof. If the
     * proof has reads, the ends of its writes do not count, since a write may continue after others
     * have read it.
     */
    public long brokenNanos() {
        boolean read =
                operations().stream().anyMatch(operation -> operation.ok() && operation.isRead());
        return finding.verdict().evidence().stream()
                .filter(evidence -> !read
                        || operation(evidence)
                                .filter(operation -> operation.command() instanceof Command.Write)
                                .isEmpty())
                .mapToLong(evidence -> operation(evidence)
                        .map(Operation::returnedNanos)
                        .orElse(evidence.atNanos()))
                .filter(nanos -> nanos <= judged.simulatedNanos())
                .max()
                .orElse(judged.simulatedNanos());
    }
}
