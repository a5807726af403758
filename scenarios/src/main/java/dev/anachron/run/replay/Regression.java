package dev.anachron.run.replay;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.KeptTest;
import dev.anachron.result.StoredResult;
import dev.anachron.result.TraceLines;
import dev.anachron.result.TraceReader;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Subject;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Repeats the runs of a kept test or a result, and compares events and verdicts. */
public final class Regression {
    /** Results store their numbers rounded. */
    private static final double ROUNDING = 1e-3;

    private Regression() {}

    /**
     * How the new run of a variant compares with its stored run.
     *
     * @param sameEvents whether every event and every number of draws is equal
     * @param firstDifference the first different event; also empty if only draws differ
     * @param changedVerdicts the promises whose verdicts differ
     * @param changedNumbers the measures that differ; they do not fail a kept test
     * @param untested the vacuous expectations
     */
    public record VariantComparison(
            String variant,
            boolean sameEvents,
            Optional<TraceDivergence> firstDifference,
            List<Change> changedVerdicts,

            List<Change> changedNumbers,
            FailureStatus failure,
            List<String> untested) {
        /** Whether a kept test accepts the new run. */
        public boolean passes() {
            return sameEvents && changedVerdicts.isEmpty();
        }
    }

    /**
     * A changed verdict or number.
     *
     * @param subject the name of the promise or measure
     * @param then the stored value, as in {@code result.json}
     * @param now the new value; {@code not asked} if there is no such checker any more
     * @param reason the reason for the new verdict
     */
    public record Change(String subject, String then, String now, String reason) {}

    public static List<VariantComparison> of(KeptTest test)
            throws IOException, DamagedResultException, InvalidScenarioException {
        Scenario scenario = Replay.load(test.expected()).scenario();
        try (TraceStores stores = TraceStores.temporary()) {
            List<Simulated> runs =
                    Runs.simulate(scenario, Runs.Simulator.keeping(stores), Progress.NONE);
            return compareAll(test.expected(), Judgement.check(runs), (variant, now) -> {
                try (TraceReader then = test.trace(variant)) {
                    return TraceDivergence.of(then, now);
                }
            });
        }
    }

    /**
     * Compares a result with its repetition. Events are compared only if the stored trace can be
     * read, since {@code result.json} and the scenario are enough for a replay.
     */
    public static List<VariantComparison> of(StoredResult result, List<Judged> repeated)
            throws DamagedResultException {
        return compareAll(result, repeated, (stored, now) -> {
            try (TraceReader then = TraceReader.open(result.traceFile(stored))) {
                return TraceDivergence.of(then, now);
            } catch (DamagedResultException e) {
                return Optional.empty();
            }
        });
    }

    /** Finds the first difference between the stored events of a variant and its new ones. */
    private interface StoredEvents {
        Optional<TraceDivergence> firstDifference(StoredResult.Variant variant, TraceLines now)
                throws DamagedResultException;
    }

    private static List<VariantComparison> compareAll(
            StoredResult stored, List<Judged> repeated, StoredEvents events)
            throws DamagedResultException {
        List<VariantComparison> compared = new ArrayList<>();
        for (Judged now : repeated) {
            compared.add(compare(events, stored, stored.variant(now.variant().name()), now));
        }
        return compared;
    }

    private static VariantComparison compare(
            StoredEvents events, StoredResult stored, StoredResult.Variant variant, Judged now)
            throws DamagedResultException {
        boolean sameEvents = now.run().trace().hash().equals(variant.traceHash());
        Optional<TraceDivergence> firstDifference = sameEvents
                ? Optional.empty()
                : events.firstDifference(variant, TraceLines.of(now.run().trace()));
        return new VariantComparison(
                variant.name(),
                sameEvents,
                firstDifference,
                changedVerdicts(variant, now),
                changedNumbers(stored, variant, now),
                FailureStatus.of(variant, stored.unmet(variant), now),
                new Vacuity(now)
                        .untested().stream()
                                .map(met -> met.expectation().text())
                                .toList());
    }

    /** The stored numbers that the new run does not give. */
    private static List<Change> changedNumbers(
            StoredResult stored, StoredResult.Variant variant, Judged now)
            throws DamagedResultException {
        SortedMap<String, Change> changed = new TreeMap<>();
        Map<String, String> expected = new TreeMap<>();
        now.expectations()
                .forEach(met -> expected.put(met.expectation().subject().key(), met.measured()));
        variant.numbers()
                .forEach((measure, then) -> changed.put(
                        measure,
                        new Change(measure, then, expected.getOrDefault(measure, then), "")));
        stored.figures(variant).forEach((measure, then) -> {
            Judged.Measured measured = now.measured(measure);
            if (!(Math.abs(measured.value() - then) < ROUNDING)) {
                String before = Judgement.number(then, measured.unit());
                String repeated = Judgement.number(measured.value(), measured.unit());
                changed.put(measure.key(), new Change(measure.key(), before, repeated, ""));
            }
        });
        return changed.values().stream()
                .filter(change -> !change.then().equals(change.now()))
                .toList();
    }

    /** The changed verdicts. Checkers that did not exist then are left out. */
    private static List<Change> changedVerdicts(StoredResult.Variant then, Judged now) {
        List<Change> changed = new ArrayList<>();
        then.verdicts().forEach((checker, verdict) -> {
            Subject promise = SubjectNames.parse(checker);
            Verdict other = Findings.named(Judgement.asking(promise, now), promise)
                    .map(Judged.Finding::verdict)
                    .orElse(null);
            if (other == null) {
                changed.add(new Change(checker, verdict, "not asked", ""));
            } else if (!other.status().text().equals(verdict)) {
                changed.add(new Change(checker, verdict, other.status().text(), other.reason()));
            }
        });
        return changed;
    }
}
