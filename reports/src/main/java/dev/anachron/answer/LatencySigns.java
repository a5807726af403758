package dev.anachron.answer;

import dev.anachron.answer.Table.Kind;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The notes on the signs in a table of requests. They follow its cells, so that none explains an absent sign. */
final class LatencySigns {
    private LatencySigns() {}

    static List<String> notes(Table requests) {
        List<String> cells = IntStream.range(0, requests.headings().size())
                .filter(column -> requests.kind(column) != Kind.WORDS
                        && requests.headings().get(column).endsWith(" latency"))
                .boxed()
                .flatMap(column -> requests.rows().stream().map(row -> row.get(column)))
                .toList();
        List<String> bounds = Stream.of(">", "+")
                .filter(sign -> has(cells, sign))
                .map(sign -> "\"" + sign + "\"")
                .toList();
        List<String> notes = new ArrayList<>();
        if (!bounds.isEmpty()) {
            notes.add(String.join(" or ", bounds)
                    + " marks a lower bound: some requests failed or got no reply.");
        }
        if (has(cells, "–")) {
            notes.add(
                    "A latency range a–b: a is measured; b is an estimate that includes the unsent requests (coordinated omission).");
        }
        return notes;
    }

    private static boolean has(List<String> cells, String sign) {
        return cells.stream().anyMatch(cell -> cell.contains(sign));
    }
}
