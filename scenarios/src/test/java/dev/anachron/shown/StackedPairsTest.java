package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pair a run gets, and whether its first picture shows what the answer names. */
class StackedPairsTest {
    @ParameterizedTest
    @CsvSource({"outage-only, no success for", "pre-vote-no-answer, 0 leader changes"})
    void halvesShareOneAxis(String name, String words) throws Exception {
        Drawing pair = slides(Shown.ofFile("stacked-" + name), "side-by-side").get(0);
        assertThat(Shown.words(pair)).contains(words);
        assertThat(pair.texts().stream()
                        .filter(text -> text.words().matches("[0-9.]+ s"))
                        .collect(Collectors.groupingBy(
                                text -> text.words() + text.at().x()))
                        .values())
                .isNotEmpty()
                .allMatch(ticks -> ticks.size() == 2);
        for (Text text : pair.texts()) {
            assertThat(text.box().right()).isLessThan(pair.width());
            assertThat(text.box().bottom()).isLessThan(pair.height());
        }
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

    private static List<Drawing> slides(Shown shown, String name) {
        return shown.page().slides().of("").stream()
                .filter(one -> one.name().equals(name))
                .map(one -> one.slide().drawing())
                .toList();
    }
}
