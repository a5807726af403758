package dev.anachron.cli.run;

import dev.anachron.check.Verdict;
import dev.anachron.fault.process.Pause;
import dev.anachron.library.Library;
import dev.anachron.load.Heading;
import dev.anachron.report.Judged;
import dev.anachron.report.LongestOutage;
import dev.anachron.report.Report;
import dev.anachron.report.SetUpLine;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.SetupValue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Points to the catalogue if a failure and its cure both hold, since a scenario there may show how to provoke the failure. */
final class SimilarScenarios {
    private SimilarScenarios() {}

    /** @param details whether to add the pointer to the catalogue, which does not change how this result must be read */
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
        return Optional.of((defaults(runs.get(0), runs.get(1))
                                + missedHolder(runs.get(0))
                                + (details ? examples + words(runs, catalogue) : ""))
                        .strip())
                .filter(hint -> !hint.isEmpty())
                .filter(hint -> catalogue.stream()
                        .noneMatch(heading ->
                                heading.name().equals(report.scenario().name())));
    }

    /** An author who names a subject or an expectation has a result to read, and a notable outage is a result, too. */
    private static boolean showsNothing(Judged judged) {
        return judged.expectations().isEmpty()
                && judged.setup().measuring().about().isEmpty()
                && !LongestOutage.isNotable(judged)
                && judged.verdicts().values().stream()
                        .noneMatch(verdict -> verdict.status() == Verdict.Status.INVALID);
    }

    /** A pause at a fixed time rarely comes between a client's check of its lease and its write. */
    private static String missedHolder(Judged judged) {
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

    /** The defaults that matter only in the first variant: one of them may have prevented the failure. */
    private static String defaults(Judged first, Judged second) {
        List<SetupValue> own = first.variant().values().stream()
                .filter(value -> value.rank() == SetupValue.Rank.DEFAULT
                        && value.party().isEmpty()
                        && second.variant().values().stream().noneMatch(value::isLike))
                .toList();
        return own.isEmpty() || !protocol(first).equals(protocol(second))
                ? ""
                : "These defaults matter only in ‘" + first.variant().name() + "’:"
                        + own.stream()
                                .map(value -> System.lineSeparator() + "  " + value.key() + ": "
                                        + value.value())
                                .collect(Collectors.joining())
                        + System.lineSeparator();
    }

    /** A setting in which the variants differ, if it is a tag of this protocol's scenarios; else the protocol, and an outage. */
    private static String words(List<Judged> runs, List<Heading> catalogue) {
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
