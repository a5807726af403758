package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.result.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The command {@code sweep} on a scenario's text. */
record SweepRun(Ran ran, Path out) {
    static SweepRun of(Path folder, String yaml, String... options) throws IOException {
        Path file = Files.writeString(Files.createDirectories(folder).resolve("e.yaml"), yaml);
        Path out = folder.resolve("out");
        return new SweepRun(
                Ran.of(Stream.concat(
                                Stream.of("sweep", file.toString(), "--out", out.toString()),
                                Stream.of(options))
                        .toArray(String[]::new)),
                out);
    }

    String said() {
        return (ran.err() + ran.out()).replaceAll("[\\s\\h]+", " ");
    }

    JsonNode summary() throws IOException {
        return JsonTree.of(Files.readString(out.resolve("summary.json")));
    }

    double[] column(String heading) throws IOException {
        List<String> rows = Files.readAllLines(out.resolve("sweep.csv"));
        List<String> headings = List.of(rows.get(0).split(",", -1));
        assertThat(headings).contains(heading);
        return rows.stream()
                .skip(1)
                .mapToDouble(row -> Double.parseDouble(
                        row.split(",", -1)[headings.indexOf(heading)].replace("Inf", "Infinity")))
                .toArray();
    }
}
