package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Row;

import java.util.ArrayList;
import java.util.List;

/**
 * A column of the {@link RowLabels} of a dot plot. The varied values and the variant together name
 * a setting, and the last of these columns has the setting's footnote signs.
 */
sealed interface LabelColumn {

    /** The label of a row in this column. */
    String label(Row row, Notes notes);

    /** The columns that a table needs, from left to right. */
    static List<LabelColumn> of(ComparisonTable table) {
        List<LabelColumn> columns = new ArrayList<>();
        List<String> varied = table.varied();
        for (int i = 0; i < varied.size(); i++) {
            boolean hasSigns = i == varied.size() - 1 && !table.namesVariants();
            columns.add(new VariedValue(varied.get(i), i, hasSigns));
        }
        if (table.namesVariants()) {
            columns.add(new Variant());
        }
        if (!table.rows().stream().allMatch(Row::countsAllClients)) {
            columns.add(new Clients(table.clients().size() > 1));
        }
        return columns;
    }

    /**
     * A value that a sweep varies. Only this kind of column has a heading.
     *
     * @param index the value's place among the values of a setting
     */
    record VariedValue(String heading, int index, boolean hasSigns) implements LabelColumn {
        @Override
        public String label(Row row, Notes notes) {
            String value = row.setting().values().get(index);
            return hasSigns ? value + notes.signs(row) : value;
        }
    }

    /** The name of the variant. */
    record Variant() implements LabelColumn {
        @Override
        public String label(Row row, Notes notes) {
            return row.setting().variant() + notes.signs(row);
        }
    }

    /**
     * The client, group or region whose requests a row counts.
     *
     * @param coloured whether a label has the colour of its row's dots, and so serves as a legend
     */
    record Clients(boolean coloured) implements LabelColumn {
        @Override
        public String label(Row row, Notes notes) {
            return row.countsAllClients() ? "all" : row.clients();
        }
    }
}
