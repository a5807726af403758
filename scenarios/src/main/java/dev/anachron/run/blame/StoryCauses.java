package dev.anachron.run.blame;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Limit;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Causes.Rerun;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.story.Stories;
import dev.anachron.run.bounded.Recording;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Protocol;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a run without each fault or wrong clock, and without all, so that a story can say whether
 * its violation would still have happened.
 */
public final class StoryCauses {
    /** With more disturbances, or in longer runs, the further runs would take too long. */
    private static final int DISTURBANCES_AT_MOST = 16;

    private static final long EVENTS_AT_MOST = 2_000_000;

    private StoryCauses() {}

    /** Adds runs without some faults for each violation with a story, if such runs are quick. */
    public static Judged of(Judged judged) {
        return of(judged, new Stories(judged).explained());
    }

    /**
     * Adds runs without some faults for each story, including the one that a generated answer sums
     * up.
     */
    public static Judged of(Judged judged, Scenario scenario) {
        Stream<Finding> summedUp = Stream.ofNullable(judged.selected())
                .filter(_ -> scenario.told().answer().isEmpty());
        return of(
                judged,
                Stream.concat(new Stories(judged).explained().stream(), summedUp)
                        .distinct()
                        .toList());
    }

    private static Judged of(Judged judged, List<Finding> findings) {
        Disturbed disturbed = Disturbed.of(judged);
        Run run = judged.run();
        long affordableRuns = EVENTS_AT_MOST / Math.max(1, run.events());
        boolean repeats =
                judged.setup().cluster().protocol().repeatability() != Protocol.Repeatability.NONE;
        if (!repeats
                || findings.isEmpty()
                || disturbed.size() == 0
                || disturbed.size() > DISTURBANCES_AT_MOST
                || disturbed.size() >= affordableRuns) {
            return judged;
        }
        List<FaultChanged> strikes =
                judged.timeline().faults().stream().map(Span::began).toList();
        List<List<Rerun>> results = IntStream.range(disturbed.size() > 1 ? -1 : 0, disturbed.size())
                .boxed()
                .toList()
                .parallelStream()
                .map(omitted -> rerunWithout(omitted, disturbed, strikes, findings, judged))
                .flatMap(Optional::stream)
                .toList();
        Map<Subject, Causes> found = new LinkedHashMap<>();
        for (int i = 0; i < findings.size(); i++) {
            int index = i;
            List<Rerun> reruns =
                    results.stream().map(result -> result.get(index)).toList();
            found.put(
                    findings.get(i).subject(),
                    new Causes(measureOf(findings.get(i), judged), reruns));
        }
        return judged.with(found);
    }

    private static Subject measureOf(Finding finding, Judged judged) {
        return judged.findings().contains(finding)
                ? Measures.countOf(finding.subject())
                        .<Subject>map(count -> count)
                        .orElse(Subject.NONE)
                : finding.subject();
    }

    /**
     * The result for each finding without one disturbance, or with -1 without any; empty if that
     * run does not end.
     */
    private static Optional<List<Rerun>> rerunWithout(
            int omitted,
            Disturbed all,
            List<FaultChanged> strikes,
            List<Finding> findings,
            Judged judged) {
        BitSet kept = new BitSet();
        if (omitted >= 0) {
            kept.set(0, all.size());
            kept.clear(omitted);
        }
        List<FaultChanged> faults = all.faults().stream()
                .filter(fault -> !kept.get(all.faults().indexOf(fault)))
                .flatMap(fault -> strikes.stream()
                        .filter(strike -> judged.run().planned(strike) == fault)
                        .limit(1))
                .toList();
        List<NodeId> clocks = all.clocks().stream()
                .filter(node -> !kept.get(all.faults().size() + all.clocks().indexOf(node)))
                .toList();
        List<Subject> promises = findings.stream()
                .filter(judged.findings()::contains)
                .map(Finding::subject)
                .toList();
        return Counterfactual.of(findings.getFirst(), judged)
                .ask(all.with(kept), promises, Recording::onDemand, ended -> {
                    Dossier other = ended.dossier();
                    List<Rerun> reruns = new ArrayList<>();
                    for (Finding finding : findings) {
                        Subject measure = measureOf(finding, judged);
                        double number = measure instanceof Measure limited
                                ? limited.measure(other)
                                : Double.NaN;
                        Limit limit = Counterfactual.of(finding, judged).limit();
                        Status status = status(
                                limit, number, other, ended.verdicts().get(finding.subject()));
                        reruns.add(
                                new Rerun(faults, clocks, status, marked(measure, number, other)));
                    }
                    return reruns;
                })
                .filter(_ -> faults.size() + clocks.size() > 0);
    }

    private static Measurement marked(Subject measure, double number, Dossier run) {
        double compared = Findings.compared(measure, number, run);
        return measure instanceof Measure limited
                ? limited.marking(compared, run)
                : Measurement.exactly(compared);
    }

    private static Status status(
            @Nullable Limit limit, double number, Dossier run, @Nullable Verdict verdict) {
        if (verdict != null) {
            return verdict.status();
        }
        return Double.isNaN(number) || (limit != null && limit.isUndecided(number, run))
                ? Status.UNKNOWN
                : limit != null && limit.kept().test(number) ? Status.VALID : Status.INVALID;
    }
}
