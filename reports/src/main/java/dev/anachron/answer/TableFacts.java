package dev.anachron.answer;

import dev.anachron.report.BrokenPromises;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.LongestOutage;
import dev.anachron.report.Report;
import dev.anachron.report.Subjects;
import dev.anachron.report.Texts;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the table says of a report in which nothing broke, for the first screen and the slide. */
record TableFacts(Report report) {
    /** The promises that all variants kept, and those that any left undecided. */
    Stream<String> promises() {
        PromiseColumns columns = new PromiseColumns(report);
        List<List<String>> kept = columns.kept();
        List<String> byAll = kept.get(0).stream()
                .filter(name -> kept.stream().allMatch(own -> own.contains(name)))
                .toList();
        String heading =
                kept.size() > 1 ? "Kept in this run by all variants: " : "Kept in this run: ";
        return Stream.concat(
                byAll.isEmpty()
                        ? Stream.empty()
                        : Stream.of(heading + String.join(", ", byAll) + "."),
                first(one -> Optional.of(columns.undecided(one))
                        .filter(names -> !names.isEmpty())
                        .map(names -> "undecided: " + names)));
    }

    /** The stale reads of the variant that has most; nothing if no read was answered. */
    Stream<String> staleReads() {
        Optional<Judged> worst = greatest("stale-reads");
        if (worst.isPresent()) {
            String allowed = Harm.isKept(worst.get(), BrokenPromises.LINEARIZABLE)
                    ? ", though within what linearizability allows"
                    : "";
            return Stream.of(
                    sentence(worst.get(), ResultSentences.staleReads(worst.get()) + allowed));
        }
        boolean judged = report.variants().stream()
                .anyMatch(one -> Findings.number(one, "stale-reads") == 0
                        && one.run().history().reads().findAny().isPresent());
        return judged ? Stream.of("No read was stale.") : Stream.empty();
    }

    Stream<String> lostWrites() {
        boolean none = report.variants().stream()
                .allMatch(one ->
                        Findings.number(one, "lost-writes") == 0 && Harm.isKept(one, "durability"));
        return none ? Stream.of("No acknowledged write was lost.") : Stream.empty();
    }

    /** The longest outage of any variant, and a longer one of writes alone. */
    Stream<String> outages() {
        if (report.variants().stream().noneMatch(NumberColumns::isServed)) {
            return Stream.empty();
        }
        List<String> outages = Stream.concat(
                        greatest(Subjects.OUTAGE).filter(NumberColumns::isServed).stream()
                                .map(one -> sentence(
                                        one,
                                        "the longest outage took "
                                                + Findings.text(one, Subjects.OUTAGE))),
                        first(one -> LongestOutage.ofWrites(one)
                                .map(outage -> "writes had an outage of " + outage.length())))
                .toList();
        return outages.isEmpty() ? Stream.of("There was no outage.") : outages.stream();
    }

    /** Why a run proves little, if its faults had no effect. */
    Stream<String> idleFaults() {
        return first(
                one -> Optional.of("no fault had an effect").filter(text -> one.undisturbed()));
    }

    private Optional<Judged> greatest(String measure) {
        return report.variants().stream()
                .filter(one -> Findings.number(one, measure) > 0)
                .max(Comparator.comparingDouble(one -> Findings.number(one, measure)));
    }

    private Stream<String> first(Function<Judged, Optional<String>> clause) {
        return report.variants().stream()
                .flatMap(one -> clause.apply(one).map(text -> sentence(one, text)).stream())
                .limit(1);
    }

    private String sentence(Judged judged, String clause) {
        return Texts.sentence(
                (report.variants().size() > 1 ? "in ‘" + judged.variant().name() + "’, " : "")
                        + clause);
    }
}
