package dev.anachron.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is bold above the halves of a user's pair, and what is grey. */
class HeadingsTest {
    private static final String ARROWS = "arrows: [ann 100ms, ben 200ms]";
    private static final String MORE_READERS = "cluster.settings.read-quorum: 2";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.settings.read-quorum: 2   | R=1       | R=2  |
            faults: none                      | base      | cure | no faults
            faults.1.for: 1ms                 | base      | cure |
            cluster.clocks.n1.offset: 1s      | base      | cure | n1: clock is perfect
            clients.ben.timeout: 700ms        | base      | cure | ben: timeout 700ms
            'cluster.versions.v: { nodes: [n3], settings: { read-repair: blocking } }' | base | cure | nodes in version v: n3 · read-repair in version v: blocking
            """)
    void shortSettingsAreBoldAndElseTheNames(String change, String left, String right, String grey)
            throws Exception {
        Picture slide = pictures(change, ARROWS).getFirst();
        assertThat(HeadingChecks.headings(slide)).containsExactly(left, right);
        assertThat(grey(slide)).containsAll(grey == null ? List.of() : List.of(grey));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            One copy. It is old. | One copy. It is old. |
            One copy. It is old, since the only message to n3 was lost on its way. | One copy. | It is old, since the only message to n3 was lost on its way.
            Only n3 answers, whose copy of the new value was lost on its way. | Only n3 answers, | whose copy of the new value was lost on its way.
            """)
    void theAuthorsWordsAreBoldAndTheSettingsGrey(String text, String bold, String rest)
            throws Exception {
        Picture slide = pictures(MORE_READERS, ARROWS + ", headings: ['" + text + "', Two copies]")
                .getFirst();
        assertThat(HeadingChecks.headings(slide)).containsExactly(bold, "Two copies");
        assertThat(grey(slide)).contains("R=1", "R=2");
        assertThat(String.join(" ", words(slide))).contains(rest == null ? bold : rest);
    }

    @Test
    void aStepHasTheSettingsButNoName() throws Exception {
        Picture step = pictures("faults: none", ARROWS + ", reveal: true").get(1);
        assertThat(step.step()).isTrue();
        assertThat(words(step)).contains("no faults").doesNotContain("base", "cure");
    }

    @Test
    void theSettingsOfASlideOfStatesAreNotBold() throws Exception {
        assertThat(pictures(MORE_READERS, "state: [200ms]")
                        .getFirst()
                        .slide()
                        .drawing()
                        .texts())
                .filteredOn(text -> text.words().contains("R=1"))
                .singleElement()
                .matches(text -> !text.lettering().bold() && text.words().contains("R=2"));
    }

    private static List<String> words(Picture picture) {
        return picture.drawing().texts().stream().map(Text::words).toList();
    }

    private static List<String> grey(Picture picture) {
        return picture.drawing().texts().stream()
                .filter(text -> !text.lettering().bold())
                .filter(text ->
                        text.lettering().style().equals(new Style.Paint(Role.PLAIN, Pen.FULL)))
                .map(Text::words)
                .toList();
    }

    /** The slide and its steps. All pictures of the scenario must pass the checks. */
    private static List<Picture> pictures(String change, String slide) throws Exception {
        String yaml = """
                duration: 1s
                cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 2, read-quorum: 1 } }
                clients: [{ name: ann }, { name: ben }]
                faults: [{ at: 0s, for: 150ms, loss: { share: 100%%, from: n1, to: n3 } }]
                script:
                  - { at: 100ms, client: ann, asks: n1, write: { x: 1 } }
                  - { at: 200ms, client: ben, asks: n3, read: x }
                variants: { cure: { %s } }
                slides: [{ variants: [base, cure], %s }]
                """.formatted(change, slide);
        List<Picture> all = Picture.of(Runs.shown(Runs.report(
                ScenarioLoader.load(new Source("case.yaml", yaml), Overrides.NONE)
                        .scenario(),
                Simulation::run,
                Progress.NONE,
                judged -> judged,
                new Runs.Maker("", ""))));
        assertThat(all).flatMap(HeadingChecks::check).isEmpty();
        return all.stream().filter(one -> one.name().startsWith("slide-1")).toList();
    }
}
