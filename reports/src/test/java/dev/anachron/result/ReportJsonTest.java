package dev.anachron.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.view.chart.SampleElections;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.report.content.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class ReportJsonTest {
    @TempDir
    private Path folder;

    static Stream<Report> reports() {
        return Stream.of(
                SampleRuns.report(SampleRuns.busy()),
                SampleRuns.report(SampleRuns.empty()),
                SampleRuns.report(SampleRuns.wrongClocks()),
                SampleElections.elections(),
                SampleElections.manyElections());
    }

    @ParameterizedTest
    @MethodSource("reports")
    void aPageThatWasStoredIsThePage(Report report) throws Exception {
        PageView page = PageView.of(report);
        PageView stored = read(PageDataWriter.content(page, "").text(), of(page));
        assertThat(stored).isEqualTo(page);
        assertThat(ReportPage.html(stored, "", ReportPage.Place.NONE, false))
                .isEqualTo(ReportPage.html(page, "", ReportPage.Place.NONE, false));
    }

    /** Whatever is in it, it stays inside its element. */
    @Test
    void thePagesRequestIsKept() throws Exception {
        PageView page = PageView.of(Example.report("base"));
        String request = "{ \"yaml\": \"</script><b>\" }";
        Files.writeString(
                folder.resolve("report.json"),
                PageDataWriter.content(page, request).text());
        ReportJson.Stored stored = ReportJson.stored(result(of(page)));
        assertThat(stored.request()).isEqualTo(request);
        assertThat(ReportPage.html(stored.page(), stored.request(), ReportPage.Place.NONE, false))
                .contains("data-request>{ \"yaml\": \"\\u003c/script>\\u003cb>\" }</script>");
    }

    @Test
    void everyFileIsRenderedAgainWithTheSameBytes() throws Exception {
        var report = Example.report("base", "lease");
        var files = ResultFiles.ofRuns(report, TEXTS);
        files.putAll(ResultFiles.ofPage(report, "", EVERYTHING));
        PageView stored =
                read(text(files, "report.json"), of(PageView.of(Example.report("base", "lease"))));
        assertThat(bytes(RenderedFiles.of(stored, "", EVERYTHING)))
                .containsKeys("report.html", "charts/contact-sheet.png", "base/charts/latency.png")
                .containsKeys("lease/charts/latency.svg", "lease/charts/timeline.svg")
                .satisfies(again -> assertThat(bytes(files)).containsAllEntriesOf(again));
    }

    /** Earlier formats may have every key of format 9. */
    @ParameterizedTest
    @MethodSource("reports")
    void theMigrationKeepsAWholePage(Report report) throws Exception {
        PageView page = PageView.of(report);
        String text = PageDataWriter.content(page, "").text();
        assertThat(text).startsWith("{\"format\":9,");
        for (String format : List.of("4", "5", "6", "7", "8")) {
            assertThat(read(text.replaceFirst("9", format), of(page))).isEqualTo(page);
        }
    }

    @Test
    void todaysFormatGetsNoDefaults() {
        PageView page = PageView.of(Example.report("base"));
        String text = PageDataWriter.content(page, "").text().replace(",\"origin\":\"FILE\"", "");
        assertThatThrownBy(() -> read(text, of(page))).hasMessageContaining("is damaged");
    }

    @Test
    void aTableWhoseMarksAreTooFewIsDamaged() throws Exception {
        PageView page = PageView.of(Example.report("base"));
        String parts = "\"table\":{\"parts\":[";
        String table =
                "{'headings':['a'],'rows':[['b']],'texts':0,'marks':{'kinds':['WORDS'],'harm':[[]]}},";
        String whole = PageDataWriter.content(page, "")
                .text()
                .replace(parts, parts + table.replace('\'', '"'))
                .replace("}},]", "}}]");
        assertThat(read(whole, of(page)).table().parts()).isNotEmpty();
        String damaged = whole.replace("[\"WORDS\"]", "[]");
        assertThatThrownBy(() -> read(damaged, of(page))).hasMessageContaining("is damaged");
    }

    @Test
    void aFullDiskIsNoFaultOfTheProgram() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        Content content = PageDataWriter.content(PageView.of(Example.report("base")), "");
        assertThatThrownBy(() -> content.writeTo(full))
                .isInstanceOf(IOException.class)
                .hasMessage("No space left on device");
    }

    /** Java 17 itself writes 2 to the power of -44 with one digit more. */
    @Test
    void aNumberHasTheSameDigitsOnEveryJava() {
        assertThat(PageDataWriter.line(new Series.Vertex(0.5, StrictMath.pow(2, -44)))
                        .text()
                        .strip())
                .isEqualTo("[0.5,5.684341886080802E-14]");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nothing               |                             | report.json: is not of format 4",
                "another format        | {'format':1,'page':{}}      | report.json: is not of format 4",
                "no page               | {'format':4}                | report.json: is not of format 4",
                "an empty page         | {'format':9,'page':{}}      | report.json:1:21: is damaged",
                "something else        | {'format':9,'page':{'a':1}} | report.json:1:26: is damaged",
                "empty in format 4     | {'format':4,'page':{}}      | report.json: is damaged",
                "no JSON               | <html>                      | report.json:1:1: is damaged",
                "cut short             | {'format':4,'page':{'       | report.json:1:22: is damaged",
                "only a null           | {'format':4,'page':null}    | report.json: holds no page",
            })
    void whatIsDamagedOrOlderIsToldInPlainWords(String what, @Nullable String text, String why) {
        String json = text == null ? "" : text.replace('\'', '"');
        assertThatThrownBy(() -> read(json, List.of()))
                .isInstanceOf(DamagedResultException.class)
                .hasMessageStartingWith(folder.resolve(why).toString());
    }

    @Test
    void thePageOfAnotherRunIsRefused() {
        PageView page = PageView.of(Example.report("base"));
        assertThatThrownBy(() -> read(PageDataWriter.content(page, "").text(), List.of()))
                .isInstanceOf(DamagedResultException.class)
                .hasMessageEndingWith("is of another run than result.json");
    }

    @Test
    void aResultWithoutAPageSaysWhereItComesFrom() {
        assertThatThrownBy(() -> ReportJson.read(result(List.of())))
                .isInstanceOf(DamagedResultException.class)
                .hasMessageContaining("there is no such file")
                .hasMessageContaining("--no-report");
    }

    private static List<StoredResult.Variant> of(PageView page) {
        return page.variants().stream()
                .map(variant -> new StoredResult.Variant(
                        variant.row().name(),
                        variant.hash(),
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeMap<>()))
                .toList();
    }

    private static String text(SortedMap<String, Content> files, String path) {
        return Objects.requireNonNull(files.get(path)).text();
    }

    private static Map<String, ByteBuffer> bytes(SortedMap<String, Content> files) {
        Map<String, ByteBuffer> bytes = new TreeMap<>();
        files.forEach((path, content) -> bytes.put(path, ByteBuffer.wrap(content.bytes())));
        return bytes;
    }

    private PageView read(String text, List<StoredResult.Variant> variants) throws Exception {
        Files.writeString(folder.resolve("report.json"), text);
        return ReportJson.read(result(variants));
    }

    private StoredResult result(List<StoredResult.Variant> variants) {
        return new StoredResult(folder, "0.1.0", "dethroned-leader", 7, variants, List.of());
    }

    private static final Rendering EVERYTHING = new Rendering(true, Rendering.names(), true, false);
    private static final ScenarioTexts TEXTS =
            new ScenarioTexts("all", Map.of("base", "b", "lease", "l"));
}
