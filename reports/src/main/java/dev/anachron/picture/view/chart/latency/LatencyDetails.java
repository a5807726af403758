package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;
import dev.anachron.report.LoadNotices;
import dev.anachron.report.RequestGroups;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The subtitle and caption of the latency charts of one variant. */
record LatencyDetails(Judged judged, List<RequestAccount> kinds) {
    private static final int EFFECTS_AT_MOST = 3;

    /** The operations that were counted, and what waiting clients left out. */
    List<String> details(RequestGroups groups) {
        if (kinds.isEmpty()) {
            return List.of();
        }
        List<String> troubles = new ArrayList<>();
        add(troubles, RequestAccount::timedOut, " timed out");
        add(troubles, RequestAccount::abandoned, " got no result");
        add(troubles, RequestAccount::refused, " failed");
        List<String> counts = kinds.stream()
                .map(one -> Counts.grouped(one.sent().count(), one.kind().noun()))
                .toList();
        return List.of(
                Enumerations.all(counts)
                        + LoadNotices.window(judged).map(time -> " " + time).orElse("")
                        + (troubles.isEmpty()
                                ? ", all answered."
                                : ", of which " + Enumerations.all(troubles) + "."),
                TitleWords.joined(omission(groups), " ", groups.note()));
    }

    private void add(
            List<String> troubles, Function<RequestAccount, List<Operation>> which, String verb) {
        long count = kinds.stream().mapToLong(one -> which.apply(one).size()).sum();
        if (count > 0) {
            troubles.add(Digits.grouped(count) + verb);
        }
    }

    private String omission(RequestGroups groups) {
        List<RequestGroups.Row> hidden = groups.rows(judged).stream()
                .filter(row -> row.requests().omissionMatters())
                .toList();
        if (hidden.isEmpty()) {
            return "";
        }
        List<String> counts = kinds.stream()
                .filter(one -> hidden.stream().anyMatch(row -> row.requests().kind() == one.kind()))
                .map(one -> Counts.grouped(one.skipped(), one.kind().noun()))
                .toList();
        List<String> effects = hidden.stream()
                .map(row -> effect(row.requests())
                        + (groups.label(judged, row.group(), "").isEmpty()
                                ? ""
                                : " (" + row.group() + ")"))
                .toList();
        return "Waiting clients never sent " + Enumerations.all(counts) + "; with those, "
                + Enumerations.first(EFFECTS_AT_MOST, effects) + ".";
    }

    private static String effect(RequestAccount one) {
        return one.omissionHidesOutage()
                ? TitleWords.percent(one.due().percentOver()) + " of "
                        + one.kind().plural() + " get no result"
                : "the " + one.kind().noun() + " " + one.due().tailName() + " is "
                        + one.due().p99().text();
    }
}
