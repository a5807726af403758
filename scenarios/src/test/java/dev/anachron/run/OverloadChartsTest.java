package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Source;
import dev.anachron.page.ChartOrder;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.chart.latency.TimeSpentComparison;
import dev.anachron.picture.view.chart.staleness.StalenessChart;
import dev.anachron.report.content.Report;
import dev.anachron.text.Resources;
import org.junit.jupiter.api.Test;

/** Charts and cards do not flatter a variant that leaves requests without an answer. */
class OverloadChartsTest {
    private static final String STORM =
            Resources.text(OverloadChartsTest.class, "/charts/retry-storm.yaml");
    private static final String MEDIAN = STORM.replace("read.p99", "read.p50");

    private static Report report(String yaml) throws Exception {
        return ChartTitlesTest.report(new Source("overload.yaml", yaml));
    }

    private static Figure timeSpent(String yaml) throws Exception {
        return new TimeSpentComparison().draw(report(yaml)).orElseThrow();
    }

    private static double length(Figure figure, int lane) {
        return figure.series().stream()
                .filter(Series.Spans.class::isInstance)
                .flatMap(series -> ((Series.Spans) series).spans().stream())
                .filter(span -> span.lane() == lane)
                .mapToDouble(span -> span.to() - span.from())
                .sum();
    }

    @Test
    void aQuestionAboutTheTailGetsItsBarsOnOneScale() throws Exception {
        Figure figure = timeSpent(STORM);
        assertThat(figure.title()).isEqualTo("Where the time went");
        assertThat(figure.subtitle()).contains("slowest");
        assertThat(((Axis.Lanes) figure.y()).names())
                .containsSequence("During the delay and pause:", "eager", "patient");
        assertThat(figure.x().label()).isEqualTo("latency");
        assertThat(length(figure, 4)).isBetween(992.0, 994.0);
        assertThat(length(figure, 5)).isBetween(573.0, 620.0);
    }

    @Test
    void theTypicalReadIsNearTheMedianOfAllThatWereSent() throws Exception {
        assertThat(length(timeSpent(MEDIAN), 4)).isBetween(610.0, 680.0);
    }

    @Test
    void aMedianWithoutAnAnswerHasNoBar() throws Exception {
        Figure figure = timeSpent(MEDIAN.replace("duration: 4s", "duration: 7s"));
        assertThat(((Axis.Lanes) figure.y()).names())
                .endsWith("Between or after the faults:", "eager", "patient");
        assertThat(length(figure, 7)).isZero();
        assertThat(length(figure, 8)).isPositive();
    }

    @Test
    void readsWithoutAnAnswerDoNotLookStale() throws Exception {
        Figure figure = new StalenessChart().draw(report(STORM).variants().get(0));
        assertThat(Svg.render(figure.drawing())).contains(">no answer<").doesNotContain(">10<");
    }

    @Test
    void aPageAboutLatencyChartsAllRequestsOfAnOpenClient() throws Exception {
        PageView page = PageView.of(report(Resources.text(
                OverloadChartsTest.class, "/dev/anachron/latency/raft-overload.yaml")));
        VariantView variant = page.variants().get(0);
        assertThat(ChartOrder.folded(variant, true).stream()
                        .filter(chart -> chart.name().equals("latency"))
                        .findFirst()
                        .orElseThrow()
                        .figure()
                        .subtitle())
                .contains("350 of 776 unanswered");
        assertThat(variant.glance().bare())
                .as("ticks that merge into a long bar")
                .containsPattern("class=\"told\" d=\"[^\"]*h1\\d\\d");
    }
}
