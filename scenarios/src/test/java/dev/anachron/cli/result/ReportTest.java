package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored result is rendered again without a run. */
@Tag("long")
class ReportTest {
    /** A result without pictures, run once. */
    @TempDir
    private static Path shared;

    @TempDir
    private Path folder;

    @BeforeAll
    static void run() {
        assertThat(run(shared.resolve("result"), "--charts", "none").err())
                .doesNotContain("anachron:");
    }

    @Test
    void theSameResultRenderedAgainHasTheSameBytes() throws Exception {
        String some = "latency,state,timeline";
        Path result = folder.resolve("result");
        Ran first = run(
                result, "--variant", "roaming", "--variant", "sticky", "--charts", some, "--svg");
        assertThat(first.err()).doesNotContain("anachron:");
        SortedMap<String, String> before = digests(result);
        assertThat(before.keySet())
                .contains("report.html", "report.json", "charts/latency-by-variant.png")
                .contains("roaming/charts/latency.png", "roaming/charts/latency.svg")
                .contains("roaming/charts/state.png", "roaming/charts/state.svg")
                .contains("roaming/charts/timeline.svg");
        deletePictures(result);
        assertThat(digests(result)).isNotEqualTo(before);

        Ran ran = Ran.of("report", result.toString(), "--charts", some, "--svg");
        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).isEqualTo("Report: " + result.resolve("report.html") + "\n");
        assertThat(ran.code()).isZero();
        assertThat(digests(result)).isEqualTo(before);
    }

    @Test
    void byDefaultFewPicturesAreDrawnAndTheOthersCanFollowWithoutARun() throws Exception {
        Path few = folder.resolve("few");
        Path all = folder.resolve("all");
        run(few, "--variant", "roaming", "--variant", "sticky");
        run(all, "--variant", "roaming", "--variant", "sticky", "--charts", "all");

        assertThat(charts(few))
                .filteredOn(file -> !file.startsWith("charts/slide-"))
                .containsOnly(
                        "charts/overview.png",
                        "charts/why.png",
                        "charts/side-by-side.png",
                        "roaming/charts/latency.png",
                        "roaming/charts/latency-2.png",
                        "roaming/charts/staleness.png",
                        "sticky/charts/latency.png",
                        "sticky/charts/latency-2.png",
                        "sticky/charts/staleness.png");
        assertThat(charts(all))
                .contains(
                        "charts/contact-sheet.png",
                        "charts/latency-by-variant.png",
                        "roaming/charts/messages.png");

        Ran.of("report", few.toString(), "--charts", "all");
        assertThat(digests(few)).isEqualTo(digests(all));

        assertThat(Ran.of("report", few.toString()).code()).isZero();
        assertThat(digests(few)).as("nothing is deleted").isEqualTo(digests(all));
    }

    @Test
    void svgAloneAddsTheDefaultPicturesAndTheTimelines() throws Exception {
        Path result = result("result");

        Ran.of("report", result.toString(), "--svg");

        assertThat(charts(result))
                .filteredOn(file -> file.startsWith("sticky/") && !file.contains("-close"))
                .extracting(file -> Path.of(file).getFileName().toString())
                .containsOnly(
                        "latency.png",
                        "latency-2.png",
                        "latency.svg",
                        "latency-2.svg",
                        "staleness.png",
                        "staleness.svg",
                        "timeline.svg");
    }

    @Test
    void aRunWithOddsHasTheirChart() {
        Path result = folder.resolve("odds");

        run(result, "--variant", "roaming", "--odds");

        assertThat(result.resolve("charts/odds.png")).exists();
    }

    @Test
    void onlyTheChosenChartsAreWritten() throws Exception {
        Path result = result("result");
        Ran.of("report", result.toString(), "--charts", "latency,staleness");
        assertThat(charts(result))
                .containsOnly(
                        "charts/latency-by-variant.png",
                        "charts/staleness-by-variant.png",
                        "roaming/charts/latency.png",
                        "roaming/charts/latency-2.png",
                        "roaming/charts/staleness.png",
                        "sticky/charts/latency.png",
                        "sticky/charts/latency-2.png",
                        "sticky/charts/staleness.png",
                        "version-token/charts/latency.png",
                        "version-token/charts/latency-2.png",
                        "version-token/charts/staleness.png");
        assertThat(charts(shared)).isEmpty();
    }

    @Test
    void picturesOfAnEarlierChoiceStay() throws Exception {
        Path result = result("result");
        Ran.of("report", result.toString(), "--charts", "latency,timeline", "--svg");
        Files.writeString(result.resolve("sticky/charts/notes.txt"), "dear");
        SortedMap<String, String> before = digests(result);
        for (String choice : List.of("latency", "none")) {
            assertThat(Ran.of("report", result.toString(), "--charts", choice).code())
                    .isZero();
            assertThat(digests(result)).isEqualTo(before);
        }
    }

    @Test
    void nothingIsWrittenWhereAFileStandsInTheWay() throws Exception {
        Path result = result("result");
        Files.writeString(result.resolve("version-token/charts"), "in the way");
        SortedMap<String, String> before = digests(result);
        Ran ran = Ran.of("report", result.toString(), "--charts", "latency");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err())
                .startsWith("anachron: cannot write " + result)
                .contains("charts is a file");
        assertThat(digests(result)).isEqualTo(before);
    }

    @Test
    void aStoredPageMayComeFromAnybody() throws Exception {
        Path result = result("result");
        Path data = result.resolve("report.json");
        String whole = Files.readString(data);
        String why = ": holds drawings that no Anachron made";
        for (String mischief : List.of(
                "<meta http-equiv=refresh content=0>",
                "<path onclick=\\\"alert(1)\\\"/>",
                "<a href=\\\"javascript:alert(1)\\\">",
                "<script>alert(1)</script>",
                "<img src=x")) {
            Files.writeString(data, whole.replace("</svg>\"", mischief + "</svg>\""));
            assertRefused(data + why, "");
        }
        Files.writeString(data, whole.replaceFirst("\"film\":\"", "$0</script><script>"));
        assertRefused(data + why, "");
        Files.writeString(data, whole.replaceFirst("\"faults\":\\[", "$0null,"));
        assertRefused(data + ":1:", ": is damaged, or another Anachron wrote it");
        Files.writeString(data, whole.replace("\"roaming\"", "\"../roaming\""));
        Path said = result.resolve("result.json");
        Files.writeString(said, Files.readString(said).replace("\"roaming\"", "\"../roaming\""));
        assertRefused(said + ": has a variant called '../roaming', which is no name", "");
    }

    @Test
    void whatIsWrongIsSaidInPlainWords() throws Exception {
        Path result = result("result");
        assertRefused(
                "there is no chart 'latncy'", "did you mean 'latency'?", "--charts", "latncy");
        assertRefused("--charts none stands alone", "", "--charts", "none,latency");
        Path data = result.resolve("report.json");
        String whole = Files.readString(data);
        Files.writeString(data, whole.substring(0, whole.length() / 2));
        assertRefused(data + ":1:", ": is damaged, or another Anachron wrote it");
        Files.writeString(data, whole.replaceFirst("\"format\":\\d+", "\"format\":999"));
        assertRefused(data + ": is not of format ", "run the scenario again");
        Files.writeString(data, whole.replaceFirst("\"hash\":\"..", "\"hash\":\"00"));
        assertRefused(data + ": is of another run than result.json", "");
        Files.delete(data);
        assertRefused(data + ": there is no such file", "");
    }

    @Test
    void severalResultsMakeOnePage() throws Exception {
        Path first = result("first");
        Path second = folder.resolve("second");
        run(second, "--charts", "none", "--seed", "9");
        Path page = folder.resolve("page.html");
        Ran ran = Ran.of("report", first.toString(), second.toString(), "--out", page.toString());
        assertThat(ran.code()).isZero();
        assertThat(Files.readString(page))
                .contains("A · monotonic-reads, seed 11", "B · monotonic-reads, seed 9")
                .contains("A · sticky", "B · sticky")
                .doesNotContain("Where they part");
        assertThat(Ran.of("report", first.toString(), second.toString()).err())
                .startsWith("anachron: several results make one page; say --out FILE");

        String text = Ran.of("compare", first.toString(), second.toString()).out();
        Path compared = folder.resolve("compared.html");
        Ran comparing = Ran.of(
                "compare", first.toString(), second.toString(), "--out", compared.toString());
        assertThat(comparing.code()).isEqualTo(1);
        assertThat(comparing.out()).isEqualTo(text + "Report: " + compared + "\n");
        assertThat(Files.readString(compared))
                .contains(
                        "They first differ at 0.004547041s",
                        "first differs from A · roaming",
                        "seed: 11 → 9");
        assertThat(Ran.of("compare", first.toString(), "--open").err())
                .startsWith("anachron: --open needs a page: say --out FILE");
    }

    @Test
    void aPageOfItsOwnIsThePageOfTheResult() throws Exception {
        Path result = result("result");
        Path page = folder.resolve("page.html");
        assertThat(Ran.of("report", result.toString(), "--out", page.toString()).code())
                .isZero();
        assertThat(page).hasSameBinaryContentAs(result.resolve("report.html"));
        assertThat(charts(result)).isEmpty();
    }

    private void assertRefused(String what, String more, String... arguments) {
        List<String> words =
                new ArrayList<>(List.of("report", folder.resolve("result").toString()));
        words.addAll(List.of(arguments));
        Ran ran = Ran.of(words.toArray(String[]::new));
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).startsWith("anachron: " + what).contains(more);
    }

    private static Ran run(Path result, String... more) {
        List<String> words =
                new ArrayList<>(List.of("run", "monotonic-reads", "--out", result.toString()));
        words.addAll(List.of(more));
        return Ran.of(words.toArray(String[]::new));
    }

    /** One of its own, to be changed. */
    private Path result(String name) throws IOException {
        Path from = shared.resolve("result");
        Path to = folder.resolve(name);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }

    private static void deletePictures(Path result) throws IOException {
        for (String picture : charts(result)) {
            Files.delete(result.resolve(picture));
        }
        Files.delete(result.resolve("report.html"));
    }

    private static List<String> charts(Path result) throws IOException {
        try (Stream<Path> files = Files.walk(result)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> result.relativize(file).toString())
                    .filter(file -> file.contains("charts"))
                    .toList();
        }
    }

    private static SortedMap<String, String> digests(Path result) throws Exception {
        SortedMap<String, String> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(result)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                digests.put(
                        result.relativize(file).toString(), new BigInteger(1, sum).toString(16));
            }
        }
        return digests;
    }
}
