package dev.anachron.comparison;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.Grouping;
import dev.anachron.report.text.Texts;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The numbers of the table of requests: a {@link Row} for each setting, client group and phase,
 * sorted by phase and then by setting. It also names its phases and settings, and counts the
 * requests that the rows leave out.
 *
 * @param varied the words for each varied value, such as {@code read quorum}; the one on the axis
 *     is the last
 * @param faults the noun for what divides the runs, such as {@code partition} or {@code faults}
 * @param writes the noun for a writing request: "write" or "transaction"
 * @param namesVariants whether a setting's name includes its variant: there are several, or nothing
 *     is varied
 * @param pooled whether the requests of all seeds are pooled; a stored sweep may have only the
 *     means of its runs
 */
public record ComparisonTable(
        List<String> varied,
        List<Row> rows,
        String faults,
        String writes,
        long seeds,
        boolean namesVariants,
        boolean pooled) {
    private static final String SEVERAL_FAULTS = "faults";

    /** A longer name of several variants would take the room of the numbers. */
    private static final int JOINED_LETTERS_AT_MOST = 30;

    /** From this share on, the requests that a row does not count change how it must be read. */
    private static final double MANY_UNCOUNTED = 0.1;

    /** @param settings in the order of their rows */
    public static ComparisonTable of(
            List<String> varied, Map<Setting, PooledRuns> settings, long seeds) {
        List<Row> rows = new ArrayList<>();
        settings.forEach((setting, runs) -> rows.addAll(runs.rows(setting)));

        if (rows.stream().map(Row::phase).distinct().count() == 1) {
            rows.replaceAll(row -> row.with(row.setting(), Phase.ALL));
        }
        List<Phase> order = rows.stream().map(Row::phase).distinct().toList();
        rows.sort(Comparator.comparing((Row row) -> row.phase().part())
                .thenComparingInt(row -> order.indexOf(row.phase())));
        List<FaultType> types = settings.values().stream()
                .flatMap(runs -> runs.faults().stream())
                .distinct()
                .toList();
        return new ComparisonTable(
                varied,
                rows,
                types.size() == 1 && order.stream().filter(Phase::isDuring).count() < 2
                        ? types.getFirst().noun()
                        : SEVERAL_FAULTS,
                settings.values().stream().anyMatch(PooledRuns::hasTransactions)
                        ? "transaction"
                        : "write",
                seeds,
                varied.isEmpty()
                        || settings.keySet().stream()
                                        .map(Setting::variant)
                                        .distinct()
                                        .count()
                                > 1,
                true);
    }

    /**
     * The phases that have a block of rows. The undivided row of a variant without faults joins
     * each "during" block instead.
     */
    public List<Phase> phases() {
        boolean during = rows.stream().anyMatch(row -> row.phase().isDuring());
        return rows.stream()
                .map(Row::phase)
                .distinct()
                .filter(phase -> !during || !phase.equals(Phase.ALL))
                .toList();
    }

    public List<Setting> settings() {
        return List.copyOf(bySetting().keySet());
    }

    private Map<Setting, List<Row>> bySetting() {
        Map<Setting, List<Row>> rowsOfSetting =
                new TreeMap<>(Comparator.comparingInt(Setting::index));
        rows.forEach(row -> rowsOfSetting
                .computeIfAbsent(row.setting(), _ -> new ArrayList<>())
                .add(row));
        return rowsOfSetting;
    }

    public List<String> clients() {
        return rows.stream().map(Row::clients).distinct().toList();
    }

    public List<Row> in(Phase phase) {
        return rows.stream()
                .filter(row -> row.phase().equals(phase)
                        || (phase.isDuring() && row.phase().equals(Phase.ALL)))
                .sorted(Comparator.comparing(row -> row.phase().equals(Phase.ALL)))
                .toList();
    }

    /** {@code During the partition}; empty for the only phase. */
    public String heading(Phase phase) {
        return Texts.capital(when(phase));
    }

    /** The phase within a sentence: {@code during the partition}; empty for the only phase. */
    public String when(Phase phase) {
        String gaps =
                phase.equals(Phase.AFTER) && faults.equals(SEVERAL_FAULTS) ? "between or " : "";
        return phase.equals(Phase.ALL) ? "" : gaps + phase.key() + " the " + fault(phase);
    }

    /** The noun for the fault of a phase, or else for all faults. */
    public String fault(Phase phase) {
        return phase.fault().isEmpty() ? faults : phase.fault();
    }

    /** This table for a stored sweep that has only the means of its runs. */
    public ComparisonTable withMeans(List<Row> means) {
        return new ComparisonTable(varied, means, faults, writes, seeds, namesVariants, false);
    }

    /** {@code batched, 500/s}. A bare number or word gets the words for what is varied. */
    public String name(Setting setting) {
        return Texts.joined(", ", namesVariants() ? setting.variant() : "", values(setting));
    }

    /** The varied values of a setting, without the name of its variant: {@code 500/s}. */
    public String values(Setting setting) {
        return IntStream.range(0, varied.size())
                .mapToObj(i ->
                        (varied.size() == 1 && setting.values().get(i).matches("[0-9.]+ ?[^0-9.].*")
                                        ? ""
                                        : varied.get(i) + " = ")
                                + setting.values().get(i))
                .collect(Collectors.joining(", "));
    }

    /**
     * The table in which variants with the same numbers share their rows, as
     * {@code prefix = eventual}.
     */
    public ComparisonTable distinct() {
        Map<List<Row>, List<Setting>> same = new LinkedHashMap<>();
        Grouping.by(rows.stream(), Row::setting)
                .forEach((setting, rowsOfSetting) -> same.computeIfAbsent(
                                rowsOfSetting.stream()
                                        .map(row -> row.with(
                                                new Setting(0, "", setting.values()), row.phase()))
                                        .toList(),
                                _ -> new ArrayList<>())
                        .add(setting));
        Map<Setting, Setting> names = new HashMap<>();
        for (List<Setting> equal : same.values()) {
            String joined = equal.stream().map(Setting::variant).collect(Collectors.joining(" = "));
            Setting first = equal.getFirst();
            if (varied.isEmpty() && joined.length() <= JOINED_LETTERS_AT_MOST) {
                names.put(first, new Setting(first.index(), joined, first.values()));
            } else {
                equal.forEach(setting -> names.put(setting, setting));
            }
        }
        List<Row> kept = rows.stream()
                .flatMap(row -> Stream.ofNullable(names.get(row.setting()))
                        .map(name -> row.with(name, row.phase())))
                .toList();
        return new ComparisonTable(varied, kept, faults, writes, seeds, namesVariants, pooled);
    }

    /** The requests of a setting that its rows count, and those that they do not. */
    public record Uncounted(Setting setting, long counted, long pending, long unsent) {
        /** {@code 3,981 requests counted; 4,017 more were waiting at the end}. */
        public String text() {
            return Counts.grouped(counted, "request") + " counted"
                    + (hasManyPending()
                            ? "; " + Digits.grouped(pending) + " more were waiting at the end"
                            : "")
                    + (unsent > 0
                            ? "; " + Digits.grouped(unsent)
                                    + " more were not sent, because clients waited for replies"
                            : "");
        }

        public boolean hasManyPending() {
            return pending > MANY_UNCOUNTED * counted;
        }
    }

    /** The settings with many pending or unsent requests, such as overloaded ones. */
    public List<Uncounted> uncounted() {
        return countsPerSetting()
                .filter(uncounted -> uncounted.hasManyPending()
                        || uncounted.unsent > MANY_UNCOUNTED * uncounted.counted)
                .toList();
    }

    /** For each setting, the share of its due requests that were not sent. */
    public DoubleStream unsentShares() {
        return countsPerSetting()
                .mapToDouble(uncounted -> (double) uncounted.unsent
                        / (uncounted.counted + uncounted.pending + uncounted.unsent));
    }

    private Stream<Uncounted> countsPerSetting() {
        return bySetting().entrySet().stream()
                .map(rowsOfSetting -> new Uncounted(
                        rowsOfSetting.getKey(),
                        rowsOfSetting.getValue().stream()
                                .mapToLong(row ->
                                        row.reads().count() + row.writes().count())
                                .sum(),
                        rowsOfSetting.getValue().stream()
                                .mapToLong(Row::pending)
                                .sum(),
                        rowsOfSetting.getValue().stream().mapToLong(Row::unsent).sum()));
    }

    /** What the numbers are made of, as a sentence. */
    public String basis() {
        return pooled
                ? "All requests of " + (seeds == 1 ? "one seed" : Counts.grouped(seeds, "seed"))
                        + "."
                : "Means of " + Counts.grouped(seeds, "run")
                        + ", since this stored sweep has no phases or single requests.";
    }
}
