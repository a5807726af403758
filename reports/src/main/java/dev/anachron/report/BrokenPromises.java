package dev.anachron.report;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged.Finding;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the few broken promises that a table names, for runs and sweeps alike. */
public final class BrokenPromises {
    private BrokenPromises() {}

    /** The main violation. Any stale read breaks linearizability, so the anomalies of a client's own session follow that one. */
    public static List<String> of(Judged judged, List<Finding> ranked) {
        List<String> all = Findings.names(judged.findings(), Status.INVALID);
        List<String> main = Stream.concat(
                        ranked.stream().map(Finding::checker).filter(all::contains), all.stream())
                .limit(1)
                .toList();
        return Stream.concat(
                        main.stream(),
                        Harm.OF_SESSIONS.stream()
                                .filter(one -> main.contains("linearizable") && all.contains(one)))
                .toList();
    }

    /** Chooses them for a run that has no summary. */
    public static List<String> ofRunAbout(String subject, Judged judged) {
        return Findings.names(judged.findings(), Status.INVALID).isEmpty()
                ? List.of()
                : of(judged, ViolationRanking.ofPromises(judged, Subjects.in(judged, subject)));
    }

    /** Orders the main promises of different runs, the gravest first. */
    public static Comparator<String> gravestFirst() {
        return Comparator.comparingInt(Harm::rank).thenComparing(Comparator.naturalOrder());
    }
}
