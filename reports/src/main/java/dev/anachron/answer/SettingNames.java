package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.text.Texts;

import java.util.List;
import java.util.stream.Stream;

/**
 * Names a setting (a variant with its varied values) in table columns and in sentences. A result
 * with a single setting needs no name.
 */
final class SettingNames {
    private SettingNames() {}

    static List<Column> columns(ComparisonTable table) {
        return Stream.concat(Stream.of("variant"), table.varied().stream())
                .map(Column::words)
                .toList();
    }

    static List<Cell> cells(ResultTables tables, Setting setting) {
        boolean named = tables.outcomes().size() > 1 && tables.requests().namesVariants();
        return Stream.concat(Stream.of(named ? setting.variant() : ""), setting.values().stream())
                .map(Cell::of)
                .toList();
    }

    /** {@code in ‘batched’ at 500/s}. */
    static String opening(ResultTables tables, Setting setting) {
        ComparisonTable table = tables.requests();
        return tables.outcomes().size() == 1
                ? ""
                : Texts.joined(
                        " ",
                        table.namesVariants() ? "in ‘" + setting.variant() + "’" : "",
                        table.varied().isEmpty() ? "" : "at " + table.values(setting));
    }
}
