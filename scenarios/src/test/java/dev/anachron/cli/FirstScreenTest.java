package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a reader sees of a page before scrolling: the question, the answer, and the moments that
 * explain it.
 */
@Tag("long")
class FirstScreenTest {
    private static final Pattern TAGS = Pattern.compile("<[^>]+>");
    private static final Pattern CAPTION = Pattern.compile("<li>(.*?)</li>");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            dethroned-leader | 415 stale reads               | n1 is elected leader; c2 writes 3 at n1; c1 reads 2 from n2: old!
            monotonic-reads  | 7 answers older than before   | c1 adds 1 at n2; c2 reads 3 from n2; c2 reads 2 from n3: went back!
            gc-pause-lock    | 1 lost update                 | c1 gets the lock; c2 gets the lock; c2 writes 9 at storage; c1 writes 9 at storage too late!
            concurrent-writers | 1 answer with several values | `dave writes 2 at n1; bob writes 3 at n2; reader reads 2 | 3 from n3: several values!`
            async-failover   | 14 lost writes                | c1 writes 136 at n1; n1 crashes; n2 takes over without 136; n1 drops 136: gone!
            """)
    void thePictureShowsWhatWentWrongAndWhy(String scenario, String count, String captions)
            throws IOException {
        String page = page(scenario);
        String screen = page.substring(page.indexOf("<header"), page.indexOf("</header>"));
        assertThat(screen).contains("<svg", ">" + count + "<");
        String list = screen.substring(screen.indexOf("<ol>"), screen.indexOf("</ol>"));
        List<String> told = CAPTION.matcher(list)
                .results()
                .map(one -> TAGS.matcher(one.group(1))
                        .replaceAll("")
                        .replace("&#39;", "'")
                        .replace("&#34;", "\""))
                .toList();
        assertThat(String.join("; ", told)).isEqualTo(captions);
        assertThat(screen.split("class=\"number\"", -1).length - 1)
                .as("moments in the pictures for wide and for narrow screens")
                .isIn(0, 2 * told.size());
        assertThat(TAGS.matcher(screen).replaceAll(" ")).doesNotContainPattern("\\w…");
    }

    @ParameterizedTest
    @ValueSource(strings = {"write-skew", "figure-eight", "lww-clock-skew", "one-way-link"})
    void otherSubjectsHaveADiagramThatAStoredResultKeeps(String scenario) throws IOException {
        String page = page(scenario);
        Path result = folder.resolve("result");

        assertThat(page.substring(page.indexOf("<header"), page.indexOf("</header>")))
                .contains("class=\"diagram wide\"");
        assertThat(Ran.of("report", result.toString(), "--charts", "why").code())
                .isZero();
        assertThat(result.resolve("charts/why.png")).exists();
    }

    @Test
    void thePictureShowsWrongClocks() throws IOException {
        assertThat(page("dethroned-leader")).containsPattern(">clock [0-9.]+ m?s slow<");
    }

    /** A newcomer needs to know what the words mean. */
    @Test
    void wordsAreExplainedInTheHeader() throws IOException {
        String page = page("quorum-overlap");
        String screen = page.substring(page.indexOf("<header"), page.indexOf("</header>"));
        assertThat(screen)
                .contains(
                        "A quorum is a group of nodes",
                        "With ABD, a replica",
                        "N is the number of copies");
    }

    private String page(String scenario) throws IOException {
        Path result = folder.resolve("result");
        Ran ran = Ran.of("run", scenario, "--charts", "none", "--out", result.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        return Files.readString(result.resolve("report.html"));
    }
}
