package dev.anachron.explain.builder;

import dev.anachron.check.Dossier;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;
import java.util.Optional;

/** The last claim of a story: the faults that other runs have confirmed as its cause. */
public final class NeededFaults {
    private NeededFaults() {}

    /** Empty for a run that nothing disturbed. */
    public static Optional<Claim> cause(long atNanos, Dossier run, Causes causes) {
        List<FaultChanged> strikes =
                run.timeline().faults().stream().map(Span::began).toList();
        List<Conclusion.Cause.Way> ways = causes.ways().stream()
                .map(way -> new Conclusion.Cause.Way(
                        way.faults().stream()
                                .flatMap(fault -> strikes.stream()
                                        .filter(strike ->
                                                causes.planned().applyAsInt(strike) == fault)
                                        .limit(1))
                                .toList(),
                        way.clocks()))
                .toList();
        // Faults that strike after the story break the promise in another place.
        List<Conclusion.Cause.Way> inTime = ways.stream()
                .filter(way ->
                        way.faults().stream().allMatch(strike -> strike.atNanos() <= atNanos))
                .toList();
        if (!inTime.isEmpty() && inTime.size() < ways.size()) {
            return Optional.of(new Conclusion.Cause(atNanos, inTime, false));
        }
        boolean disturbed = strikes.stream()
                        .anyMatch(strike -> strike.atNanos() <= atNanos
                                && causes.effective().test(strike))
                || ways.stream()
                        .anyMatch(
                                way -> !way.faults().isEmpty() || !way.clocks().isEmpty());
        return disturbed
                ? Optional.of(new Conclusion.Cause(atNanos, ways, causes.complete()))
                : Optional.empty();
    }
}
