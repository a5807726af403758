package dev.anachron.cli.run;

import dev.anachron.check.Verdict;
import dev.anachron.fault.process.Pause;
import dev.anachron.library.Library;
import dev.anachron.load.Heading;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.SetupValue;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives hints after a run with faults and several variants in which no promise was violated:
 * defaults that may have prevented the failure, a pause that may have missed its moment, and a
 * search of the catalogue for similar scenarios.
 */
final class SimilarScenarios {
    private SimilarScenarios() {}

    /**
     * @param details whether to add the pointer to the catalogue, which does not change how this
     *     result must be read
     */
    static Optional<String> hint(Report report, boolean details) {
        List<Judged> runs = report.variants();
        if (runs.size() < 2
                || runs.get(0).variant().setup().faults().isEmpty()
                || !runs.stream().allMatch(SimilarScenarios::showsNothing)) {
            return Optional.empty();
        }
        List<Heading> catalogue = new Library().headings();
        String examples = "No variant broke a promise. For built-in examples, type:"
                + System.lineSeparator() + "  anachron list";
        return Optional.of((defaultsHint(runs.get(0), runs.get(1))
                                + missedHolderHint(runs.get(0))
                                + (details ? examples + searchWords(runs, catalogue) : ""))
                        .strip())
                .filter(hint -> !hint.isEmpty())
                .filter(hint -> catalogue.stream()
                        .noneMatch(heading ->
                                heading.name().equals(report.scenario().name())));
    }

    /**
     * Whether a run has no result to read: no expectation, no subject in {@code about}, no notable
     * outage and no violation.
     */
    private static boolean showsNothing(Judged judged) {
        return judged.expectations().isEmpty()
                && judged.asked().is(Subject.NONE)
                && !LongestOutage.isNotable(judged)
                && judged.verdicts().values().stream()
                        .noneMatch(verdict -> verdict.status() == Verdict.Status.INVALID);
    }

    /** A pause at a fixed time rarely comes between a client's check of its lease and its write. */
    private static String missedHolderHint(Judged judged) {
        boolean missed = judged.operations().stream()
                        .anyMatch(operation -> operation.command().locks())
                && judged.setup().faults().stream()
                        .map(PlannedFault::fault)
                        .anyMatch(fault -> fault instanceof Pause pause && !pause.withinHandler());
        return missed
                ? String.join(
                        System.lineSeparator(),
                        "The pause may have missed the lock's holder. To pause it just before its write,",
                        "use a script and 'within: handler'. For an example, see \"With protocol lock\" in:",
                        "  anachron help validate",
                        "")
                : "";
    }

    /**
     * The defaults that matter only in the first variant: one of them may have prevented the
     * failure.
     */
    private static String defaultsHint(Judged first, Judged second) {
        List<SetupValue> onlyInFirst = first.variant().values().stream()
                .filter(value -> value.rank() == SetupValue.Rank.DEFAULT
                        && value.party().isEmpty()
                        && second.variant().values().stream().noneMatch(value::isLike))
                .toList();
        return onlyInFirst.isEmpty() || !protocol(first).equals(protocol(second))
                ? ""
                : "These defaults matter only in ‘" + first.variant().name() + "’:"
                        + onlyInFirst.stream()
                                .map(value -> System.lineSeparator() + "  " + value.key() + ": "
                                        + value.value())
                                .collect(Collectors.joining())
                        + System.lineSeparator();
    }

    /**
     * The words for {@code anachron list}: a setting in which the variants differ, if it is a tag
     * of this protocol's scenarios; else the protocol, and "availability" after an outage.
     */
    private static String searchWords(List<Judged> runs, List<Heading> catalogue) {
        String protocol = protocol(runs.getFirst());
        List<String> tags = catalogue.stream()
                .filter(heading -> heading.tags().contains(protocol))
                .flatMap(heading -> heading.tags().stream())
                .toList();
        boolean outage = runs.stream().anyMatch(run -> LongestOutage.of(run).isPresent());
        boolean oneProtocol = runs.stream().allMatch(run -> protocol(run).equals(protocol));
        return runs.stream()
                .filter(run -> oneProtocol)
                .flatMap(run -> SetUpLine.of(run, runs).own().values().stream())
                .flatMap(value -> Stream.of(value.value(), value.key()))
                .filter(tags::contains)
                .findFirst()
                .map(Stream::of)
                .orElseGet(() -> outage ? Stream.of(protocol, "availability") : Stream.of(protocol))
                .filter(tags::contains)
                .map(word -> " " + word)
                .collect(Collectors.joining());
    }

    private static String protocol(Judged judged) {
        return judged.setup().cluster().protocol().name();
    }
}
