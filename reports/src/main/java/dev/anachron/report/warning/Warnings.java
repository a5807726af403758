package dev.anachron.report.warning;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.History;
import dev.anachron.history.Outcome;
import dev.anachron.report.FaultComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.report.warning.Warning.Kind;
import dev.anachron.subject.Measuring;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the warnings of a report. */
public final class Warnings {
    /** What a sweep keeps of a run whose comparison is {@link FaultComparison#OPEN}. */
    public static final Warning UNCOMPARED = Warning.besideAnswer(
            "The faults changed nothing. Run all variants to see whether they harm another.");

    private Warnings() {}

    /** @param shownFinding the finding whose story the report tells, in its main variant */
    public static List<Warning> of(List<Judged> runs, Judged main, @Nullable Finding shownFinding) {
        return Stream.of(
                        KeyReplicas.sentences(main, shownFinding)
                                .map(text -> new Warning(Kind.TABLE, text).in(main)),
                        runs.stream().flatMap(run -> of(run).map(warning -> warning.in(run))),
                        SurvivingWrites.of(runs),
                        LoadNotices.ofTable(runs).stream())
                .flatMap(some -> some)
                .toList();
    }

    /** The warnings of one run. */
    public static Stream<Warning> of(Judged judged) {
        return Stream.of(
                        fewAnswers(judged).stream(),
                        LoadNotices.of(judged),
                        excerpt(judged),
                        new Vacuity(judged)
                                .reasons().stream().map(text -> new Warning(Kind.VACUOUS, text)),
                        Stream.of(new Warning(Kind.NO_EFFECT, new Vacuity(judged).inVain()))
                                .filter(warning -> !warning.text().isEmpty()),
                        ofAnswer(judged))
                .flatMap(some -> some);
    }

    /** The warnings that a sweep keeps of a run, whose summary would take too long. */
    public static List<Warning> inSweep(Judged judged) {
        return ofAnswer(judged)
                .map(warning -> new Warning(warning.ofAnySeed(), warning.onlyIfAll()))
                .distinct()
                .toList();
    }

    private static Stream<Warning> ofAnswer(Judged judged) {
        return Stream.of(
                        SurprisingTargets.of(judged),
                        EarlyFault.warning(judged).stream(),
                        UntestedQuestion.reason(judged).stream(),
                        UnintendedEffects.of(judged),
                        wholeRun(judged.setup().measuring()).map(Warning::besideAnswer))
                .flatMap(some -> some);
    }

    private static Stream<Warning> excerpt(Judged judged) {
        return Stream.of(
                        "Numbers and verdicts cover all trials; stories and diagrams show only the first "
                                + SimTime.span(judged.simulatedNanos()) + ".")
                .filter(_ -> judged.dossier().isExcerpt())
                .map(text -> new Warning(Kind.DEFINITION, text));
    }

    private static Stream<String> wholeRun(Measuring measuring) {
        return measuring.hasWindow()
                        && measuring.about() instanceof Measure measure
                        && !measure.followsWindow()
                ? Stream.of("This number covers the whole run, not only the measuring window.")
                : Stream.empty();
    }

    /** Warns if few operations succeeded, since such a run easily keeps every promise. */
    private static Optional<Warning> fewAnswers(Judged judged) {
        History history = judged.history();
        long done = history.count(Outcome.OK);
        // A count would differ from the table's, which leaves out the start and the end of the run.
        String text = (done == 0 ? "none" : "under a fifth") + " succeeded";
        return 5 * done < history.operations().size()
                ? Optional.of(new Warning(
                        Kind.FEW_ANSWERS, text + Staleness.inWholeRun(judged.dossier())))
                : Optional.empty();
    }
}
