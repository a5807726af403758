package dev.anachron.report;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The groups of clients whose requests have numbers of their own. Tables and charts share them.
 *
 * @param merged whether groups were merged for want of room
 */
public record RequestGroups(Level level, boolean merged) {
    /** The rows of a table that is not asked to be complete. */
    public static final int ROWS_AT_MOST = 20;

    /** From the finest to the coarsest. */
    public enum Level {
        CLIENTS,
        REGIONS,
        ALL
    }

    /** The requests of one kind that a group sent. */
    public record Row(String group, RequestAccount requests) {}

    /** With more rows than this, groups are merged by region, and then altogether. Two groups are there to be compared, and stay apart. */
    public static RequestGroups ofTable(List<Judged> variants, int most) {
        RequestGroups each = new RequestGroups(Level.CLIENTS, false);
        return variants.stream().allMatch(one -> each.inTable(one).size() <= 2)
                ? each
                : each.mergedUntil(groups -> groups.tableRows(variants) <= most, variants);
    }

    /** The groups of the table. They are merged further only if a chart has no room for them. */
    public static RequestGroups ofChart(List<Judged> variants, Predicate<RequestGroups> fits) {
        return ofTable(variants, ROWS_AT_MOST).mergedUntil(fits, variants);
    }

    private RequestGroups mergedUntil(Predicate<RequestGroups> fits, List<Judged> variants) {
        if (fits.test(this)) {
            return this;
        }
        RequestGroups fewer = Stream.of(new RequestGroups(Level.REGIONS, true))
                .filter(regions -> level == Level.CLIENTS && fits.test(regions))
                .findFirst()
                .orElse(new RequestGroups(Level.ALL, true));
        return fewer.tableRows(variants) < tableRows(variants) ? fewer : this;
    }

    /** A group without measured requests has a row that says so. */
    private long tableRows(List<Judged> variants) {
        return variants.stream()
                .flatMapToLong(judged -> inTable(judged).stream()
                        .mapToLong(name -> Math.max(1, rows(judged, name).count())))
                .sum();
    }

    /** The names of the groups. A short script has none, since a table lists its steps. */
    public List<String> inTable(Judged judged) {
        return switch (level) {
            case CLIENTS -> GroupNumbers.withWorkload(judged);
            case REGIONS -> GroupNumbers.regions(judged);
            case ALL -> List.of("");
        };
    }

    /** The names for a chart; the empty name means all clients. */
    public List<String> names(Judged judged) {
        List<String> names = inTable(judged);
        return names.isEmpty() ? List.of("") : names;
    }

    public List<Row> rows(Judged judged) {
        return names(judged).stream().flatMap(name -> rows(judged, name)).toList();
    }

    private static Stream<Row> rows(Judged judged, String group) {
        return RequestAccount.of(judged.dossier(), group).stream()
                .filter(one -> one.sent().count() > 0)
                .map(one -> new Row(group, one));
    }

    /** The rows of reads. */
    public List<Row> reads(Judged judged) {
        return rows(judged).stream()
                .filter(row -> row.requests.kind() == OperationKind.READ)
                .toList();
    }

    /** {@code tokyo: read}; only the words if the variant has no other clients, or if the group has all. */
    public String label(Judged judged, String group, String words) {
        return group.isEmpty() || GroupNumbers.groups(judged).size() < 2
                ? words
                : group + ": " + words;
    }

    /** A sentence for a chart; mostly empty. */
    public String note() {
        return merged ? "Client groups are merged." : "";
    }
}
