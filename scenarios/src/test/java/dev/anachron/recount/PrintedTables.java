package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.base.SimTime;
import dev.anachron.recount.Recount.RowKey;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the texts of both tables as a reader would, and compares each with a recount. */
final class PrintedTables {
    private static final String ALIKE = "all, roughly";
    private static final String AS_BEFORE = ": much as before";
    private static final Pattern LATER_STALENESS = Pattern.compile("([\\d.]+ m?s) \\((\\w+)");
    private static final Pattern EQUAL_NUMBER =
            Pattern.compile("(lost writes|leader changes|median read latency|longest outage) (.+)");

    private final Recount recount;
    private final Map<RowKey, Map<String, String>> requests = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> variants = new HashMap<>();
    private final List<String> foldedPhases = new ArrayList<>();
    private final List<String> common;

    PrintedTables(RunTable tables, Recount recount) {
        this.recount = recount;
        this.common = tables.common().lines().stream()
                .flatMap(List::stream)
                .map(Table.Cell::text)
                .toList();
        for (Table table : tables.parts()) {
            Map<String, String> names = new HashMap<>();
            for (List<String> row : table.rows()) {
                Map<String, String> cells = new LinkedHashMap<>();
                for (int i = 0; i < row.size(); i++) {
                    String heading = table.headings().get(i);
                    if (!List.of("phase", "variant", "clients").contains(heading)) {
                        cells.put(heading, row.get(i));
                    } else if (!row.get(i).isEmpty()) {
                        names.put(heading, row.get(i));
                    }
                }
                read(names, cells);
            }
        }
    }

    private void read(Map<String, String> names, Map<String, String> cells) {
        String phase = names.get("phase");
        if (phase != null && phase.contains(AS_BEFORE)) {
            foldedPhases.add(phase);
            return;
        }
        String name = Objects.requireNonNull(names.get("variant"));
        if (phase == null) {
            variants.put(name, cells);
            return;
        }
        if (name.equals(ALIKE)) {
            foldedPhases.add(phase);
        }
        for (String variant : name.replace(ALIKE, "base").split(" = ", -1)) {
            requests.computeIfAbsent(
                            new RowKey(
                                    variant, Objects.requireNonNull(names.get("clients")), phase),
                            _ -> new HashMap<>())
                    .putAll(cells);
        }
    }

    void assertEveryCellIsRight() {
        requests.forEach((key, cells) -> cells.forEach((column, text) -> assertThat(text)
                .as("%s of %s", column, key)
                .isIn(recount.row(key).cell(column))));
        variants.forEach((variant, cells) -> cells.forEach((column, text) -> {
            if (column.equals("also violated")) {
                assertThat(text.isEmpty() ? List.<String>of() : List.of(text.split(", ", -1)))
                        .isSubsetOf(violations(variant));
            } else {
                assertThat(text)
                        .as("%s of %s", column, variant)
                        .isIn(recount.cell(variant, column));
            }
        }));
        foldedPhases.forEach(this::assertLaterStalenessIsRight);
        recount.variants().forEach(variant -> common.forEach(text -> assertIsTrue(text, variant)));
    }

    private void assertLaterStalenessIsRight(String line) {
        for (MatchResult one : LATER_STALENESS.matcher(line).results().toList()) {
            long stalest = recount.rows.entrySet().stream()
                    .filter(row -> row.getKey().variant().equals(one.group(2))
                            && line.startsWith(row.getKey().phase()))
                    .mapToLong(row -> row.getValue().stalest())
                    .max()
                    .orElseThrow();
            assertThat(one.group(1)).as(line).isEqualTo(SimTime.length(stalest));
        }
    }

    /** A piece of the line of what is equal in all variants. */
    private void assertIsTrue(String text, String variant) {
        var number = EQUAL_NUMBER.matcher(text);
        List<String> nouns = List.of(text.replaceAll("^.*: |\\.$", "").split(", ", -1));
        if (number.matches()) {
            assertThat(number.group(2)).as(text).isIn(recount.cell(variant, number.group(1)));
        } else if (text.equals("no outage")) {
            assertThat(recount.outage(variant)).isEqualTo("none");
        } else if (text.startsWith("Violated")) {
            assertThat(nouns).isSubsetOf(violations(variant));
        } else if (text.startsWith("Held")) {
            assertThat(recount.violated(variant))
                    .noneMatch(promise -> nouns.contains(promise.noun()));
        } else {
            assertThat(text).as("a number without a recount").doesNotContainPattern("\\d");
        }
    }

    private List<String> violations(String variant) {
        return recount.violated(variant).stream()
                .map(promise -> promise.noun()
                        + recount.cell(variant, promise.key()).getFirst().substring("NO".length()))
                .toList();
    }

    /** Tables that leave nothing out. */
    void assertAllIsPrinted() {
        recount.rows.forEach((key, row) -> RequestCount.COLUMNS.stream()
                .filter(column -> !row.cell(column).contains(""))
                .forEach(
                        column -> assertThat(requests.get(key)).as("%s", key).containsKey(column)));
    }

    /** Short tables, too, show each harm. A folded phase has it in a row that is alike. */
    void assertEveryHarmIsPrinted() {
        recount.rows.forEach((key, row) -> {
            if (foldedPhases.stream().noneMatch(line -> line.startsWith(key.phase()))) {
                for (String column : List.of("reads answered", "writes answered", "by up to")) {
                    if (!List.of("", "100 %").containsAll(row.cell(column))) {
                        assertThat(requests.get(key)).as("%s", key).containsKey(column);
                    }
                }
            }
        });
        for (String variant : recount.variants()) {
            Map<String, String> cells = variants.getOrDefault(variant, Map.of());
            String words = cells.entrySet().stream()
                            .map(cell -> cell.getKey() + " " + cell.getValue())
                            .collect(Collectors.joining(", "))
                    + String.join("", common);
            for (Subject promise : BrokenPromises.named(recount.violated(variant))) {
                assertThat(words).containsAnyOf(promise.key() + " NO", promise.noun());
            }
            if (recount.whole(variant).lost > 0) {
                assertThat(words).contains("lost writes " + recount.whole(variant).lost);
            }
            if (!recount.outage(variant).equals("none")) {
                assertThat(words).contains(recount.outage(variant));
            }
        }
    }

    /** Whether a cell of the table of requests is printed with this text. */
    boolean shows(RowKey key, String column, String text) {
        return text.equals(requests.getOrDefault(key, Map.of()).get(column));
    }
}
