package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.ComparisonTable.Uncounted;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.text.Texts;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Words the footnotes of a dot plot, and the signs († and *) at the names of settings with lost
 * writes or many uncounted requests.
 */
record Notes(String basis, Set<Setting> losing, Set<Setting> uncounted) {
    private static final String LOST = "†";
    private static final String UNCOUNTED = "*";

    static Notes of(ComparisonTable table) {
        return new Notes(
                table.basis(),
                table.rows().stream()
                        .filter(row -> row.lostWrites() > 0)
                        .map(Row::setting)
                        .collect(Collectors.toSet()),
                table.uncounted().stream().map(Uncounted::setting).collect(Collectors.toSet()));
    }

    String signs(Row row) {
        return (uncounted.contains(row.setting()) ? UNCOUNTED : "")
                + (losing.contains(row.setting()) ? LOST : "");
    }

    /** The footnote on lost writes; empty if no setting of these bands lost one. */
    String harm(List<Band> bands) {
        return hasAny(bands, losing) ? LOST + " Lost acknowledged writes." : "";
    }

    /** The sentences that explain how to read these bands. */
    String reading(List<Band> bands, List<Panel> panels) {
        boolean timeouts = false;
        boolean tooFew = false;
        for (Panel panel : panels) {
            RequestColumn column = panel.column();
            for (Band band : bands) {
                timeouts |= column.in(band.row()).atLeast();
                tooFew |= column.statistic() == RequestColumn.Statistic.P99
                        && column.text(band.row()).isEmpty()
                        && band.row().requests(column.kind()).count() > 0;
            }
        }
        return Texts.joined(
                " ",
                basis,
                "Times on log scales.",
                timeouts ? "Arrowhead: no answer within this time." : "",
                tooFew ? "A p99 needs 100 requests." : "",
                hasAny(bands, uncounted)
                        ? UNCOUNTED
                                + " Many requests are not counted: they were still waiting at the end, or not sent."
                        : "");
    }

    private static boolean hasAny(List<Band> bands, Set<Setting> settings) {
        return bands.stream().anyMatch(band -> settings.contains(band.row().setting()));
    }
}
