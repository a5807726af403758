package dev.anachron.picture.view.chart.latency;

import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;

import java.util.Comparator;
import java.util.List;

/**
 * Draws the latency of each request over time, with a picture for each kind of request. These are
 * the overview's plots, enlarged.
 */
public final class LatencyChart extends Chart {
    public static final String NAME = "latency";

    public LatencyChart() {
        super(
                NAME,
                "Latency over time",
                "Each dot is a request, at the moment its client sent it and as high as the client"
                        + " waited. Refusals and timeouts lie in the lane \"no answer\".");
    }

    @Override
    public Figure draw(Judged judged) {
        return drawAmong(judged, List.of(judged));
    }

    @Override
    public Figure drawAmong(Judged judged, List<Judged> variants) {
        return draw(kinds(variants).getFirst(), judged, variants);
    }

    @Override
    public List<Figure> parts(Judged judged, List<Judged> variants) {
        return kinds(variants).stream()
                .map(kind -> draw(kind, judged, variants))
                .toList();
    }

    /**
     * The kind whose latency the question is about comes first. A run without requests has an empty
     * band of reads.
     */
    private static List<OperationKind> kinds(List<Judged> variants) {
        List<OperationKind> kinds = LatencyMarks.kinds(variants).stream()
                .sorted(Comparator.comparing(kind -> !isAsked(kind, variants)))
                .toList();
        return kinds.isEmpty() ? List.of(OperationKind.READ) : kinds;
    }

    /** Whether a variant's finding is a latency of this kind. */
    public static boolean isAsked(OperationKind kind, List<Judged> variants) {
        return variants.stream()
                .flatMap(judged -> ShownFinding.of(judged).stream())
                .anyMatch(finding -> isLatency(kind, finding.subject()));
    }

    private static boolean isLatency(OperationKind kind, Subject measure) {
        return kind != OperationKind.LOCK
                && OperationLatency.of(measure)
                        .filter(latency -> latency.reads() == (kind == OperationKind.READ))
                        .isPresent();
    }

    private Figure draw(OperationKind kind, Judged judged, List<Judged> variants) {
        ClientGroups groups = ClientGroups.coloured(variants);
        Figure band = new LatencyMarks(kind, judged, variants, groups)
                .band(groups.names(), OverTime.LONGEST_NAME);
        String title = ShownFinding.of(judged)
                .filter(finding -> isLatency(kind, finding.subject()))
                .map(finding -> finding.verdict().reason())
                .orElse(Texts.capital(kind.noun()) + " latency over time");
        boolean empty = RequestAccount.of(judged.dossier()).isEmpty();
        return OverTime.enlarged(
                band, title, judged, variants, empty ? "no operation returned" : "");
    }
}
