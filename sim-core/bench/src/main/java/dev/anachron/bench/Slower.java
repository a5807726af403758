package dev.anachron.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out what has become slower than the figures on the page. It compares the ratios in brackets,
 * which say how many times as long a peer takes: nanoseconds drift with the machine, ratios hardly do.
 */
final class Slower {
    /** Ratios of the same program differ by a tenth from one measurement to the next. */
    private static final double DRIFT = 0.10;

    private static final Pattern RATIO = Pattern.compile("\\(([\\d,.]+)\\)");

    private Slower() {}

    /**
     * A sentence for each ratio that has fallen by more than chance explains.
     *
     * @param before a table in Markdown
     * @param now the same table with new figures; rows that only one of them has are left out
     * @param names the number of columns at the left that name a row
     */
    static List<String> than(String before, String now, int names) {
        Map<String, Double> old = ratios(before, names);
        List<String> slower = new ArrayList<>();
        ratios(now, names).forEach((what, ratio) -> {
            double once = old.getOrDefault(what, Double.NaN);
            if (ratio < once * (1 - DRIFT)) {
                slower.add(String.format(
                        Locale.ROOT,
                        "%s takes %.3g times as long as ours; it was %.3g times",
                        what,
                        ratio,
                        once));
            }
        });
        return slower;
    }

    private static Map<String, Double> ratios(String table, int names) {
        Map<String, Double> ratios = new LinkedHashMap<>();
        List<String> head = List.of();
        for (String line : table.lines().toList()) {
            if (!line.startsWith("|")) {
                head = List.of(); // another table may follow
                continue;
            }
            List<String> cells = cells(line);
            if (head.isEmpty()) {
                head = cells;
            }
            for (int i = names; i < cells.size(); i++) {
                Matcher ratio = RATIO.matcher(cells.get(i));
                if (ratio.find()) {
                    String row = String.join(" ", cells.subList(0, names)).strip();
                    ratios.put(
                            row + ": " + head.get(i),
                            Double.parseDouble(ratio.group(1).replace(",", "")));
                }
            }
        }
        return ratios;
    }

    private static List<String> cells(String line) {
        String inner = line.substring(1, line.lastIndexOf('|'));
        return List.of(inner.split("\\|", -1)).stream().map(String::strip).toList();
    }
}
