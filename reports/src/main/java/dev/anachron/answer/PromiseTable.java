package dev.anachron.answer;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Report;
import dev.anachron.scenario.Expectation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The promises that each variant broke and kept. Of the many that are judged, it names the usual ones and those that matter here. */
record PromiseTable(Report report) {
    private static final List<String> USUAL = List.of(
            "linearizable",
            "sequential",
            "causal",
            "read-your-writes",
            "monotonic-reads",
            "strict-serializable",
            "serializable",
            "snapshot-isolation",
            "read-committed",
            "durability",
            "convergence",
            "mutual-exclusion",
            "agreement");

    Table table() {
        List<String> asked = Stream.concat(
                        Stream.of(report.summary().subject()),
                        report.variants().stream()
                                .flatMap(one -> Stream.concat(
                                        broken(one).stream().limit(1),
                                        one.variant().expectations().stream()
                                                .map(Expectation::subject)
                                                .filter(name -> !Findings.SAFETY.contains(name)))))
                .distinct()
                .toList();
        List<String> named =
                Stream.concat(USUAL.stream(), asked.stream()).distinct().toList();
        List<List<String>> rows = new ArrayList<>();
        for (Judged judged : report.variants()) {
            List<String> broken = broken(judged);
            List<String> kept =
                    named.stream().filter(one -> Harm.isKept(judged, one)).toList();
            List<String> undecided = Findings.names(judged.findings(), Status.UNKNOWN);
            List<String> untested = asked.stream()
                    .filter(one -> Findings.is(judged, one, Status.VALID) && !kept.contains(one))
                    .toList();
            Stream.of(
                            line("broke", broken, named),
                            line("kept", kept, named),
                            line(
                                    "undecided:",
                                    undecided,
                                    undecided.stream().limit(3).toList()),
                            line("untested:", untested, named))
                    .flatMap(Optional::stream)
                    .forEach(line -> rows.add(List.of(RunTable.name(judged, report), line)));
        }
        return Table.of(List.of("variant", "promises"), rows, 2);
    }

    /** The main violation comes first. */
    private List<String> broken(Judged judged) {
        List<String> all = Findings.names(judged.findings(), Status.INVALID);
        return Stream.concat(
                        report.summary().variant(judged).violations().stream()
                                .map(Finding::checker)
                                .filter(all::contains),
                        all.stream())
                .distinct()
                .toList();
    }

    private static Optional<String> line(String verb, List<String> promises, List<String> named) {
        List<String> known = promises.stream().filter(named::contains).toList();
        List<String> shown = promises.size() <= known.size() + 1 ? promises : known;
        int more = promises.size() - shown.size();
        return promises.isEmpty()
                ? Optional.empty()
                : Optional.of(verb + " " + String.join(", ", shown)
                        + (more == 0 ? "" : " and " + more + " more"));
    }
}
