package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import dev.anachron.base.Digits;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.report.GroupNumbers;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The latency and staleness of each client group. Requests without an answer count as the slowest. */
record RequestTable(Report report) {
    private static final List<Column> COLUMNS = List.of(
            Column.words("variant"),
            Column.words("requests"),
            Column.number("answered"),
            Column.number("median"),
            Column.number("p99"),
            new Column("slowest", Table.Kind.MINOR_NUMBER),
            Column.number("stale"),
            Column.number("oldest"));

    /** With too many rows, groups are merged by region, and then altogether. */
    Table table(int most, List<String> notes) {
        List<List<Cell>> all = rows(judged -> report.summary().variant(judged).groups());
        List<List<Cell>> rows = all.size() > most
                ? rows(judged -> GroupNumbers.regions(judged).stream()
                        .map(name -> GroupNumbers.of(judged, name))
                        .toList())
                : all;
        if (rows.size() > most) {
            rows = rows(judged -> List.of(GroupNumbers.of(judged, "")));
        }
        if (rows.size() < all.size()) {
            notes.add("Client groups are merged; --details has each.");
        }
        return Table.of(COLUMNS, rows.size() < all.size() ? rows : all);
    }

    Optional<String> hiddenWaits() {
        return report.summary().variants().stream()
                .flatMap(one -> one.groups().stream())
                .flatMap(one -> one.requests().stream())
                .filter(RequestTable::hidesWaits)
                .findFirst()
                .map(
                        one ->
                                "A client sends nothing while it waits, so its p99 understates long waits.");
    }

    private static boolean hidesWaits(RequestAccount requests) {
        return requests.sent().hasP99() && requests.omissionHidesTail();
    }

    private List<List<Cell>> rows(Function<Judged, List<GroupNumbers>> groups) {
        List<List<Cell>> rows = new ArrayList<>();
        for (Judged judged : report.variants()) {
            for (GroupNumbers group : groups.apply(judged)) {
                group.requests().stream()
                        .filter(one -> one.sent().count() > 0)
                        .forEach(one -> rows.add(row(judged, group, one)));
            }
        }
        return rows;
    }

    private List<Cell> row(Judged judged, GroupNumbers group, RequestAccount requests) {
        Quantiles sent = requests.sent();
        boolean timed = requests.measured();
        boolean many = sent.hasP99();
        boolean stale = group.staleShare().value() > 0;
        boolean reads = requests.kind() == OperationKind.READ
                ? !group.staleShare().isAbsent()
                : requests.kind() == OperationKind.TRANSACTION && stale;
        return List.of(
                RunTable.name(judged, report),
                Cell.of((group.name() + " " + requests.kind().plural()).strip()),
                Cell.of(Digits.grouped(requests.answered().size()) + " of "
                        + Digits.grouped(sent.count())),
                timed ? latency(sent.median()) : Cell.EMPTY,
                timed && many ? latency(sent.p99()) : Cell.EMPTY,
                timed ? latency(sent.max()) : Cell.EMPTY,
                reads
                        ? new Cell(
                                MeasureSentences.amount("stale-share", group.staleShare(), "%"),
                                stale)
                        : Cell.EMPTY,
                reads && stale
                        ? new Cell(
                                MeasureSentences.amount("staleness.max", group.oldest(), "ms"),
                                true)
                        : Cell.EMPTY);
    }

    private static Cell latency(Quantiles.Sample sample) {
        return Cell.of(sample.shortText());
    }
}
