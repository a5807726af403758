package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.page.PageView;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.chart.Comparisons;
import dev.anachron.picture.view.chart.OverviewChart;
import dev.anachron.picture.view.chart.clock.LeasesChart;
import dev.anachron.picture.view.chart.cluster.ClusterChart;
import dev.anachron.picture.view.chart.latency.LatencyDistributionChart;
import dev.anachron.picture.view.chart.latency.MedianToTailComparison;
import dev.anachron.picture.view.chart.staleness.StalenessChart;
import dev.anachron.picture.view.chart.staleness.StalenessDistributionChart;
import dev.anachron.player.Film;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pictures show what the trace and the table say. */
@Tag("long")
class TruePicturesTest {
    @Test
    void theClusterOfALongRunHasTheLeaderOfItsMoment() throws Exception {
        Figure cluster =
                new ClusterChart().draw(Shown.ofFile("roles-long-run").report().main());

        assertThat(cluster.heading().alt())
                .contains("n1 follower, term 2; n2 leader, term 2; n3 candidate, term 487");
    }

    @Test
    void theLeasesOfALongRunSayWhenTheyWereNotRecorded() throws Exception {
        Shown shown = Shown.ofFile("roles-long-run", "cluster.settings.reads=lease");

        assertThat(new LeasesChart().draw(shown.report().main()).series())
                .extracting(Series::name)
                .contains("not recorded")
                .doesNotContain("longer than it lasts");
    }

    @Test
    void thePictureOfAStaleReadShowsThePauseAndTheLease() throws Exception {
        String words = Shown.words(
                Shown.ofFile("lease-and-collector").variant("base").glance().drawing());

        assertThat(words)
                .contains("; paused; ", "trusts its lease", "from n1: old!", "pause, partition")
                .doesNotContain("garbage collection");
    }

    @Test
    void aPhoneShowsTheWholeCaptionOfAStep() throws Exception {
        assertThat(ofCatalogue("five-acceptors").page().variants())
                .extracting(variant -> variant.steps().narrow())
                .anyMatch(svg -> svg.contains("Messages of type Chosen"))
                .noneMatch(svg -> svg.contains("…"));
    }

    @Test
    void aLeaseIsReliedOnUntilItsLastUse() throws Exception {
        List<Judged> variants = Shown.ofFile("lease-used-late").report().variants();

        assertLate(variants.get(0), "n1 · lease", 1.1, 1.6);
        assertThat(late(new LeasesChart().draw(variants.get(1)))).isEmpty();
    }

    @Test
    void aClientReliesOnItsLockUntilItsLastWrite() throws Exception {
        assertLate(ofCatalogue("gc-pause-lock").report().main(), "c1 · lock", 3.02, 3.3);
    }

    @Test
    void aPrimaryHasItsLeaseFromTheWatchersIfTheyDecide() throws Exception {
        Figure leases = new LeasesChart().draw(Shown.of("""
                        duration: 3s
                        cluster:
                          protocol: primary-backup
                          nodes: 6
                          settings: { replication: async, fencing: lease, failover: watchers, watchers: 3 }
                        clients: [{ name: c, workload: register, rate: 20/s }]
                        faults: [{ at: 1s, loss: { share: 100%, from: n1, to: [n2, n3] } }]
                        """).report().main());

        assertThat(((Axis.Lanes) leases.y()).names()).contains("n1 · lease");
        assertThat(late(leases)).isEmpty();
    }

    private static void assertLate(Judged judged, String lane, double from, double to) {
        Figure figure = new LeasesChart().draw(judged);
        assertThat(late(figure)).singleElement().satisfies(span -> {
            assertThat(((Axis.Lanes) figure.y()).names().get(span.lane())).isEqualTo(lane);
            assertThat(span.from()).isCloseTo(from, within(0.01));
            assertThat(span.to()).isCloseTo(to, within(0.01));
        });
    }

    private static Stream<Series.Span> late(Figure leases) {
        return leases.series().stream()
                .flatMap(one -> one instanceof Series.Spans bars && bars.role() == Role.VIOLATION
                        ? bars.spans().stream()
                        : Stream.empty());
    }

    @Test
    void theCardsOfACartSayWhetherItHasTheItemOfTheStory() throws Exception {
        Map<String, Film> films = new ConcurrentHashMap<>();
        PageView.of(Shown.ofFile("busy-cart").report(), film -> {
            films.put(film.variant(), film);
            return "";
        });

        Film film = Objects.requireNonNull(films.get("last-write-wins"));
        assertThat(film.briefs())
                .isNotEmpty()
                .allSatisfy(one -> assertThat(film.words().get(one.brief()))
                        .isEqualTo(
                                film.words().get(one.text()).contains("\"plums\"")
                                        ? "… \"plums\" …"
                                        : "no \"plums\""));
    }

    @Test
    void theTableHasTheNumberOfTheCard() throws Exception {
        Report report = Shown.ofFile("busy-cart", "faults.1.for=100ms").report();

        assertThat(VariantHeadline.ofCard(report.variants().get(0), report).text())
                .contains("returned item");
        assertThat(RunTable.of(report, Room.PAGE).parts())
                .flatExtracting(Table::headings)
                .contains("returned items");
    }

    @Test
    void chartsHaveTheGroupsOfTheTable() throws Exception {
        Shown shown = Shown.ofClosedDethronedLeader();
        Report report = shown.report();

        assertThat(shown.details())
                .contains(
                        "During the partition local c1 100 % 4.4 ms 15 ms 96 % 3.8 s c2 100 % 4.1 ms 0 %",
                        "After the partition local c1 100 % 4.5 ms 13 ms 0.4 % 3.8 s c2 100 % 3.6 ms 0 %");
        assertThat(texts(MedianToTailComparison.LATENCY.draw(report).orElseThrow()))
                .contains("read median 4.4 ms, p99 15 ms", "read median 4.1 ms");
        assertThat(texts(MedianToTailComparison.STALENESS.draw(report).orElseThrow()))
                .contains("96 % stale: median 2 s, up to 3.8 s", "0 % stale");
        assertThat(texts(new LatencyDistributionChart()
                        .drawAmong(report.variants().get(0), report.variants())))
                .contains("c1: read median 4.5 ms", "c2: read median 3.7 ms");
    }

    @Test
    void freshReadsOfOneGroupDoNotDiluteThoseOfAnother() throws Exception {
        Report report = Shown.ofClosedDethronedLeader().report();
        Figure distribution = new StalenessDistributionChart().draw(report.main());

        assertThat(OverviewChart.of(report)
                        .columns()
                        .getFirst()
                        .figures()
                        .getLast()
                        .title())
                .startsWith("c1: 268 of 655 stale");
        assertThat(texts(new StalenessChart().draw(report.main())))
                .contains("c1: median of stale reads 2 s")
                .anyMatch(text -> text.contains("c1: 268 of 655 stale"));
        assertThat(distribution.series())
                .singleElement()
                .isInstanceOfSatisfying(Series.Line.class, line -> {
                    assertThat(line.name()).isEqualTo("c1");
                    assertThat(line.vertices().get(0).y()).isCloseTo(40.9, within(0.05));
                });
    }

    @Test
    void noChartHasAP99OfFewRequests() throws Exception {
        Shown shown = ofCatalogue("gc-pause-lock");
        Report report = shown.report();
        Stream<Figure> figures = Stream.concat(
                Comparisons.ALL.stream().flatMap(one -> one.draw(report).stream()),
                Charts.ALL.stream()
                        .filter(one -> one.applies(report.main()))
                        .map(one -> one.drawAmong(report.main(), report.variants())));

        assertThat(shown.terminal()).doesNotContain("p99");
        assertThat(figures.flatMap(TruePicturesTest::texts))
                .contains("median")
                .noneMatch(text -> text.contains("p99"));
    }

    private static Stream<String> texts(Figure figure) {
        return Stream.of(
                        Stream.of(figure.subtitle()),
                        figure.guides().stream().map(Figure.Guide::label),
                        figure.series().stream().map(Series::name),
                        figure.series().stream()
                                .flatMap(one -> one instanceof Series.Labels side
                                        ? side.labels().stream().map(Series.Label::words)
                                        : Stream.<String>empty()))
                .flatMap(texts -> texts);
    }

    private static Shown ofCatalogue(String name, String... sets) throws Exception {
        try (Stream<Path> files = Files.walk(Path.of("catalogue"))) {
            Path file = files.filter(one -> one.endsWith(name + ".yaml"))
                    .findFirst()
                    .orElseThrow();
            return Shown.of(Files.readString(file), sets);
        }
    }
}
