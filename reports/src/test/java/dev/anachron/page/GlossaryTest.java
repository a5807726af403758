package dev.anachron.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Words are explained once, where a reader meets them first. */
class GlossaryTest {
    private static final String LEASE = "<dfn class=\"term\" tabindex=\"0\""
            + " data-meaning=\"A lease lets a leader or the holder of a lock act alone for a fixed time.\">";

    @Test
    void theFirstOfEachTermIsExplained() {
        assertThat(Glossary.explained("<p>A Lease. Another lease.</p>"))
                .isEqualTo("<p>A " + LEASE + "Lease</dfn>. Another lease.</p>");
    }

    @Test
    void namesCodeDrawingsAndLinksStayAsTheyAre() {
        String html = "<p>‘lease’ lease-drift cluster.lease released <code>lease</code></p>"
                + "<a href=\"#lease\">lease</a><svg><text>lease</text></svg>";
        assertThat(Glossary.explained(html)).isEqualTo(html);
    }

    @Test
    void aPageExplainsItsWordsOnce() {
        String html = ReportPage.html(SampleReport.PAGE);
        for (String meaning : new String[] {"A store is linearizable", "Virtual time is"}) {
            assertThat(html.split(meaning, -1)).as(meaning).hasSize(2);
        }
        assertThat(ReportPage.body(SampleReport.PAGE)).contains("data-meaning=\"Virtual time is");
    }

    @Test
    void theDocumentationHasTheSameWords() throws Exception {
        String page = Files.readString(Path.of("../docs/reference/glossary.md"));
        assertThat(Glossary.TERMS)
                .allSatisfy(term -> assertThat(page).contains("| " + term.meaning() + " |"));
    }
}
