package dev.anachron.answer;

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
import java.util.function.Function;

/** The latency and staleness of each client group. Requests without an answer count as the slowest. */
record RequestTable(Report report) {
    private static final List<String> HEADINGS = List.of(
            "variant", "requests", "answered", "median", "p99", "slowest", "stale", "oldest");

    /** With too many rows, groups are merged by region, and then altogether. */
    Table table(int most, List<String> notes) {
        List<List<String>> all = rows(judged -> report.summary().variant(judged).groups());
        List<List<String>> rows = all.size() > most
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
        if (report.summary().variants().stream()
                .flatMap(one -> one.groups().stream())
                .flatMap(one -> one.requests().stream())
                .anyMatch(RequestTable::hidesWaits)) {
            notes.add("A client sends nothing while it waits, so its p99 understates long waits.");
        }
        return Table.of(HEADINGS, rows.size() < all.size() ? rows : all, 2);
    }

    private static boolean hidesWaits(RequestAccount requests) {
        return requests.sent().hasP99() && requests.omissionHidesTail();
    }

    private List<List<String>> rows(Function<Judged, List<GroupNumbers>> groups) {
        List<List<String>> rows = new ArrayList<>();
        for (Judged judged : report.variants()) {
            for (GroupNumbers group : groups.apply(judged)) {
                group.requests().stream()
                        .filter(one -> one.sent().count() > 0)
                        .forEach(one -> rows.add(row(judged, group, one)));
            }
        }
        return rows;
    }

    private List<String> row(Judged judged, GroupNumbers group, RequestAccount requests) {
        Quantiles sent = requests.sent();
        boolean timed = requests.measured();
        boolean many = sent.hasP99();
        boolean stale = group.staleShare().value() > 0;
        boolean reads = requests.kind() == OperationKind.READ
                ? !group.staleShare().isAbsent()
                : requests.kind() == OperationKind.TRANSACTION && stale;
        return List.of(
                RunTable.name(judged, report),
                (group.name() + " " + requests.kind().plural()).strip(),
                Digits.grouped(requests.answered().size()) + " of " + Digits.grouped(sent.count()),
                timed ? sent.median().text() : "",
                timed && many ? sent.p99().text() : "",
                timed ? sent.max().text() : "",
                reads ? MeasureSentences.amount("stale-share", group.staleShare(), "%") : "",
                reads && stale
                        ? MeasureSentences.amount("staleness.max", group.oldest(), "ms")
                        : "");
    }
}
