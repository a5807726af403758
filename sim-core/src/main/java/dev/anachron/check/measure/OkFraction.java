package dev.anachron.check.measure;

import dev.anachron.base.LogRequest;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;

import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The share of operations that succeeded, which is Maelstrom's availability (its checker.clj).
 *
 * @param ofWorstKind whether it is that of the kind of operation that succeeded least, as Jepsen's
 *     checker {@code stats} needs it
 */
public record OkFraction(boolean ofWorstKind) implements Measure {
    @Override
    public String key() {
        return ofWorstKind ? "ok-fraction.min" : "ok-fraction";
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return ofWorstKind
                ? MeasureWording.amount("success rate of the worst kind of request")
                : MeasureWording.amount("success rate", "# of requests succeeded");
    }

    @Override
    public String summary() {
        return ofWorstKind
                ? "The least ok-fraction of any kind of operation, such as reads; 0 if one kind never succeeded."
                : "The share of the invoked operations, between 0 and 1, that succeeded.";
    }

    @Override
    public double most() {
        return 1;
    }

    @Override
    public boolean moreIsBetter() {
        return true;
    }

    @Override
    public double measure(Dossier run) {
        return RequestAccount.of(run).stream()
                .flatMap(RequestAccount::requests)
                .filter(OkFraction::counts)
                .collect(Collectors.groupingBy(
                        operation -> ofWorstKind ? operation.command().function() : "",
                        TreeMap::new,
                        Collectors.averagingInt(operation -> operation.ok() ? 1 : 0)))
                .values()
                .stream()
                .min(Double::compare)
                .orElse(Double.NaN);
    }

    /** For Maelstrom, the commit after a poll is a part of that operation. */
    static boolean counts(Operation operation) {
        return !(operation.command() instanceof LogRequest.CommitOffsets);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Waits.longestOutage(run);
    }

    @Override
    public boolean countsFailures() {
        return true;
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
