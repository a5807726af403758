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

/** Pictures of states, elections and staleness say nothing false, and drop nothing. */
@Tag("long")
class StateSlidesTest {
    private static final String CONCURRENT = """
                duration: 1s
                cluster: { protocol: quorum, nodes: [A, B], settings: { versions: vector-clock, write-quorum: 1, read-quorum: 2 } }
                clients: [{ name: ann, sees: A }, { name: ben, sees: B }]
                faults: [{ at: 50ms, for: 400ms, partition: [[A], [B]] }]
                script:
                  - { at: 100ms, client: ann, write: { k: tea } }
                  - { at: 200ms, client: ben, write: { k: jam } }
                  - { at: 600ms, client: ann, read: k }
                slides: [{ state: [300ms] }]
                """;
    private static final String VALUE = """
                duration: 1s
                cluster: { protocol: quorum, nodes: [A] }
                clients: [{ name: ann }]
                script: [{ at: 100ms, client: ann, write: { status: out for delivery } }]
                slides: [{ state: [200ms, 300ms, 400ms] }]
                """;

    @TempDir
    Path folder;

    private String picture(String scenario, String charts, String name) throws IOException {
        Path out = folder.resolve("out");
        Ran.of("run", scenario, "--charts", charts, "--svg", "--out", out.toString());
        return Files.readString(out.resolve("charts").resolve(name + ".svg"));
    }

    private String slide(String yaml) throws IOException {
        return picture(
                Files.writeString(folder.resolve("s.yaml"), yaml).toString(), "slides", "slide-1");
    }

    /** The visible texts, without the description for screen readers. */
    private static List<String> texts(String svg) {
        return found(svg, "<text[^>]*>([^<]*)<").stream()
                .map(text -> text.replace("&quot;", "\""))
                .toList();
    }

    private static List<String> found(String svg, String pattern) {
        return Pattern.compile(pattern)
                .matcher(svg)
                .results()
                .map(one -> one.group(1))
                .toList();
    }

    @Test
    void onlyTheLastWriteThatWinsIsTheNewest() throws IOException {
        assertThat(texts(slide(CONCURRENT)))
                .contains("k = \"tea\"", "k = \"jam\"")
                .doesNotContain("the newest version", "all versions");
        assertThat(texts(slide(CONCURRENT.replace("vector-clock", "last-write-wins"))))
                .contains("the newest version");
    }

    @Test
    void aHintIsShownWhileItIsKept() throws IOException {
        assertThat(texts(slide("""
                duration: 2s
                cluster: { protocol: quorum, nodes: [A, B, D, C], settings: { replicas: 3, write-quorum: 3, sloppy: true } }
                clients: [{ name: ann }]
                script: [{ at: 200ms, client: ann, asks: B, write: { cart: milk } }]
                faults: [{ at: 100ms, for: 600ms, crash: A }]
                slides:
                  - { state: [500ms, 1900ms] }
                """))).containsOnlyOnce("hint for A", "no data");
    }

    @Test
    void aValueIsWholeOrVisiblyShortened() throws IOException {
        assertThat(texts(slide(VALUE))).contains("status = \"out for delivery\"");
        assertThat(texts(slide(VALUE.replace("delivery", "delivery ".repeat(12)))))
                .anyMatch(text -> text.startsWith("status = \"out"))
                .anyMatch(text -> text.matches("delivery.*….*\""));
    }

    @Test
    void aSnapshotFillsThePlacesOfItsEntries() throws IOException {
        assertThat(texts(slide("""
                duration: 1s
                cluster: { protocol: raft, nodes: [S1], settings: { snapshot-every: 5, preferred-starts: true } }
                clients: [{ name: c }]
                script:
                  - { at: 100ms, client: c, write: { x: 3 } }
                  - { at: 200ms, client: c, write: { y: 1 } }
                  - { at: 300ms, client: c, write: { y: 9 } }
                  - { at: 400ms, client: c, write: { x: 0 } }
                  - { at: 500ms, client: c, write: { y: 7 } }
                  - { at: 600ms, client: c, write: { x: 5 } }
                slides: [{ state: [350ms, 700ms] }]
                """))).filteredOn("snapshot"::equals).hasSize(5);
    }

    @Test
    void variantsShareTheirColumnsAndLogsAreWhole() throws IOException {
        String yaml = """
                duration: 200ms
                cluster:
                  protocol: raft
                  nodes: [S1, S2, S3]
                  settings: { election-timeout: 10s..20s }
                  logs: { S1: [1, 1, 1, 1, 1, 1, 1, 2], S2: [1, 1, 1, 1, 1, 1, 1, 3, 3, 3, 3], S3: [1, 1, 1, 1, 1, 1, 1] }
                faults: [{ at: 10ms, crash: S2 }, { at: 50ms, timeout: S1 }]
                base: s1
                variants: { s2: { faults: [{ at: 50ms, timeout: S2 }] } }
                slides: [{ state: [190ms], variants: [s1, s2] }]
                """;
        String svg = slide(yaml);
        assertThat(texts(svg))
                .contains("1@1", "12@4", "term 4")
                .noneMatch(text -> text.contains("variant ‘s1’"));
        assertThat(String.join(" ", texts(svg))).contains("each entry shows index@term");
        String longer = slide(yaml.replace("[1, ", "[" + "1, ".repeat(11)));
        assertThat(found(longer, "<text[^>]* x=\"([^\"]*)\"[^>]*>17@1<"))
                .hasSize(6)
                .containsOnly(
                        found(longer, "<text[^>]* x=\"([^\"]*)\"[^>]*>17@1<").get(0));
    }

    @Test
    void aSmallLogHasLettersForAHall() throws IOException {
        for (boolean bare : List.of(false, true)) {
            String svg = slide("""
                    duration: 100ms
                    cluster: { protocol: raft, nodes: 4, logs: { n1: [1, 1, 1, 1, 2] } }
                    slides: [{ state: [50ms], bare: BARE }]
                    """.replace("BARE", "" + bare));
            double width =
                    Double.parseDouble(found(svg, "viewBox=\"0 0 ([0-9.]+)").get(0));
            double size = Double.parseDouble(
                    found(svg, "font-size=\"([0-9.]+)\"[^>]*>5@2<").get(0));
            assertThat(size * (bare ? 888 : 960) / width).as("points").isGreaterThan(17);
        }
    }

    @Test
    void rivalsAskForVotesFromTheSameMoment() throws IOException {
        List<String> places = found(
                picture("split-vote", "why", "why"),
                "<text[^>]* x=\"([^\"]*)\"[^>]*>asks for votes<");
        assertThat(places).hasSize(5).containsOnly(places.get(0));
    }

    @Test
    void stalenessThatOutlastsAMergeHasItsReason() throws IOException {
        String cart = "src/test/resources/dev/anachron/shown/busy-cart.yaml";
        assertThat(String.join(" ", texts(picture(cart, "overview", "overview"))))
                .containsOnlyOnce("returned items keep reads stale")
                .containsOnlyOnce("lost items keep reads stale");
    }
}
