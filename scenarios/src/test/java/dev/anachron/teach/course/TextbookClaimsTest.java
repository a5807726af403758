package dev.anachron.teach.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.page.SiteView.Entry;
import dev.anachron.page.SiteView.Link;
import dev.anachron.page.SiteView.Saying;
import dev.anachron.page.SiteView.Thumbnail;
import dev.anachron.page.VariantRow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextbookClaimsTest {
    private static final List<Entry> ENTRIES =
            List.of(entry("pbs"), entry("majority-vote", "vote", "newest"));

    @Test
    void aRowLeadsToTheScenariosThatTheSiteHas() {
        String page = """
                # Texts
                ## Quorums
                | the text says | run | what comes out |
                |---|---|---|
                | A *quorum* read takes `x`. | `majority-vote`, variant `vote` | [Old](a.md) ones win. |
                | Something else. | `elsewhere` | Nothing. |

                | the text describes | run |
                |---|---|
                | 1 | `pbs` |
                """;
        assertThat(TextbookClaims.in(page, ENTRIES))
                .containsExactly(new Saying(
                        "A quorum read takes x.",
                        List.of(new Link("majority-vote", "majority-vote.html")),
                        "Old ones win."));
    }

    @Test
    void aCommandLeadsToTheVariantsThatItNames() {
        String page = """
                | the text says | run |
                |---|---|
                | Both | `anachron run majority-vote --variant newest`, `anachron run pbs` |
                | An unknown one | `anachron run majority-vote --variant pbs` |
                """;
        assertThat(TextbookClaims.in(page, ENTRIES))
                .extracting(Saying::links)
                .containsExactly(
                        List.of(
                                new Link("majority-vote, newest", "majority-vote.html#newest"),
                                new Link("pbs", "pbs.html")),
                        List.of(new Link("majority-vote", "majority-vote.html")));
    }

    /** Also after the page has got another form. */
    @Test
    void thePageOnTextbooksCanBeRead() throws Exception {
        String page = Files.readString(Path.of("../docs/reference/textbooks.md"));
        assertThat(TextbookClaims.in(page, ENTRIES)).isNotEmpty();
    }

    private static Entry entry(String name, String... variants) {
        return new Entry(
                name + ".html",
                "quorum",
                "",
                name,
                "",
                "",
                "",
                "1",
                List.of(),
                Arrays.stream(variants).map(TextbookClaimsTest::verdict).toList(),
                new Thumbnail("", "", ""));
    }

    private static VariantRow verdict(String variant) {
        return new VariantRow(
                variant,
                variant,
                "",
                List.of(),
                List.of(),
                List.of(),
                new VariantHeadline("", "", "", ""),
                false);
    }
}
