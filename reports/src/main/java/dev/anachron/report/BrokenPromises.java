package dev.anachron.report;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged.Finding;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the few broken promises that a table names, for runs and sweeps alike. */
public final class BrokenPromises {

    /** The promises that readers ask about first, of a store and of logical clocks. */
    private static final List<Subject> ALWAYS_NAMED =
            List.of(Known.LINEARIZABLE, Known.CLOCK_CONDITION);

    private BrokenPromises() {}

    /** Chooses them for a run whose violations are ranked. */
    public static List<String> of(Judged judged, List<Finding> ranked) {
        List<Subject> seen = ofSessions(judged).toList();
        List<String> all = Findings.names(judged.findings(), Status.INVALID).stream()
                .filter(name -> !Harm.OF_SESSIONS.contains(Subject.named(name))
                        || seen.contains(Subject.named(name)))
                .toList();
        return of(
                Stream.concat(
                        ranked.stream().map(Finding::checker).filter(all::contains), all.stream()),
                all);
    }

    /** The broken promises of sessions. A value that no order of the changes explains breaks them, too, but is another error. */
    public static Stream<Subject> ofSessions(Judged judged) {
        return Harm.OF_SESSIONS.stream()
                .filter(promise -> Findings.named(judged, promise)
                        .filter(one -> one.status() == Status.INVALID)
                        .filter(one ->
                                judged.variant().expects(promise.key()) || isOldAnswer(one, judged))
                        .isPresent());
    }

    /** Whether it has a causal violation that another variant avoids, and that no promise of sessions names. */
    public static boolean namesCausal(Judged judged, List<Judged> variants) {
        return Findings.is(judged, Known.CAUSAL, Status.INVALID)
                && ofSessions(judged).findAny().isEmpty()
                && variants.stream()
                        .anyMatch(other -> Findings.is(other, Known.CAUSAL, Status.VALID));
    }

    private static boolean isOldAnswer(Finding finding, Judged judged) {
        if (finding.verdict().evidence().isEmpty()
                || (finding.subject().is(Known.MONOTONIC_READS)
                        && !SimilarViolations.backwards(judged).isEmpty())) {
            return true;
        }
        Focus focus = Focus.of(finding, judged);
        return focus.inverted()
                || SimilarViolations.staleReads(judged.dossier())
                        .anyMatch(one -> one.equals(focus.wrong()));
    }

    /** The first of the ranked promises, those that are always named, and the anomalies that a client sees in its own session. */
    public static List<String> of(Stream<String> ranked, Collection<String> broken) {
        return Stream.concat(
                        ranked.limit(1),
                        Stream.concat(ALWAYS_NAMED.stream(), Harm.OF_SESSIONS.stream())
                                .map(Subject::key)
                                .filter(broken::contains))
                .distinct()
                .toList();
    }

    /** Chooses them for a run that has no summary. */
    public static List<String> ofRunAbout(Subject subject, Judged judged) {
        return Findings.names(judged.findings(), Status.INVALID).isEmpty()
                ? List.of()
                : of(judged, ViolationRanking.ofPromises(judged, Subjects.in(judged, subject)));
    }

    /** Chooses them for a line of a sweep. If none is ranked, the gravest is the main one. */
    public static List<String> ofSweep(List<String> ranked, List<String> broken) {
        return of(Stream.concat(ranked.stream(), broken.stream().sorted(gravestFirst())), broken);
    }

    /** Orders the main promises of different runs, the gravest first. */
    public static Comparator<String> gravestFirst() {
        return Comparator.comparingInt((String promise) -> Harm.rank(Subject.named(promise)))
                .thenComparing(Comparator.naturalOrder());
    }
}
