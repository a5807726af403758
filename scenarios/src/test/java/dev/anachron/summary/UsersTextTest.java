package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;

/**
 * Each text that a user can write stays text in the page, also after the glossary has passed over
 * it.
 */
class UsersTextTest {
    private static final String SCENARIO = """
        name: TEXT
        question: TEXT
        story: TEXT
        base-story: TEXT
        duration: 1s
        cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
        clients: [{ name: ann, sees: [n1] }, { name: ben, sees: [n3] }]
        faults: [{ at: 100ms, for: 500ms, partition: [[n1, n2], [n3]] }]
        script:
          - { at: 200ms, client: ann, write: { x: TEXT }, note: TEXT }
          - { at: 300ms, client: ben, read: x, note: TEXT }
        knobs: [{ path: faults.1.for, label: TEXT, range: 100ms..800ms }]
        answer: [TEXT]
        questions: [{ ask: TEXT, choices: [TEXT, Other], answer: Other, reason: TEXT }]
        published: { source: TEXT, latency.read.mean: 2ms }
        expect: { linearizable: violated }
        variants:
          healed: { story: TEXT, faults: none, expect: { linearizable: holds } }
        """;

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(
                        "<",
                        ">",
                        "&",
                        "\"",
                        "'",
                        "\">",
                        "'>",
                        "<mark>",
                        "</script>",
                        "<!--",
                        "&lt;",
                        "\" evil=\"",
                        "İİİ",
                        " quorum ",
                        " stale ",
                        " R + W > N ",
                        " linearizable ")
                .list()
                .ofMinSize(3)
                .ofMaxSize(6)
                .map(pieces -> "Is " + String.join("", pieces) + " > a lease?");
    }

    @Property(tries = 12, seed = "124")
    void textStaysText(@ForAll("texts") String text) throws Exception {
        String scenario = SCENARIO.replace("TEXT", "'" + text.replace("'", "''") + "'");
        Parser parser = Parser.htmlParser().setTrackErrors(1);
        Document page = Jsoup.parse(html(scenario), parser);
        String shown = text.replaceAll(" +", " ");
        assertThat(parser.getErrors()).isEmpty();
        assertThat(page.select("mark, [evil]")).isEmpty();
        assertThat(page.body().ownText()).isEmpty();
        assertThat(page.select("header.answer").attr("data-opening")).isEqualTo(text);
        assertThat(List.of("h1", "header .lead"))
                .allSatisfy(place -> assertThat(page.select(place).text()).isEqualTo(shown));
        assertThat(page.select(".remedies a").eachAttr("title")).containsOnly(text);
        assertThat(page.select("dfn").eachText()).allMatch(term -> term.matches("[\\w +=]+"));
    }

    private static String html(String scenario) throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "users-text"));
        Path file = Files.writeString(folder.resolve("scenario.yaml"), scenario);
        Path out = Files.createTempDirectory(folder, "result");
        Ran ran = Ran.of("run", file.toString(), "--out", out.toString(), "--charts", "none");
        assertThat(ran.code()).as(ran.err()).isZero();
        return Files.readString(out.resolve("report.html"));
    }
}
