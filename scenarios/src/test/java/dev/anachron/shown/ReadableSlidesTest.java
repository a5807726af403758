package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.page.Slides;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.model.Text;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where the texts of a user's slides lie, and what their legends and steps tell. */
@Tag("long")
class ReadableSlidesTest {
    private static final String OVERTAKEN = """
            duration: 1s
            cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 1, read-quorum: 1 } }
            clients: [{ name: al }, { name: bo }]
            faults: [{ at: 0s, for: 150ms, delay: { by: 500ms, from: n1, to: n3 } }]
            script:
              - { at: 100ms, client: al, asks: n1, write: { photo: 1 } }
              - { at: 200ms, client: al, asks: n1, write: { link: 2 } }
              - { at: 300ms, client: bo, asks: n3, read: link }
              - { at: 400ms, client: bo, asks: n3, read: photo }
            variants: { all: { cluster.settings.read-quorum: 3 } }
            slides:
              - { arrows: [al 100ms, al 200ms, bo 300ms, bo 400ms] }
              - { arrows: [al 100ms, al 200ms, bo 300ms, bo 400ms], variants: [base, all], reveal: true }
              - { state: [50ms, 350ms] }
            """;

    @Test
    void aLanesTextMakesWayForAFlatArrow() throws Exception {
        assertThat(Mark.simple(picture(OVERTAKEN, "slide-1").marks()))
                .filteredOn(mark -> mark instanceof Mark.Lines
                        && mark.style() instanceof Paint paint
                        && paint.role() == Role.MARK)
                .isNotEmpty()
                .allMatch(mark -> ((Mark.Lines) mark).lines().size() == 1);
    }

    @Test
    void theLateMessageOfABroadcastHasOnlyItsTimeIfRoomIsShort() throws Exception {
        assertThat(picture(OVERTAKEN, "slide-2").texts())
                .extracting(Text::words)
                .contains("Put photo=1", "501 ms");
    }

    @Test
    void theTextOfAnOpenRequestBeginsAtItsBar() throws Exception {
        Drawing step = picture(OVERTAKEN, "slide-2-step-3");
        assertThat(left(step, "read photo → ?")).isCloseTo(left(step, "0.400 s"), within(1.0));
    }

    @Test
    void noValueIsNotTheNewest() throws Exception {
        assertThat(picture(OVERTAKEN.replace("50ms, 350ms", "50ms"), "slide-3").texts())
                .extracting(Text::words)
                .doesNotContain("the newest version");
    }

    @Test
    void theStepOfAnElectionHasItsRequests() throws Exception {
        Drawing step = picture("""
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                slides: [{ arrows: election 0s, reveal: true }]
                """, "slide-1-step-1");
        assertThat(Shown.words(step)).contains("RequestVote term 1").doesNotContain("leader");
        assertThat(Mark.simple(step.marks()))
                .filteredOn(Mark.Polyline.class::isInstance)
                .hasSize(2);
    }

    @Test
    void theLegendExplainsTheFrameOfADeposedLeader() throws Exception {
        Shown shown = Shown.ofClosedDethronedLeader();
        assertThat(Shown.words(shown.page().slides().aimed().getFirst().slide().picture()))
                .contains("Dashed frame: believes it leads.");
    }

    private static double left(Drawing drawing, String words) {
        return drawing.texts().stream()
                .filter(text -> text.words().equals(words))
                .mapToDouble(text -> text.at().x())
                .min()
                .orElseThrow();
    }

    private static Drawing picture(String yaml, String name) throws Exception {
        List<Slides.Named> all = Shown.of(yaml).page().slides().all();
        return all.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .slide()
                .picture();
    }
}
