package dev.anachron.report;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.check.measure.LeaderChanges;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the measure or promise that a scenario's question is about. */
public final class Subjects {
    /** The subject if each variant is meant to break a promise of its own. */
    public static final String PROMISES = "promises";

    /** The subject if nothing is expected: the gravest thing that happened in each run. */
    public static final String OUTCOME = "outcome";

    /** The measure of the longest outage. */
    public static final String OUTAGE = "unavailable-for";

    private static final List<String> OF_WHOLE_RUN = List.of(
            "availability",
            OUTAGE,
            "elections",
            LeaderChanges.NAME,
            "election-time",
            "converged-after");

    private Subjects() {}

    /**
     * The subject that the author names; otherwise the first number in the scenario's expectations;
     * otherwise the promise that should break; otherwise {@link #OUTCOME}. It does not depend on a run, so it stays the same
     * when a reader changes a setting.
     */
    static String of(Scenario scenario) {
        String about = scenario.told().about();
        return about.isEmpty()
                ? derived(
                        scenario.variants().stream().map(Variant::expectations).toList())
                : about;
    }

    /** The measure or promise that a subject means in one run. */
    static String in(Judged judged, String subject) {
        Stream<String> broken = switch (subject) {
            case OUTCOME -> Harm.of(judged).stream().map(Harm::subject);
            case PROMISES ->
                ViolationRanking.of(judged, subject).stream()
                        .filter(Findings.atStake(judged)::contains)
                        .map(Finding::checker);
            // Only the story of a lost write names the mechanism.
            case NothingLost.NAME ->
                Stream.of("lost-writes")
                        .filter(name -> Findings.is(judged, "durability", Status.INVALID)
                                && Findings.number(judged, name) > 0);
            default -> Stream.empty();
        };
        return broken.findFirst().orElse(subject);
    }

    /** The measure that tells of outages when the question names none. */
    public static String ofOutages(List<Judged> variants) {
        return variants.stream().anyMatch(OfferedLoad::showsAvailability) ? "availability" : OUTAGE;
    }

    /** The subject by which cards and knobs compare runs: the scenario's, or else the main variant's harm, or else a cost. */
    public static String compared(Report report) {
        RunSummary summary = report.summary();
        if (!summary.subject().equals(OUTCOME)) {
            return summary.subject();
        }
        VariantSummary main = summary.variant(report.main());
        if (main.wrong()) {
            return main.subject();
        }
        if (main.lead() == Lead.LAST_STEP) {
            return OUTCOME;
        }
        if (report.variants().stream().anyMatch(one -> LongestOutage.of(one).isPresent())) {
            return ofOutages(report.variants());
        }
        return Stream.of("latency.read.p50", "latency.write.p50")
                .filter(name -> report.variants().stream()
                        .noneMatch(one -> Double.isNaN(Findings.number(one, name))))
                .findFirst()
                .orElse(OUTCOME);
    }

    /** Whether the run has the error that the subject names; unknown for a cost, such as a latency. */
    public static Status status(Judged judged, String subject) {
        if (subject.equals(OUTCOME)) {
            return TwoHolders.of(judged).isPresent() ? Status.INVALID : Status.UNKNOWN;
        } else if (subject.equals(PROMISES)) {
            return Findings.allHold(Findings.atStake(judged)) ? Status.VALID : Status.UNKNOWN;
        } else if (!MeasureWords.countsErrors(subject)) {
            return Findings.status(judged, subject).orElse(Status.UNKNOWN);
        }
        double count = Findings.number(judged, subject);
        if (count == 0) {
            return Findings.status(judged, MeasureWords.promiseOf(subject)).orElse(Status.VALID);
        }
        return Double.isNaN(count) ? Status.UNKNOWN : Status.INVALID;
    }

    /** Whether the subject concerns leaders and outages, which no single operation shows. */
    public static boolean isOfWholeRun(String subject) {
        return OF_WHOLE_RUN.stream().anyMatch(subject::startsWith);
    }

    /** The words for a measure, or the name of a promise. */
    public static String words(String subject) {
        return Measures.named(subject).isPresent() ? MeasureWords.label(subject) : subject;
    }

    /**
     * The promise that the scenario is about: the first that a variant should break; otherwise the
     * first that should hold and is not a safety property; otherwise linearizability.
     */
    static String promise(List<Judged> variants) {
        return subjects(variants, Expectation.Violated.class)
                .or(() -> subjects(variants, Expectation.Holds.class))
                .orElse("linearizable");
    }

    private static Optional<String> subjects(
            List<Judged> variants, Class<? extends Expectation.Demand> demand) {
        return variants.stream()
                .flatMap(judged -> judged.variant().expectations().stream())
                .filter(e -> demand.isInstance(e.demand()))
                .map(Expectation::subject)
                .filter(subject -> !Findings.SAFETY.contains(subject))
                .findFirst();
    }

    private static String derived(List<List<Expectation>> variants) {
        Optional<String> first = variants.stream()
                .limit(1)
                .flatMap(List::stream)
                .limit(1)
                .filter(one -> one.demand().aboutNumber())
                .map(Expectation::subject)
                .findFirst();
        if (first.isPresent()) {
            return first.get();
        }
        // The promise that the scenario as written should break, or else one that all others should
        // break.
        List<List<String>> broken = variants.stream()
                .map(Subjects::broken)
                .filter(names -> !names.isEmpty())
                .toList();
        if (broken.isEmpty()) {
            return held(variants);
        }
        return broken.get(0).stream()
                .filter(name -> !broken(variants.get(0)).isEmpty()
                        || broken.stream().allMatch(names -> names.contains(name)))
                .findFirst()
                .map(name -> MeasureWords.countOf(name).orElse(name))
                .orElse(PROMISES);
    }

    private static List<String> broken(List<Expectation> expected) {
        return expected.stream()
                .filter(one -> one.demand() instanceof Expectation.Violated)
                .map(Expectation::subject)
                .toList();
    }

    /** If no promise should break, numbers distinguish the variants. */
    private static String held(List<List<Expectation>> variants) {
        return expectations(variants)
                .filter(one -> one.demand().aboutNumber())
                .findFirst()
                .or(() -> expectations(variants).findFirst())
                .map(Expectation::subject)
                .orElse(OUTCOME);
    }

    private static Stream<Expectation> expectations(List<List<Expectation>> variants) {
        return variants.stream().flatMap(List::stream);
    }
}
