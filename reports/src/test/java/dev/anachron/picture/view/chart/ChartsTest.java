package dev.anachron.picture.view.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.lattice.Lattice;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.FigureText;
import dev.anachron.picture.figure.Series;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChartsTest {
    private static Chart chart(String name) {
        return Charts.ALL.stream()
                .filter(chart -> chart.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Figure small(String name) {
        return chart(name).draw(SampleRuns.small());
    }

    private static String comparison(String name) {
        return Comparisons.ALL.stream()
                .filter(comparison -> comparison.name().equals(name))
                .findFirst()
                .flatMap(comparison -> comparison.draw(SampleElections.elections()))
                .map(FigureText::of)
                .orElseThrow();
    }

    @Test
    void fromTheEighthVariantOnCurvesAreDashedAndDiamondsHollow() {
        String text = Comparisons.ALL
                .get(0)
                .draw(SampleElections.manyElections())
                .map(FigureText::of)
                .orElseThrow();
        assertThat(text)
                .contains("steps \"variant 7\" seventh\n", "steps \"variant 8\" first dashed\n")
                .contains("points first diamond\n", "points first hollow diamond\n")
                .contains("steps \"variant 10\" third dashed\n");
    }

    /** A variant that is never stale lies along the top; published numbers are diamonds. */
    @Test
    void aCurveRisesAsWritesAreSeen() {
        String text = Comparisons.ALL.stream()
                .filter(comparison -> comparison.name().equals("t-visibility"))
                .findFirst()
                .flatMap(comparison -> comparison.draw(SampleElections.probed()))
                .map(FigureText::of)
                .orElseThrow();
        assertThat(text)
                .startsWith("""
                        title: How soon a write is seen
                        """)
                .contains("""
                        x: from the acknowledgement of a write to a read [ms] linear 0 .. 11.2
                        y: reads that see it [%] nines 0 .. 99.99
                        line "partial: 99.9 % after 10 ms; median read 2 ms, write 3 ms" first
                          0 0
                        """)
                .contains("points first diamond\n  1 12 !\n  9 99.9 !\n")
                .contains("points \"published\" plain diamond")
                .contains(
                        "line \"strict: never stale; median read 2 ms, write 3 ms\" plain dashed\n  0 99.99\n")
                .doesNotContain("circle");
        assertThat(Comparisons.ALL)
                .filteredOn(comparison -> comparison.name().equals("t-visibility"))
                .allSatisfy(comparison ->
                        assertThat(comparison.draw(SampleElections.elections())).isEmpty());
    }

    @Test
    void theDethronedLeaderGoesOnBelieving() {
        assertThat(FigureText.of(small("leaders"))).isEqualTo("""
                        title: Who believed itself leader · base
                        subtitle: n1 believed itself leader for 3.8s after it was voted out; 2 terms had a leader
                        alt: A lane for each node with a bar while it believed itself leader: \
                        n1 believed itself leader for 3.8s after it was voted out; 2 terms had a leader.
                        x: time [s] linear 0 .. 10
                        y: lanes n1, n2, n3
                        band: 2 .. 6 partition n1 | n2 n3
                        spans "leader" leader full
                          lane 0: 0.21 .. 2.3 "term 1"
                          lane 1: 2.3 .. 10 "term 3"
                        spans "voted out, unaware" outvoted full
                          lane 0: 2.3 .. 6.1
                        """);
    }

    @Test
    void anOutageLiesOnTheGround() {
        String text = FigureText.of(small("throughput"));
        assertThat(text).startsWith("""
                        title: Operations a second · base
                        subtitle: the longest time without an ok was 3.001s, from 4.001s on, in windows of 200ms
                        alt: Operations that ended in each second, by outcome, over time: the \
                        longest time without an ok was 3.001s, from 4.001s on.
                        x: time [s] linear 0 .. 10
                        y: operations that ended [a second] linear 0 .. 6
                        band: 2 .. 6 partition n1 | n2 n3
                        steps "ok" first
                          0 0
                          0.2 0
                          0.4 5
                          0.6 0
                        """);
        assertThat(text)
                .contains(
                        "steps \"failed\" failed dashed\n",
                        "steps \"timed out or given up\" indeterminate dashed\n");
    }

    @Test
    void whoWaitsInVainIsNotServed() {
        assertThat(FigureText.of(small("availability")))
                .startsWith("""
                        title: The longest outage, of writes, took 3 s
                        subtitle: Availability · base: at worst 0 %, at 2.4 s
                        """)
                .contains(
                        "  2 100\nsteps first\n  2.4 0\n  2.6 0\n  2.8 0\n  3 0\n  3.2 0\n  3.4 0\n  3.6 0\n")
                .contains("  4 0\n  4.2 0\n  4.4 0\n");
    }

    @Test
    void electionsThatNobodyWonAreSeen() {
        assertThat(FigureText.of(chart("elections").draw(SampleElections.votes())))
                .isEqualTo("""
                        title: Elections · base
                        subtitle: 4 candidacies, 1 election won; the last term was 3
                        alt: Candidacies and elections won over time, by term: 4 candidacies, \
                        1 election won; the last term was 3.
                        x: time [s] linear 0 .. 10
                        y: term linear 0 .. 4
                        points "stood for election" plain hollow diamond
                          0.2 1 !
                          0.21 1 !
                          0.4 2 !
                          0.6 3 !
                        points "won" leader diamond
                          0.604 3 ! "n2"
                        """);
    }

    @Test
    void theMapIsPaintedWithTheVerdicts() {
        String text = FigureText.of(chart("consistency-map").draw(SampleRuns.verdicts()));
        assertThat(text)
                .startsWith("""
                        title: Which promises held · read-index
                        subtitle: the strongest that held: safe, read-your-writes, writes-follow-reads
                        alt: Map of the consistency models. holds: safe, read-your-writes, \
                        writes-follow-reads; violated: linearizable, regular, sequential, \
                        causal-convergence, causal, pram, monotonic-reads; undecided: \
                        consistent-prefix; holds, but nothing tested it: monotonic-writes; not \
                        checked: convergence.
                        """)
                .contains("cards \"violated\" violation cross\n  5.4 4 \"linearizable\"\n")
                .contains(
                        "cards \"undecided\" indeterminate hollow diamond dashed\n  6.9 2 \"consistent-prefix\"\n")
                .contains("  1.4 2 to 1.4 1\n");
    }

    @Test
    void noLineOfTheMapCrossesACardOfAnotherModel() {
        Figure map = chart("consistency-map").draw(SampleRuns.verdicts());
        List<Series.Card> cards = map.series().stream()
                .filter(Series.Cards.class::isInstance)
                .flatMap(series -> ((Series.Cards) series).cards().stream())
                .toList();
        assertThat(cards).hasSize(Lattice.LEVELS.size());
        for (Series.Link link : ((Series.Links) map.series().get(0)).links()) {
            for (Series.Card card : cards) {
                assertThat(crosses(link, card)).as(link + " and " + card).isFalse();
            }
        }
    }

    /** A card is about two units wide and less than half a unit high; a line is straight. */
    private static boolean crosses(Series.Link link, Series.Card card) {
        boolean between =
                card.at().y() < link.from().y() && card.at().y() > link.to().y();
        if (!between) {
            return false;
        }
        double half = 0.25 + 0.05 * card.words().length();
        return DoubleStream.of(-0.22, 0, 0.22)
                .map(up -> (card.at().y() + up - link.from().y())
                        / (link.to().y() - link.from().y()))
                .map(share ->
                        link.from().x() + share * (link.to().x() - link.from().x()))
                .anyMatch(x -> Math.abs(x - card.at().x()) < half);
    }

    @Test
    void aWrongClockHasALine() {
        assertThat(FigureText.of(chart("clock-error").draw(SampleRuns.wrongClocks())))
                .isEqualTo("""
                        title: Believed time less true time · base
                        subtitle: n1 up to 1s ahead; n2 up to 500ms behind
                        alt: How far each wrong clock was ahead of true time: n1 up to 1s \
                        ahead; n2 up to 500ms behind.
                        x: time [s] linear 0 .. 10
                        y: ahead of true time [ms] linear -680 .. 1180
                        band: 2 .. 4 clock of n1 jumps by 1s
                        line "n1" first
                          0 0
                          2 0
                          2 1000
                          4 1000
                          4 0
                          10 0
                        line "n1, timers" first dashed
                          0 0
                          2 0
                          4 0
                          10 0
                        line "n2" second
                          0 0
                          5 0
                          10 -500
                        """);
    }

    @Test
    void aSlowClockLengthensALease() {
        assertThat(FigureText.of(chart("leases").draw(SampleRuns.leases()))).isEqualTo("""
                title: Who relied on a lease · base
                subtitle: once longer than it lasts, never shorter
                alt: A lane for each lease with a bar for each time that it was relied on: once \
                longer than it lasts, never shorter.
                x: time [s] linear 0 .. 10
                y: lanes n1 · lease, n2 · lease
                spans "relied on" leader full
                  lane 0: 1 .. 4.5
                  lane 1: 3 .. 5
                spans "longer than it lasts" violation full
                  lane 0: 4.5 .. 5.5
                """);
    }

    @Test
    void trueClocksAndNodesWithoutRolesHaveNoPicture() {
        assertThat(Charts.of(SampleRuns.small()).stream().map(Chart::name))
                .containsExactly(
                        "leaders",
                        "staleness",
                        "latency",
                        "latency-distribution",
                        "throughput",
                        "availability",
                        "operations");
        assertThat(Charts.of(SampleRuns.wrongClocks()).stream().map(Chart::name))
                .containsExactly(
                        "staleness",
                        "latency",
                        "latency-distribution",
                        "throughput",
                        "availability",
                        "clock-error",
                        "operations");
    }

    @Test
    void electionsRiseToTheLastAndDiamondsArePublished() {
        assertThat(comparison("election-times")).isEqualTo("""
                        title: Time without a leader
                        subtitle: Curves: measured here, 2 to 3 elections each; diamonds: \
                        published quantiles
                        alt: Cumulative curves of the time without a leader. wide: half of 3 \
                        elections within 190 ms; narrow: half of 2 elections within 120 ms.
                        x: time without a leader [ms] log 100 .. 1080
                        y: share of elections [%] linear 0 .. 102
                        steps "wide" first
                          170 0
                          170 33.333333
                          190 66.666667
                          250 100
                        steps "narrow" second
                          120 0
                          120 50
                          900 100
                        points first diamond
                          180 50 !
                          230 100 !
                        points second diamond
                          130 50 !
                          800 100 !
                        """);
    }

    @Test
    void theNearPictureCutsOffWhatIsFar() {
        assertThat(comparison("election-times-near")).isEqualTo("""
                        title: Time without a leader: the first 600 ms
                        subtitle: Curves: measured here, 2 to 3 elections each; diamonds: \
                        published quantiles
                        alt: Cumulative curves of the time without a leader. wide: half of 3 \
                        elections within 190 ms; narrow: half of 2 elections within 120 ms.
                        x: time without a leader [ms] linear 0 .. 600
                        y: share of elections [%] linear 0 .. 102
                        steps "wide" first
                          170 0
                          170 33.333333
                          190 66.666667
                          250 100
                        steps "narrow" second
                          120 0
                          120 50
                          600 50
                        points first diamond
                          180 50 !
                          230 100 !
                        points second diamond
                          130 50 !
                        """);
    }

    @Test
    void whoDoesNotAskForElectionTimesGetsNoPictureOfThem() {
        assertThat(Comparisons.ALL.stream()
                        .map(comparison -> comparison.draw(SampleRuns.report(SampleRuns.small()))))
                .allMatch(Optional::isEmpty);
    }

    @Test
    void anEmptyRunIsAnEmptyPictureThatSaysSo() {
        assertThat(Charts.ALL.stream()
                        .map(chart -> chart.draw(SampleRuns.empty()).heading().notice()))
                .containsExactly(
                        "",
                        "no other futures were tried",
                        "no node became leader",
                        "no node stood for election",
                        "no reads to measure",
                        "no reads to measure",
                        "no operation returned",
                        "no operation succeeded",
                        "no operation ended",
                        "no client asked for anything",
                        "no request had to wait long",
                        "every clock was true",
                        "no node relied on a lease",
                        "no client asked for anything",
                        "",
                        "no node had any data yet");
    }

    @Test
    void theCatalogueForgetsNoChart() throws Exception {
        assertThat(Stream.concat(Charts.ALL.stream(), Charts.OF_TIMED_HISTORIES.stream())
                        .map(chart -> chart.getClass().getName())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(implementations(Chart.class));
        assertThat(Comparisons.ALL.stream().map(one -> one.getClass().getName()).distinct())
                .containsExactlyInAnyOrderElementsOf(implementations(Comparison.class));
    }

    @Test
    void everyChartSaysHowToReadIt() {
        for (Chart chart : Charts.ALL) {
            assertThat(chart.name()).matches("[a-z]+(-[a-z]+)*");
            assertThat(chart.caption()).as(chart.name()).endsWith(".").hasSizeGreaterThan(40);
            assertThat(chart.title()).as(chart.name()).isNotBlank();
        }
        for (Comparison comparison : Comparisons.ALL) {
            assertThat(comparison.name()).matches("[a-z]+(-[a-z]+)*");
            assertThat(comparison.caption()).endsWith(".").hasSizeGreaterThan(40);
            assertThat(comparison.title()).isNotBlank();
        }
        assertThat(Stream.concat(
                        Charts.ALL.stream().map(Chart::name),
                        Comparisons.ALL.stream().map(Comparison::name)))
                .doesNotHaveDuplicates();
    }

    /** Every compiled class beside {@link Chart} and below that is one of that kind. */
    private static List<String> implementations(Class<?> kind) throws Exception {
        Path classes = Path.of(
                Chart.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (Stream<Path> files = Files.walk(classes.resolve("dev/anachron/picture/view/chart"))) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replace(".class", "").replace('/', '.').replace('\\', '.'))
                    .filter(name -> is(kind, name))
                    .toList();
        }
    }

    private static boolean is(Class<?> kind, String name) {
        try {
            Class<?> type = Class.forName(name);
            return kind.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
