package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.Amount;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Requests;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.comparison.Row.Stale;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Tables whose numbers are spread over all places of all panels. */
final class SampleTables {
    static final Phase DURING = new Phase(Phase.Part.DURING, "");
    static final List<Phase> THREE = List.of(Phase.BEFORE, DURING, Phase.AFTER);
    static final List<String> ALL = List.of("");
    static final Stale UNJUDGED = new Stale(Double.NaN, Double.NaN, Double.NaN);

    private SampleTables() {}

    static Map<String, ComparisonTable> all() {
        Map<String, ComparisonTable> all = new LinkedHashMap<>();
        all.put(
                "levels",
                variants(
                        List.of("strong", "bounded", "session", "prefix", "eventual"),
                        List.of("us", "eu", "asia")));
        all.put("twelve variants", variants(numbered("variant-", 12), ALL));
        all.put("five groups", variants(numbered("v", 4), numbered("region-", 5)));
        all.put("six groups", variants(numbered("v", 2), numbered("region-", 6)));
        all.put("nine groups", variants(numbered("v", 4), numbered("region-", 9)));
        all.put("forty groups", variants(numbered("v", 2), numbered("c", 40)));
        all.put("two varied settings", varied(3, 3, THREE));
        all.put("60 settings", varied(6, 5, List.of(Phase.ALL)));
        ComparisonTable longNames = variants(
                numbered(
                        "synchronous-replication-with-a-witness-in-the-third-region-and-leases-",
                        5),
                numbered("the-customers-of-the-shop-in-south-east-asia-", 4));
        all.put("long names", longNames);
        ComparisonTable few = variants(numbered("v", 3), ALL);
        all.put(
                "transactions",
                new ComparisonTable(
                        List.of(),
                        changed(few, row -> with(row, Requests.NONE, row.writes(), UNJUDGED))
                                .rows(),
                        "crash",
                        "transaction",
                        5,
                        true,
                        true));
        all.put(
                "reads and transactions",
                new ComparisonTable(
                        List.of(), longNames.rows(), "crash", "transaction", 5, true, true));
        Requests refused = new Requests(1000, 0, Amount.REFUSED, Amount.REFUSED);
        all.put(
                "refusals",
                changed(
                        few,
                        row -> row.setting().index() == 1
                                ? with(row, refused, refused, UNJUDGED)
                                : row));
        all.put("only refusals", changed(few, row -> with(row, refused, refused, UNJUDGED)));
        all.put("all eleven columns", changed(longNames, SampleTables::withLocks));
        all.put(
                "a control",
                new ComparisonTable(
                        List.of(),
                        few.rows().stream()
                                .filter(row ->
                                        row.setting().index() > 0 || row.phase().isDuring())
                                .map(row -> row.setting().index() > 0
                                        ? row
                                        : copy(row, Phase.ALL, Requests.NONE))
                                .toList(),
                        "crash",
                        "write",
                        1,
                        true,
                        true));
        Requests instant = new Requests(9, 100, Amount.millis(0, false), Amount.NONE);
        all.put(
                "zero latency without p99",
                changed(
                        few,
                        row -> row.setting().index() == 0
                                ? with(row, instant, instant, row.stale())
                                : row));
        all.put(
                "only zeros",
                changed(
                        variants(List.of("base"), ALL),
                        row -> with(row, instant, instant, UNJUDGED)));
        List<Row> means = changed(
                        table(List.of(), few.settings(), ALL, List.of(Phase.ALL)),
                        row -> with(
                                row,
                                uncounted(row.reads()),
                                uncounted(row.writes()),
                                new Stale(
                                        row.stale().percent(),
                                        Double.NaN,
                                        row.stale().maxMillis())))
                .rows();
        all.put(
                "stored means",
                new ComparisonTable(List.of(), means, "faults", "write", 20, true, false));
        return all;
    }

    static ComparisonTable variants(List<String> names, List<String> groups) {
        return table(
                List.of(),
                IntStream.range(0, names.size())
                        .mapToObj(i -> new Setting(i, names.get(i), List.of()))
                        .toList(),
                groups,
                THREE);
    }

    static ComparisonTable changed(ComparisonTable table, UnaryOperator<Row> change) {
        return new ComparisonTable(
                table.varied(),
                table.rows().stream().map(change).toList(),
                table.faults(),
                table.writes(),
                table.seeds(),
                table.namesVariants(),
                table.pooled());
    }

    static Row with(Row row, Requests reads, Requests writes, Stale stale) {
        return new Row(
                row.setting(),
                row.clients(),
                row.phase(),
                row.runs(),
                reads,
                writes,
                Requests.NONE,
                stale,
                0,
                0,
                row.lostWrites());
    }

    private static Row withLocks(Row row) {
        return copy(row, row.phase(), row.reads());
    }

    private static Row copy(Row row, Phase phase, Requests locks) {
        return new Row(
                row.setting(),
                row.clients(),
                phase,
                row.runs(),
                row.reads(),
                row.writes(),
                locks,
                row.stale(),
                0,
                0,
                0);
    }

    private static Requests uncounted(Requests requests) {
        return new Requests(0, requests.answeredPercent(), requests.median(), requests.p99());
    }

    private static ComparisonTable varied(int rates, int quorums, List<Phase> phases) {
        List<Setting> settings = new ArrayList<>();
        for (String variant : List.of("one-by-one", "batched")) {
            for (int i = 0; i < rates * quorums; i++) {
                settings.add(new Setting(
                        settings.size(),
                        variant,
                        List.of((i / quorums + 1) * 100 + "/s", "" + (i % quorums + 1))));
            }
        }
        return table(List.of("rate", "read quorum"), settings, ALL, phases);
    }

    /** Every third setting loses writes, and every fifth is overloaded. */
    private static ComparisonTable table(
            List<String> varied, List<Setting> settings, List<String> groups, List<Phase> phases) {
        Random random = new Random(1);
        List<Row> rows = new ArrayList<>();
        for (Phase phase : phases) {
            for (Setting setting : settings) {
                for (String group : groups) {
                    double staleness = time(random);
                    Stale stale = setting.index() == 0
                            ? new Stale(0, Double.NaN, 0)
                            : new Stale(
                                    100 * random.nextDouble(),
                                    staleness,
                                    staleness + 10 * time(random));
                    rows.add(new Row(
                            setting,
                            group,
                            phase,
                            20,
                            requests(random, phase),
                            requests(random, phase),
                            Requests.NONE,
                            stale,
                            0,
                            setting.index() % 5 == 4 ? 900 : 0,
                            setting.index() % 3 == 2 ? 1 : 0));
                }
            }
        }
        return new ComparisonTable(
                varied,
                rows,
                "partition",
                "write",
                20,
                varied.isEmpty()
                        || rows.stream()
                                        .map(row -> row.setting().variant())
                                        .distinct()
                                        .count()
                                > 1,
                true);
    }

    private static Requests requests(Random random, Phase phase) {
        double answered = phase.equals(Phase.BEFORE) || random.nextBoolean()
                ? 100
                : 100 * random.nextDouble();
        Amount timeout = Amount.millis(1000, true);
        double median = time(random);
        return new Requests(
                1000,
                answered,
                answered < 50 ? timeout : Amount.millis(median, false),
                answered < 99 ? timeout : Amount.millis(median + time(random), false));
    }

    private static double time(Random random) {
        return StrictMath.pow(400, random.nextDouble());
    }

    private static List<String> numbered(String name, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> name + i).toList();
    }
}
