package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which pair a run gets, and whether its first picture shows what the answer names. */
@Tag("long")
class StackedPairsTest {
    private static final List<String> OUTAGES = List.of(
            "arbiter",
            "cap-partition",
            "dead-server-cleanup",
            "flapping-leader",
            "flp",
            "one-way-link",
            "rejoining-node",
            "split-vote",
            "who-counts");
    private static final List<String> SCHEDULES = List.of(
            "blocked-coordinator",
            "commit-wait",
            "long-fork",
            "names-of-levels",
            "read-only-anomaly",
            "write-skew");

    @ParameterizedTest
    @CsvSource({"outage-only, outage for", "pre-vote-no-answer, 0 leader changes"})
    void halvesShareOneAxis(String name, String words) throws Exception {
        Drawing pair = slides(Shown.ofFile("stacked-" + name), "side-by-side").get(0);
        assertThat(Shown.words(pair)).contains(words);
        hasOneAxis(pair);
        isLegible(pair);
    }

    static List<String> names() {
        return Sample.of(Stream.concat(OUTAGES.stream(), SCHEDULES.stream()).toList());
    }

    @ParameterizedTest
    @MethodSource("names")
    void inTheCatalogue(String name) throws Exception {
        Drawing pair = pair(catalogue(name));
        isLegible(pair);
        if (SCHEDULES.contains(name)) {
            assertThat(places(pair, text -> text.words().matches("T\\d \\(.*"), Text::words)
                            .values())
                    .isNotEmpty()
                    .allMatch(heads -> heads.size() == 2);
            return;
        }
        hasOneAxis(pair);
        double left =
                pair.texts().stream().mapToDouble(text -> text.at().x()).min().orElseThrow();
        List<String> lanes = pair.texts().stream()
                .filter(text -> text.at().x() == left && text.words().matches("[a-z]+\\d?"))
                // A variant's name above its half is larger than the names of the lanes.
                .filter(text -> text.lettering().size() < 19)
                .sorted(Comparator.comparingDouble(text -> text.at().y()))
                .map(Text::words)
                .toList();
        assertThat(lanes.subList(0, lanes.size() / 2))
                .isNotEmpty()
                .isEqualTo(lanes.subList(lanes.size() / 2, lanes.size()));
    }

    @Test
    void theNumberOfAnElectionStandsAtTheMomentThatItTells() throws Exception {
        Drawing pair = pair(catalogue("rejoining-node"));
        assertThat(x(pair, "2").max().orElseThrow())
                .isCloseTo(x(pair, "4 s").max().orElseThrow(), within(10.0));
    }

    private static DoubleStream x(Drawing drawing, String words) {
        return drawing.texts().stream()
                .filter(text -> text.words().equals(words))
                .mapToDouble(text -> text.at().x());
    }

    @Test
    void aFaultThatHarmsOneHalfIsShownInBoth() throws Exception {
        assertThat(pair(catalogue("clock-jump-lease")).texts())
                .filteredOn(text -> text.words().equals("clock of n1 set back by 1 s"))
                .hasSize(2);
    }

    @Test
    void aTransactionThatOnlyReadsKeepsItsReadsInTheCure() throws Exception {
        assertThat(Shown.words(pair(catalogue("read-only-anomaly"))))
                .containsSubsequence("T3 (report)", "T3 (report)", "read savings → 20", "aborted");
    }

    @Test
    void aVariantWithAnotherFaultIsNoCure() throws Exception {
        assertThat(Shown.words(pair(catalogue("one-way-link"))))
                .contains("check-quorum")
                .doesNotContain("cut-off");
    }

    @Test
    void lanesWithoutLeadersAndFaultsAreNotStacked() throws Exception {
        assertThat(Shown.words(pair(catalogue("duelling-proposers")))).contains("Prepare");
    }

    @Test
    void aCausalViolationStandsBesideItsCure() throws Exception {
        assertThat(Shown.words(pair(Shown.ofFile("stacked-causal"))))
                .contains("read link", "read photo");
    }

    @Test
    void theCureOfALostUpdateShowsTheAbort() throws Exception {
        assertThat(Shown.words(pair(Shown.ofFile("stacked-lost-update"))))
                .containsSubsequence(
                        "write sold = 2", "write sold = 2", "aborted", "write sold = 3");
    }

    @Test
    void theAutomaticPairReturnsIfTheAimedOneNoLongerHolds() throws Exception {
        Shown changed = Shown.ofFile("stacked-outage-said-twice", "network.latency=11ms");
        assertThat(slides(changed, "slide-1")).doesNotContain(pair(changed));
        assertThat(Shown.words(pair(changed))).contains("no success for 2 s");
    }

    private static void hasOneAxis(Drawing pair) {
        assertThat(places(
                                pair,
                                // A bold time is the length of an outage.
                                text -> text.words().matches("\\d+(\\.\\d)? s")
                                        && !text.lettering().bold(),
                                text -> text.words() + text.at().x())
                        .values())
                .isNotEmpty()
                .allMatch(ticks -> ticks.size() == 2);
    }

    private static Map<String, List<Text>> places(
            Drawing pair, Predicate<Text> kind, Function<Text, String> key) {
        return pair.texts().stream().filter(kind).collect(Collectors.groupingBy(key));
    }

    private static void isLegible(Drawing pair) {
        List<Text> texts = pair.texts();
        for (int i = 0; i < texts.size(); i++) {
            Box box = texts.get(i).box();
            assertThat(box.x() >= 0
                            && box.y() >= 0
                            && box.right() <= pair.width()
                            && box.bottom() <= pair.height())
                    .as("'%s' is on the sheet", texts.get(i).words())
                    .isTrue();
            assertThat(texts.subList(0, i))
                    .as(texts.get(i).words())
                    .noneMatch(other -> other.box().overlaps(box));
        }
    }

    private static Shown catalogue(String name) throws Exception {
        return Shown.of(new Library().find(name).text(), "slides=[]");
    }

    private static Drawing pair(Shown shown) {
        return slides(shown, "side-by-side").get(0);
    }

    @Test
    void anAimedPairReplacesTheAutomaticOne() throws Exception {
        Shown shown = Shown.ofFile("stacked-outage-said-twice");
        assertThat(slides(shown, "side-by-side")).hasSize(1).isEqualTo(slides(shown, "slide-1"));
    }

    @Test
    void aTransactionWorkloadGetsNoPair() throws Exception {
        assertThat(slides(Shown.ofFile("stacked-abort-not-drawn"), "side-by-side"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"healthy-no-read, read x", "power-cut, write 1", "causal, read link"})
    void theFirstPictureShowsWhatTheAnswerNames(String name, String words) throws Exception {
        assertThat(Shown.words(
                        Shown.ofFile("stacked-" + name).variant("base").glance().drawing()))
                .contains(words);
    }

    @Test
    void aFreshReadReturnsAValue() throws Exception {
        Shown shown = Shown.ofFile(
                "stacked-healthy-no-read",
                "cluster={ protocol: quorum, nodes: 1 }",
                "network.latency=10ms",
                "clients.2.rate=2/s");
        assertThat(Shown.words(shown.variant("base").glance().drawing()))
                .containsPattern("read x → \\d");
    }

    @Test
    void aReadIsNoCounterpartOfAWrite() throws Exception {
        assertThat(pair(Shown.ofFile("stacked-stuck-reader")).texts())
                .filteredOn(text -> text.words().matches("(add|read) .*"))
                .hasSize(4)
                .allMatch(text -> text.words().startsWith("add"));
    }

    private static List<Drawing> slides(Shown shown, String name) {
        return shown.page().slides().of("").stream()
                .filter(one -> one.name().equals(name))
                .map(one -> one.slide().drawing())
                .toList();
    }
}
