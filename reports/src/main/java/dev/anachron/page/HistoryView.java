package dev.anachron.page;

import dev.anachron.answer.HistoryAnswer;
import dev.anachron.answer.RunTable;
import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.SerialOrder;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.figure.Overview;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.story.HistoryDiagram;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.content.HistoryReport;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.SimilarViolations;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the {@link PageView} for a recorded history, which uses the same page as a simulated run.
 * Parts that need a trace or a scenario stay empty.
 */
public final class HistoryView {
    private static final String ANCHOR = "variant-1";
    private static final int NODES_AT_MOST = 12;

    private final HistoryReport report;
    private final Judged judged;
    private final HistoryAnswer answer;
    private final HistoryTimeline timeline;

    private HistoryView(HistoryReport report) {
        this.report = report;
        this.judged = report.judged();
        this.answer = new HistoryAnswer(report);
        this.timeline = new HistoryTimeline(report, answer.explained());
    }

    public static PageView of(HistoryReport report) {
        return new HistoryView(report).page();
    }

    private PageView page() {
        Reply reply = Reply.of(answer.reply());
        return new PageView(
                answer.question(),
                reply.text(),
                String.join(" ", report.source().notes()),
                Badge.of(answer.explained().verdict()),
                "",
                new PageView.Imprint(
                        report.name(),
                        "",
                        report.version(),
                        report.command(),
                        PageView.Origin.HISTORY),
                List.of(),
                new PublishedView("", List.of(), List.of()),
                List.of(section()),
                SubjectView.NONE,
                reply,
                new PicturedVariant(ANCHOR),
                RunTable.NONE,
                List.of(),
                Overview.NONE,
                Slides.NONE,
                SetUpLine.OfVariants.NONE);
    }

    private VariantView section() {
        return new VariantView(
                VariantRow.of(judged, ANCHOR, "", answer.mark()),
                countSentences(),
                proof(),
                List.of(),
                List.of(),
                timeline.drawn(report.source().timed()),
                ChartPictures.of(Charts.of(report), judged, List.of(judged), true),
                List.of(),
                judged.faults().stream().map(this::fault).toList(),
                judged.variant().drawn(),
                VariantView.VerdictView.of(judged),
                judged.measures().stream()
                        .filter(measure -> !Double.isNaN(measure.value()))
                        .map(VariantView.MeasureView::of)
                        .toList(),
                "",
                "",
                diagram(),
                VariantView.ScriptPicture.NONE,
                Lesson.NONE);
    }

    private SummaryPicture diagram() {
        History history = judged.history();
        return SerialOrder.isSmall(history)
                ? SummaryPicture.of(HistoryDiagram.of(
                        history,
                        report.source().words(),
                        answer.order().orElse(null),
                        timeline.proof()))
                : SummaryPicture.NONE;
    }

    private List<String> countSentences() {
        List<Operation> all = judged.operations();
        List<String> sentences = new ArrayList<>();
        sentences.add((report.source().timed()
                        ? "In " + SimTime.length(judged.simulatedNanos()) + ", "
                        : "")
                + Texts.outcomes(judged.history(), operationNoun()) + ".");
        sentences.add(answer.staleReads());
        SortedMap<NodeId, Long> stale = Findings.number(judged, Measures.STALE_READS) > 0
                ? byNode(SimilarViolations.staleReads(judged.dossier()))
                : new TreeMap<>();
        byNode(all.stream().filter(Operation::ok)).entrySet().stream()
                .limit(NODES_AT_MOST)
                .forEach(node -> {
                    long staleCount = stale.getOrDefault(node.getKey(), 0L);
                    sentences.add("Node " + node.getKey() + " completed "
                            + Counts.of(node.getValue(), operationNoun())
                            + (staleCount == 0
                                    ? "."
                                    : ", among them " + Counts.of(staleCount, "stale read") + "."));
                });
        sentences.remove("");
        return sentences;
    }

    private static SortedMap<NodeId, Long> byNode(Stream<Operation> operations) {
        SortedMap<NodeId, Long> counts = new TreeMap<>();
        operations
                .flatMap(operation -> Stream.ofNullable(operation.servedBy()))
                .forEach(node -> counts.merge(node, 1L, Long::sum));
        return counts;
    }

    private String operationNoun() {
        return IsolationChecker.judges(judged.history()) ? "transaction" : "operation";
    }

    private VariantView.Why proof() {
        Finding finding = answer.explained();
        List<Evidence> evidence = finding.verdict().evidence();
        return finding.status() != Status.INVALID || evidence.isEmpty()
                ? answer.order().map(this::proof).orElse(VariantView.Why.NONE)
                : new VariantView.Why(
                        "The proof",
                        finding.subject().noun() + ": " + finding.definition(),
                        evidence.stream().map(this::step).toList());
    }

    private VariantView.Why proof(SerialOrder order) {
        List<Operation> all = order.operations();
        return new VariantView.Why(
                "The proof",
                order.model().noun() + ": " + order.meaning(),
                IntStream.range(0, all.size())
                        .mapToObj(i -> step(i + 1, all.get(i)))
                        .toList());
    }

    private VariantView.Step step(int number, Operation operation) {
        String text = operation.client().owner() + " " + report.source().words().apply(operation);
        return new VariantView.Step(number + ".", operation.invokedNanos(), operation.id(), text);
    }

    private VariantView.Step step(Evidence piece) {
        if (piece.operation() < 0) {
            return new VariantView.Step("", 0, -1, Texts.closed(piece.text()));
        }
        Operation operation = judged.dossier().history().operation(piece.operation());
        int line = report.source().lines().applyAsInt(operation.id());
        List<String> faults = judged.faults().stream()
                .filter(fault -> fault.overlaps(operation))
                .map(FaultReport::what)
                .distinct()
                .limit(3)
                .toList();
        String text = (line > 0 ? "Line " + line + ": " : "") + Texts.closed(piece.text());
        if (operation.servedBy() != null) {
            text += (operation.ok() ? " Answered by " : " Sent to ") + operation.servedBy() + ".";
        }
        if (!faults.isEmpty()) {
            text += " Meanwhile: " + String.join("; ", faults) + ".";
        }
        long atNanos = judged.dossier().asRecorded(operation).invokedNanos();
        return new VariantView.Step(
                timeline.moment(Math.max(0, atNanos)), atNanos, operation.id(), text);
    }

    private FaultView fault(FaultReport fault) {
        Run run = judged.run();
        List<Operation> meanwhile =
                run.history().operations().stream().filter(fault::overlaps).toList();
        return new FaultView(
                fault.what(),
                timeline.moment(fault.atNanos()),
                FaultView.until(run, fault, timeline.moment(fault.untilNanos())),
                Badge.open("not known"),
                "",
                Texts.outcomes(new History(meanwhile), operationNoun()));
    }
}
