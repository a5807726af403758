package dev.anachron.report;

import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.txn.Isolation;
import dev.anachron.report.Judged.Finding;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the broken promises that a table names, for runs and sweeps alike. */
public final class BrokenPromises {

    /** The promises that readers ask about first, of a store, of transactions and of logical clocks. */
    private static final List<Subject> ALWAYS_NAMED =
            List.of(Known.LINEARIZABLE, Known.SERIALIZABLE, Known.CLOCK_CONDITION);

    /** These promises forbid the stale reads of a register, for which a table names linearizability. */
    private static final List<String> REGISTER_PROMISES = List.of("regular", "safe");

    private BrokenPromises() {}

    /**
     * The broken session guarantees, such as read-your-writes. Each counts only if the variant has an expectation about
     * it or an old answer broke it; a value that no order of the changes explains is another kind of error.
     */
    public static Stream<Subject> ofSessions(Judged judged) {
        return Harm.OF_SESSIONS.stream()
                .filter(promise -> Findings.named(judged, promise)
                        .filter(finding -> finding.status() == Status.INVALID)
                        .filter(finding -> judged.variant().expects(promise.key())
                                || isOldAnswer(finding, judged))
                        .isPresent());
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
                        .anyMatch(read -> read.equals(focus.wrong()));
    }

    /** The violated promises to name, gravest first. One is left out if a weaker one that it implies is violated too, unless it is always named. */
    public static List<String> named(Collection<String> violated) {
        List<String> all = violated.stream()
                .filter(name -> !REGISTER_PROMISES.contains(name)
                        || !violated.contains(Known.LINEARIZABLE.key()))
                .toList();
        return all.stream()
                .filter(name -> ALWAYS_NAMED.contains(Subject.named(name))
                        || Stream.of(Lattice.MAP, Isolation.MAP)
                                .filter(map -> map.has(name))
                                .noneMatch(
                                        map -> map.implied(name).stream().anyMatch(all::contains)))
                .sorted(gravestFirst())
                .toList();
    }

    /** The promises that a run broke, beginning with the violation that matters most for this subject. */
    public static List<String> ofRunAbout(Subject subject, Judged judged) {
        List<String> violated = judged.brokenPromises();
        if (violated.isEmpty()) {
            return List.of();
        }
        List<Finding> ranked = ViolationRanking.ofPromises(judged, Subjects.in(judged, subject));
        Stream<String> first = ranked.stream().limit(1).map(Finding::checker);
        return Stream.concat(first, named(violated).stream()).distinct().toList();
    }

    /** Orders the main promises of different runs, the gravest first. */
    public static Comparator<String> gravestFirst() {
        return Comparator.comparingInt((String promise) -> Harm.rank(Subject.named(promise)))
                .thenComparing(Comparator.naturalOrder());
    }
}
