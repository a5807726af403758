package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.UnmeasuredTime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The subtitle and caption of the latency charts of one variant. */
record LatencyDetails(Judged judged, List<RequestAccount> kinds) {
    /**
     * The sentences for the chart: how many requests were counted, and how many of them timed out
     * or failed.
     */
    List<String> details(ClientGroups groups) {
        if (kinds.isEmpty()) {
            return List.of();
        }
        List<String> troubles = new ArrayList<>();
        add(troubles, RequestAccount::timedOut, " timed out");
        add(troubles, RequestAccount::abandoned, " got no result");
        add(troubles, RequestAccount::refused, " failed");
        List<String> counts = kinds.stream()
                .map(account ->
                        Counts.grouped(account.sent().count(), account.kind().noun()))
                .toList();
        return List.of(
                Enumerations.all(counts)
                        + UnmeasuredTime.windowText(judged)
                                .map(time -> " " + time)
                                .orElse("")
                        + (troubles.isEmpty()
                                ? ", all answered."
                                : ", of which " + Enumerations.all(troubles) + "."),
                groups.note());
    }

    private void add(
            List<String> troubles, Function<RequestAccount, List<Operation>> which, String verb) {
        long count =
                kinds.stream().mapToLong(account -> which.apply(account).size()).sum();
        if (count > 0) {
            troubles.add(Digits.grouped(count) + verb);
        }
    }
}
