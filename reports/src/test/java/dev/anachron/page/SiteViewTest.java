package dev.anachron.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.page.SiteView.Entry;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SiteViewTest {
    @Test
    void aCardHasAPictureOnWhichSomethingIsToBeSeen() {
        assertThat(card(SampleRuns.wrongClocks()).thumbnail().alt())
                .startsWith("How far each wrong clock was ahead of true time: ");
        assertThat(card(SampleRuns.empty()).thumbnail().data()).isEmpty();
    }

    @Test
    void aCardWithoutRoomForEveryVariantSaysHowManyItLeavesOut() {
        Judged run = SampleRuns.empty();
        Entry many = card(Stream.generate(() -> run).limit(9).toArray(Judged[]::new));
        assertThat(many.shown()).hasSize(5);
        SiteView site = new SiteView(
                "0.1.0",
                SiteView.INDEX,
                SiteView.INDEX,
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                SiteView.families(List.of(many)),
                Map.of(),
                List.of());
        assertThat(ReportPage.html(site, "")).contains("<a href=\"sample.html\">and 4 more</a>");
        assertThat(card(run, run, run, run, run, run).shown()).hasSize(6);
    }

    private static Entry card(Judged... variants) {
        return Entry.of("raft", "", List.of(), PageView.of(SampleRuns.report(variants)));
    }
}
