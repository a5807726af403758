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

/** What a reader sees of a page before scrolling: the question, the answer, and the moments that explain it. */
@Tag("long-16")
class FirstScreenTest {
    private static final Pattern TAGS = Pattern.compile("<[^>]+>");
    private static final Pattern CAPTION = Pattern.compile("<li>(.*?)</li>");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            dethroned-leader | 265 old answers               | n3 is elected leader; c2 writes 92 at n3; c1 reads 81 from n2: old!
            monotonic-reads  | 9 answers older than before   | c1 adds 1 at n2; c2 reads 7 from n2; c2 reads 6 from n3: older than before!
            quorum-overlap   | 15 answers older than before  | c1 asks to write 3; c3 reads 3 from n5; c3 reads 2 from n5: older than before!
            gc-pause-lock    | 1 lost update                 | c1 gets the lock; c2 gets the lock; c2 writes 9 at storage; c1 writes 9 at storage too late!
            write-skew       | 1 transaction not isolated    | alice sees alice=1 bob=1, writes alice=0; bob sees alice=1 bob=1, writes bob=0 not isolated!
            one-way-link     | no answer for 5 s             | c2 gets no answer for 5 s
            roblox-2021      | no answer for 25 s            | c1 gets no answer for 25 s
            long-fork        | 1 transaction not isolated    | anna writes bern-x=1; carl sees bern-x=1 rome-y=0; ben writes rome-y=1; dora sees bern-x=0 rome-y=1 not isolated!
            duelling-proposers | no answer                   | c1 asks to write 1; c3 asks to write 3; n1 and n3 both become proposer; c1 is not told that it is done
            concurrent-writers | 1 answer with several values | dave writes 2 at n1; bob writes 3 at n2; reader reads 2 + 3 from n3: several values!
            merged-likes     | 101 lost additions            | both are told 1: bob’s addition is gone!; ada adds 1 at n1
            retried-command  | 1 answer that fits no order   | c1 asks to add 1; c2 reads 31 from n1: fits no order!; c1 adds 1 at n1
            blocked-coordinator | waits 3.6 s                | anna begins a transaction; ben begins a transaction; ben sees rome-ben=100 rome-carl=100, writes rome-ben=90 rome-carl=110 after a long wait!
            lww-clock-skew   | 119 lost writes               | c2 writes 4 at n1; 4 stays: c2’s write of 6 is gone!
            merged-cart      | 23 deleted items back         | bob removes "eggs" at n3; n3 merges n2’s copy, which still has "eggs"; dave reads: "eggs" is back again!
            like-counter     | 17 lost additions             | both are told 20: c2’s addition is gone!
            two-primaries    | 76 lost additions             | bob adds 1 at n2; ada adds 1 at n1; bob adds 1 at n2; n1 overwrites 1 with 2: ada’s addition is gone!
            """)
    void thePictureShowsWhatWentWrongAndWhy(String scenario, String count, String captions)
            throws IOException {
        String page = page(scenario);
        String screen = page.substring(page.indexOf("<header"), page.indexOf("<nav"));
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

    /** A cut is drawn only while it lasts: c1's write still went through, and its read did not. */
    @Test
    void thePictureShowsACutOnlyWhileItLasts() throws IOException {
        String page = page("sloppy-quorum");
        String figure =
                page.substring(page.indexOf("<figure class=\"glance\""), page.indexOf("<ol>"));
        int above = 1;
        int twoOfThreeMoments = 2;
        int wideAndNarrow = 2;
        assertThat(figure.split("class=\"tape\"", -1).length - 1)
                .isEqualTo(wideAndNarrow * (above + twoOfThreeMoments));
    }

    @Test
    void thePictureShowsWrongClocks() throws IOException {
        assertThat(page("slow-clock-primary")).contains(">clock 3 s slow<");
    }

    /** A newcomer needs to know why a value is where it is, and what the words mean. */
    @Test
    void thePictureShowsHowValuesSpreadAndExplainsItsWords() throws IOException {
        String page = page("quorum-overlap");
        String screen = page.substring(page.indexOf("<header"), page.indexOf("<nav"));
        assertThat(screen)
                .contains(">3<", "has 2; 3 comes 29 ms later")
                .contains(
                        "A quorum is a group of nodes",
                        "With ABD, a replica",
                        "N is the number of copies");
        assertThat(screen.indexOf("A quorum is")).isLessThan(screen.indexOf("<svg"));
    }

    private String page(String scenario) throws IOException {
        Path result = folder.resolve("result");
        Ran ran = Ran.of("run", scenario, "--charts", "none", "--out", result.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        return Files.readString(result.resolve("report.html"));
    }
}
