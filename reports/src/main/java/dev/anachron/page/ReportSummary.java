package dev.anachron.page;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.report.Judged;
import dev.anachron.report.LoadNotices;
import dev.anachron.report.Report;
import dev.anachron.scenario.Scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The texts of a page's first screen, for a terminal. Unlike a {@link PageView}, they need no pictures. */
public final class ReportSummary {
    private static final List<String> LOADS =
            List.of("throughput", "queue-growth", "longest-queue");

    private final Report report;
    private final Subject subject;

    /**
     * A violation and how it came about.
     *
     * @param steps sentences in the order of events
     */
    public record Story(String heading, List<Evidence> steps) {}

    public ReportSummary(Report report) {
        this.report = report;
        this.subject = Subject.of(report.scenario());
    }

    /** Selects the violation that answers a scenario's question, once for terminal, page and slides. */
    public static Judged focused(Judged judged, Scenario scenario) {
        return askedNumber(judged, scenario)
                .or(() -> Focus.select(judged, Subject.of(scenario)))
                .map(judged::showing)
                .orElse(judged);
    }

    /**
     * The cost that {@code about} names, if it has a story and the author gives no answer. Requests without an answer have no
     * latency to explain, so their outage is told.
     */
    public static Optional<Judged.Finding> askedNumber(Judged judged, Scenario scenario) {
        String about = scenario.told().about();
        if (judged.blame() != null
                || !scenario.told().answer().isEmpty()
                || Phrases.counts(about)) {
            return Optional.empty();
        }
        return judged.explainedNumber(about)
                .or(() -> ShownLatency.of(about, judged.dossier()).isPresent()
                                || (about.equals("throughput")
                                        && VariantHeadline.outageNanos(judged) > 0)
                        ? judged.explainedNumber(Subject.OUTAGE)
                        : Optional.empty())
                .or(() -> LOADS.contains(about) ? limitingLatency(judged) : Optional.empty());
    }

    /** A latency explains a throughput or a queue only if requests failed or were skipped. */
    private static Optional<Judged.Finding> limitingLatency(Judged judged) {
        return Stream.of("latency.write.p50", "latency.read.p50")
                .filter(name -> ShownLatency.of(name, judged.dossier())
                        .flatMap(ShownLatency::reservation)
                        .isPresent())
                .flatMap(name -> judged.explainedNumber(name).stream())
                .findFirst();
    }

    public Reply answer() {
        return Reply.of(report, subject);
    }

    public VariantHeadline headline(Judged judged) {
        return VariantHeadline.of(judged, subject, report);
    }

    /** The deadlines behind the availability and the outages that the summary may mention. */
    public List<String> deadlines() {
        return LoadNotices.deadlines(report, judged -> VariantHeadline.outageNanos(judged) > 0);
    }

    /**
     * A variant with the error that the question is about: the scenario as written, one that the author's answer names,
     * or any. Without such an error, the first variant.
     */
    public Judged mainVariant() {
        if (AuthorTemplates.of(report, subject).isEmpty()) {
            return report.variants().get(DerivedAnswer.mainVariant(report, subject));
        }
        Judged first = report.variants().get(0);
        List<String> named = report.scenario().told().answer().stream()
                .flatMap(sentence -> sentence.variants().stream())
                .toList();
        Stream<Judged> mentioned = report.variants().stream()
                .filter(judged -> named.contains(judged.variant().name()));
        return Stream.concat(Stream.concat(Stream.of(first), mentioned), report.variants().stream())
                .filter(judged -> headline(judged).wrong())
                .findFirst()
                .orElse(first);
    }

    /** The story of the violation that answers the question; empty if the variant has none. */
    public Optional<Story> story(Judged judged) {
        return Focus.of(judged, subject, headline(judged))
                .map(focus -> new Story(focus.heading(judged), focus.steps(judged)));
    }
}
