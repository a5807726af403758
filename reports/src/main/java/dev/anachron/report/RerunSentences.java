package dev.anachron.report;

import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.check.MeasureSentences;
import dev.anachron.check.Verdict.Status;
import dev.anachron.explain.Causes.Rerun;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports runs without some faults as the experiments that they are. Their violation may be another one than that of the story. */
public record RerunSentences(Judged judged, Judged.Finding finding) {
    private static final int RESULTS_AT_MOST = 4;
    private static final int NAMES_AT_MOST = 3;

    /** A sentence for each result, those that kept the promise first. */
    public String all() {
        return sentences(rerun -> true, RESULTS_AT_MOST);
    }

    /** The first sentence about a run that kept the promise; empty for none. */
    public String ofRemedy() {
        return sentences(rerun -> rerun.status() == Status.VALID, 1);
    }

    private String sentences(Predicate<Rerun> wanted, int most) {
        Map<String, List<Rerun>> byResult = new LinkedHashMap<>();
        judged.causes(finding).reruns().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(Rerun::status)
                        .thenComparingInt(
                                one -> one.faults().size() + one.clocks().size()))
                .forEach(rerun -> byResult.computeIfAbsent(
                                result(rerun), unused -> new ArrayList<>())
                        .add(rerun));
        return byResult.entrySet().stream()
                .limit(most)
                .map(same -> "Without " + names(same.getValue()) + ": " + same.getKey() + ".")
                .collect(Collectors.joining(" "));
    }

    private String names(List<Rerun> same) {
        List<String> names = same.stream()
                .filter(one -> one.faults().size() + one.clocks().size() == 1)
                .map(one -> one.faults().isEmpty()
                        ? "the wrong clock of " + one.clocks().get(0)
                        : name(one.faults().get(0)))
                .toList();
        if (names.isEmpty()
                || (names.size() < same.size() && same.get(0).status() != Status.VALID)) {
            return "any fault";
        }
        return names.size() > NAMES_AT_MOST
                ? "any one of " + names.size() + " faults, such as " + names.get(0)
                : String.join(", or without ", names);
    }

    /** Faults of one type and moment are told apart by their labels. */
    private String name(FaultChanged strike) {
        FaultType type = strike.description().type();
        boolean ambiguous = judged.causes(finding).reruns().stream()
                .flatMap(one -> one.faults().stream())
                .anyMatch(other -> !other.equals(strike)
                        && other.atNanos() == strike.atNanos()
                        && other.description().type() == type);
        return "the " + type.noun() + (type == FaultType.GARBAGE_COLLECTION ? " from " : " at ")
                + SimTime.moment(strike.atNanos())
                + (ambiguous ? " (" + strike.description().label() + ")" : "");
    }

    private String result(Rerun rerun) {
        String measure = judged.causes(finding).measure();
        if (rerun.status() == Status.UNKNOWN) {
            return "undecided";
        } else if (!measure.equals(finding.checker())
                && (rerun.status() == Status.VALID || !(rerun.number() > 0))) {
            return finding.checker()
                    + (rerun.status() == Status.VALID ? " holds" : " is violated, too");
        }
        Judged.Measured own = judged.measured(measure);
        String there = MeasureSentences.amount(measure, rerun.number(), own.unit());
        String here = MeasureSentences.amount(measure, own.value(), own.unit());
        return switch (measure) {
                    case "stale-reads" -> Counts.of((long) rerun.number(), "stale read");
                    case "lost-writes" -> Counts.of((long) rerun.number(), "lost write");
                    default -> measure + " " + there;
                }
                + (there.equals(here) ? ", too" : " instead of " + here);
    }
}
