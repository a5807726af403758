package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import dev.anachron.base.Digits;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.BrokenPromises;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.SimilarViolations;
import dev.anachron.scenario.Expectation;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The main promise that each variant broke, and the most telling one that it kept. */
record PromiseColumns(Report report) {
    /** The promises that most readers know, the strongest first. */
    static final List<String> USUAL = List.of(
            "mutual-exclusion",
            "linearizable",
            "sequential",
            "causal",
            "read-your-writes",
            "monotonic-reads",
            "strict-serializable",
            "serializable",
            "snapshot-isolation",
            "read-committed",
            "agreement",
            "convergence",
            "durability");

    static final String LINEARIZABLE = "linearizable";

    void addTo(OutcomeTable table) {
        add(table, "broke", one -> new Cell(brokenText(one), !broken(one).isEmpty()));
        add(table, "kept in this run", one -> Cell.of(kept(one)));
        add(table, "undecided", one -> Cell.of(undecided(one)));
        add(
                table,
                "untested",
                one -> Cell.of(asked(one)
                        .filter(name ->
                                Findings.is(one, name, Status.VALID) && !Harm.isKept(one, name))
                        .collect(Collectors.joining(", "))));
    }

    private void add(OutcomeTable table, String heading, Function<Judged, Cell> cell) {
        table.add(Column.words(heading), report.variants().stream().map(cell).toList());
    }

    private List<String> broken(Judged judged) {
        return BrokenPromises.of(judged, report.summary().variant(judged).violations());
    }

    private String brokenText(Judged judged) {
        List<String> names = broken(judged);
        // If only other rows named it, this row would seem to have kept it.
        boolean alsoLinearizable = !names.contains(LINEARIZABLE)
                && Findings.is(judged, LINEARIZABLE, Status.INVALID)
                && brokenAnywhere().anyMatch(LINEARIZABLE::equals);
        int times = names.equals(List.of("monotonic-reads"))
                ? SimilarViolations.backwards(judged).size()
                : 0;
        return String.join(", ", names)
                + (times > 1 ? " (" + Digits.grouped(times) + " times)" : "")
                + (alsoLinearizable ? ", " + LINEARIZABLE : "");
    }

    /** The promise of the question, or else one that another variant broke, or else the strongest. */
    private String kept(Judged judged) {
        return Stream.of(
                        Stream.of(report.summary().subject()),
                        brokenAnywhere(),
                        USUAL.stream(),
                        asked(judged))
                .flatMap(names -> names)
                .filter(name -> Harm.isKept(judged, name))
                .findFirst()
                .map(name -> withLinearizable(name, Harm.isKept(judged, LINEARIZABLE)))
                .orElse("");
    }

    /** Another promise alone would suggest that linearizability was not kept. */
    static String withLinearizable(String kept, boolean linearizable) {
        return linearizable && USUAL.indexOf(kept) > USUAL.indexOf(LINEARIZABLE)
                ? kept + ", " + LINEARIZABLE
                : kept;
    }

    private Stream<String> brokenAnywhere() {
        return Stream.concat(Stream.of(report.main()), report.variants().stream())
                .flatMap(one -> broken(one).stream());
    }

    private String undecided(Judged judged) {
        List<String> all = Findings.names(judged.findings(), Status.UNKNOWN);
        return Stream.of(asked(judged), USUAL.stream(), all.stream())
                .flatMap(names -> names)
                .filter(all::contains)
                .findFirst()
                .map(first -> first + (all.size() > 1 ? " and " + (all.size() - 1) + " more" : ""))
                .orElse("");
    }

    private Stream<String> asked(Judged judged) {
        return Stream.of(
                        Stream.of(report.summary().subject()),
                        broken(report.main()).stream().limit(1),
                        judged.variant().expectations().stream()
                                .map(Expectation::subject)
                                .filter(name -> !Findings.SAFETY.contains(name)))
                .flatMap(names -> names)
                .distinct();
    }
}
