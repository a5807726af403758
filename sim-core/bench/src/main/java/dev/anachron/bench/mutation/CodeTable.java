package dev.anachron.bench.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The rows of {@code code.txt} for one protocol. */
final class CodeTable {

    private final List<Row> rows = new ArrayList<>();
    private final Map<String, Integer> firstRows = new HashMap<>();

    /** The head of the file explains them. */
    enum Treatment {
        FALSE,
        TRUE,
        OMIT,
        HUNT
    }

    record Row(Pattern names, Treatment treatment, PlainScenario scenario) {}

    CodeTable(String protocol) {
        for (String section : text().replaceAll("(?m)^#.*", "").strip().split("\\R+(?=\\S)")) {
            String[] parts = section.split("\\R", 2);
            String[] cells = (parts[0] + "||").split(" *[|] *", -1);
            if (cells[0].equals("all") || cells[0].equals(protocol)) {
                rows.add(new Row(
                        Pattern.compile(parts[1].strip().replaceAll("\\s+", "|")),
                        Treatment.valueOf(cells[1].toUpperCase(Locale.ROOT)),
                        new PlainScenario(protocol, cells[2], cells[3])));
            }
        }
        rows.add(new Row(
                Pattern.compile(".*"), Treatment.HUNT, new PlainScenario(protocol, "", "")));
    }

    /** The first row that matches one of the names. */
    Row row(List<String> names) {
        return rows.get(names.stream()
                .mapToInt(name -> firstRows.computeIfAbsent(name, this::firstRow))
                .min()
                .orElse(rows.size() - 1));
    }

    List<PlainScenario> scenarios() {
        return rows.stream().map(Row::scenario).distinct().toList();
    }

    private int firstRow(String name) {
        int index = 0;
        while (!rows.get(index).names().matcher(name).matches()) {
            index++;
        }
        return index;
    }

    private static String text() {
        try (InputStream in =
                Objects.requireNonNull(CodeTable.class.getResourceAsStream("code.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
