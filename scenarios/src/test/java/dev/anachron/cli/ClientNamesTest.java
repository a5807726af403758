package dev.anachron.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only traces and exported histories name the connections of an open client. */
@Tag("long")
class ClientNamesTest {
    private static final Pattern CONNECTION = Pattern.compile("\\w~\\d");
    private static final Pattern PACKED = Pattern.compile("\\be[AFJN][A-Za-z0-9+/=]{200,}+");
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/cli/open");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"stale", "quorum", "counter", "transactions", "paused-client", "lost"})
    void inTerminalPageAndPictures(String name) throws IOException {
        Ran ran = Ran.of(
                "run",
                file(name),
                "--details",
                "--charts",
                "all",
                "--svg",
                "--out",
                folder.toString());

        assertThat(ran.code()).as(ran.err()).isLessThan(2);
        assertThat(connections(ran.out() + ran.err())).isEmpty();
        List<Path> pictures = files(".svg");
        assertThat(pictures).hasSizeGreaterThan(5);
        for (Path picture :
                Stream.concat(pictures.stream(), files(".mmd").stream()).toList()) {
            assertThat(connections(Files.readString(picture))).as("%s", picture).isEmpty();
        }
        String page = Files.readString(folder.resolve("report.html"));
        List<String> films = films(page);
        assertThat(films).isNotEmpty();
        assertThat(connections(page + films)).isEmpty();
        for (String exported : List.of("history.jsonl", "history.edn", "trace.jsonl")) {
            assertThat(connections(Files.readString(files(exported).get(0)))).isNotEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum", "counter", "transactions"})
    void whenAnExportIsChecked(String name) throws IOException {
        Ran.of("run", file(name), "--no-report", "--out", folder.resolve("run").toString());

        Ran ran = Ran.of(
                "check",
                files("history.edn").get(0).toString(),
                "--out",
                folder.resolve("checked").toString());

        assertThat(ran.out()).as(ran.err()).contains("violated");
        assertThat(connections(ran.out() + ran.err())).isEmpty();
        assertThat(files(".html")).isNotEmpty();
        for (Path page : files(".html")) {
            assertThat(connections(Files.readString(page))).isEmpty();
        }
    }

    @Test
    void whenFaultsAreBlamed() {
        Ran ran = Ran.of("blame", file("quorum"));

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(connections(ran.out())).isEmpty();
    }

    private static String file(String name) {
        return CASES.resolve(name + ".yaml").toString();
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(one -> one.toString().endsWith(ending)).sorted().toList();
        }
    }

    /** The first few, each with the text around it. */
    private static List<String> connections(String text) {
        return CONNECTION
                .matcher(text)
                .results()
                .limit(5)
                .map(found -> text.substring(
                        Math.max(0, found.start() - 60), Math.min(text.length(), found.end() + 40)))
                .toList();
    }

    private static List<String> films(String page) throws IOException {
        List<String> films = new ArrayList<>();
        for (MatchResult packed : PACKED.matcher(page).results().toList()) {
            try (InputStream in = new InflaterInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(packed.group())))) {
                films.add(new String(in.readAllBytes(), UTF_8));
            }
        }
        return films;
    }
}
