package dev.anachron.page;

import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureSentences;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Phrases;
import dev.anachron.report.Report;
import dev.anachron.report.Subjects;
import dev.anachron.report.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The second sentence of a derived answer: what the other variants change. */
final class ComparisonSentences {

    private static final int NAMES_AT_MOST = 3;
    private static final int LONGEST_SET_UP = 56;

    /** The numbers that may tell variants apart whose results are the same. */
    private static final List<String> COSTS = List.of(
            Subjects.OUTAGE,
            "latency.write.p50",
            "latency.read.p50",
            "latency.write.p99",
            "latency.read.p99",
            "aborts",
            "messages-per-operation");

    /** A smaller factor between two costs may be chance. */
    private static final double CLEARLY_MORE = 1.5;

    private final Report report;
    private final Subject subject;
    private final Judged main;
    private final List<Judged> others;
    private final Map<String, Distinction> setUps = new LinkedHashMap<>();

    ComparisonSentences(Report report, Subject subject, Judged main) {
        this.report = report;
        this.subject = subject;
        this.main = main;
        report.variants()
                .forEach(one -> setUps.put(one.variant().name(), Distinction.of(one, report)));
        this.others = report.variants().stream()
                .filter(one -> !one.variant().name().equals(main.variant().name()))
                .sorted(Comparator.comparing(
                        one -> VariantHeadline.of(one, subject, report).wrong()))
                .toList();
    }

    /**
     * The sentence without its capital and full stop; empty if there is nothing to add.
     *
     * @param withMain whether the first sentence has left out the result of its own variant
     */
    String clauses(boolean withMain) {
        String own = withMain
                ? (main.variant().setup().measuring().hasWindow()
                                        && Measures.named(subject.name())
                                                .filter(Measure::followsWindow)
                                                .isPresent()
                                ? "as measured, "
                                : "in the whole run, ")
                        + result(main)
                : "";
        if (others.isEmpty()) {
            return own;
        }
        Map<String, List<Judged>> groups = grouped(this::result);
        if (groups.size() == 1 && groups.containsKey(result(main))) {
            return withMain ? "in every variant, " + result(main) : same();
        } else if (isOneNumber()
                && (withMain || (groups.size() > 2 && !Phrases.counts(subject.name())))) {
            return (withMain ? own + ", against " : "that compares with ")
                    + amounts(subject.name());
        }
        // The first remedy and the last failure; the cards have the rest.
        List<String> all = groups.entrySet().stream()
                .map(group -> where(group.getValue()) + ", " + group.getKey())
                .toList();
        Stream<String> results = Stream.of(all.get(0), all.get(all.size() - 1)).distinct();
        return (withMain ? own + "; " : "") + results.collect(Collectors.joining("; "));
    }

    /** Whether the subject's number is all that there is to say about each variant. */
    boolean isOneNumber() {
        return report.variants().stream()
                .allMatch(one -> Double.isFinite(Findings.number(one, subject.name()))
                        && !(mark(one).wrong() && Findings.number(one, subject.name()) == 0)
                        && ResultSentences.reservation(one, subject, mark(one)).isEmpty());
    }

    /** The cost in which the variants differ most. */
    Optional<String> cost() {
        return COSTS.stream()
                .filter(cost -> factor(cost) > CLEARLY_MORE)
                .max(Comparator.comparingDouble(this::factor));
    }

    private String same() {
        return cost().map(cost -> "the variants differ in cost: "
                        + ResultSentences.clause(main, cost) + " there, against " + amounts(cost))
                .orElseGet(() -> where(others) + ", too, " + result(main));
    }

    /** The greatest value divided by the least; NaN if a variant has none. */
    private double factor(String cost) {
        List<Double> values = report.variants().stream()
                .map(one -> Findings.compared(one, cost))
                .sorted()
                .toList();
        return values.get(values.size() - 1) / values.get(0);
    }

    /** {@code 18.7 ms with R=2 and 9 ms with R=1}; only the extremes if there are many. */
    private String amounts(String measure) {
        Function<Judged, String> amount =
                one -> Phrases.counts(measure) && one.measure(measure) == 0
                        ? "none"
                        : ShownLatency.of(measure, one.dossier())
                                .map(shown -> MeasureSentences.amount(shown)
                                        + shown.account()
                                                .losses()
                                                .map(lost -> " (" + lost + ")")
                                                .orElse(""))
                                .orElseGet(() -> amount(one.measured(measure)));
        List<String> all = grouped(amount).values().stream()
                .sorted(Comparator.comparingDouble(
                        group -> Findings.compared(group.get(0), measure)))
                .map(group -> amount.apply(group.get(0)) + " " + where(group))
                .toList();
        return all.size() <= NAMES_AT_MOST
                ? Enumerations.all(all)
                : "a range from " + all.get(0) + " to " + all.get(all.size() - 1);
    }

    private Map<String, List<Judged>> grouped(Function<Judged, String> result) {
        Map<String, List<Judged>> groups = new LinkedHashMap<>();
        others.forEach(one -> groups.computeIfAbsent(result.apply(one), text -> new ArrayList<>())
                .add(one));
        return groups;
    }

    /** {@code with R=2, W=2}, if a few words tell these variants from the others; otherwise their names. */
    String where(List<Judged> group) {
        List<Distinction> own = group.stream()
                .map(one -> setUps.getOrDefault(one.variant().name(), Distinction.NONE))
                .toList();
        String words = own.stream()
                .map(one -> Enumerations.all(one.phrases()))
                .collect(Collectors.joining(" or with "));
        if (words.length() <= LONGEST_SET_UP && own.stream().allMatch(this::isTelling)) {
            return "with " + words;
        }
        List<String> names = group.stream().map(one -> one.variant().name()).toList();
        return "in "
                + (names.size() <= NAMES_AT_MOST
                        ? Texts.names(names)
                        : Texts.names(names.subList(0, 1)) + " and "
                                + Counts.of(names.size() - 1, "more variant"));
    }

    private boolean isTelling(Distinction setUp) {
        return !setUp.phrases().isEmpty()
                && setUp.phrases().size() <= 2
                && setUps.values().stream().filter(setUp::equals).count() == 1;
    }

    private static String amount(Judged.Measured one) {
        return one.result().marked(MeasureSentences.amount(one.measure(), one.value(), one.unit()))
                + one.failuresLeftOut().map(text -> " (" + text + ")").orElse("");
    }

    private String result(Judged judged) {
        return ResultSentences.qualified(judged, subject, mark(judged));
    }

    private VariantHeadline mark(Judged judged) {
        return VariantHeadline.of(judged, subject, report);
    }
}
