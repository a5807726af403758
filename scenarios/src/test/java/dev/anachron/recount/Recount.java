package dev.anachron.recount;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.subject.Subject;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the runs of a comparison came to, counted request by request. It uses nothing of the package
 * {@code comparison}. Single verdicts, stale reads and outages are the checkers', which the judges
 * of the package {@code generated} recount.
 */
final class Recount {
    record RowKey(String variant, String clients, String phase) {}

    final Map<RowKey, RequestCount> rows = new LinkedHashMap<>();

    private final DrawnComparison drawn;
    private final Map<String, List<Judged>> runs;
    private final Map<String, RequestCount> wholeRuns = new HashMap<>();
    private final double error;

    /** @param error the share by which a percentile may be wrong */
    Recount(DrawnComparison drawn, List<Judged> all, double error) {
        this.drawn = drawn;
        this.error = error;
        this.runs =
                all.stream().collect(Collectors.groupingBy(one -> one.variant().name()));
        all.forEach(one -> count(one.variant().name(), one.dossier()));
    }

    private void count(String variant, Dossier run) {
        Map<Integer, ReadStaleness> reads = Staleness.of(run).stream()
                .collect(Collectors.toMap(one -> one.read().id(), one -> one));
        Set<Integer> ended = Stream.of(true, false)
                .flatMap(kind -> RequestAccount.of(run, kind, "").requests())
                .map(Operation::id)
                .collect(Collectors.toSet());
        for (Operation one : run.history().operations()) {
            String client = one.client().owner().name();
            long endNanos = Math.min(one.returnedNanos(), run.endNanos());
            if (one.invokedNanos() < SimTime.SECOND) {
                continue;
            }
            // Only the checkers can tell an open request that is pending from one that is overdue.
            if (one.returnedNanos() == SimTime.NEVER && !ended.contains(one.id())) {
                row(variant, client, endNanos, endNanos).pending++;
            } else {
                row(variant, client, one.invokedNanos(), endNanos)
                        .add(one, reads.get(one.id()), run);
                whole(variant).add(one, reads.get(one.id()), run);
            }
        }
        for (var one : run.load().skipped()) {
            if (one.atNanos() >= SimTime.SECOND) {
                row(variant, one.client().owner().name(), one.atNanos(), one.atNanos()).unsent++;
            }
        }
        for (Operation one : Losses.writes(run)) {
            long atNanos = one.returnedNanos();
            row(variant, one.client().owner().name(), atNanos, atNanos).lost++;
            whole(variant).lost++;
        }
    }

    private RequestCount row(String variant, String client, long fromNanos, long untilNanos) {
        return rows.computeIfAbsent(
                new RowKey(variant, client, drawn.phase(fromNanos, untilNanos)),
                _ -> new RequestCount(error));
    }

    RequestCount row(RowKey key) {
        return Objects.requireNonNull(rows.get(key), () -> "no request belongs to " + key);
    }

    /** All phases and clients together. */
    RequestCount whole(String variant) {
        return wholeRuns.computeIfAbsent(variant, _ -> new RequestCount(error));
    }

    Set<String> variants() {
        return runs.keySet();
    }

    List<Judged> runs(String variant) {
        return Objects.requireNonNull(runs.get(variant), variant);
    }

    long runs(String variant, String promise, Status status) {
        return runs(variant).stream()
                .flatMap(one -> one.findings().stream())
                .filter(one -> one.subject().key().equals(promise) && one.status() == status)
                .count();
    }

    List<Subject> violated(String variant) {
        return runs(variant).stream()
                .flatMap(one -> Findings.subjects(one.findings(), Status.INVALID).stream())
                .distinct()
                .toList();
    }

    /** {@code 2 s (writes of near)}, or {@code none}. */
    String outage(String variant) {
        return Outages.longest(ofLongestOutage(variant))
                .map(one -> SimTime.length(one.time().nanos()) + " ("
                        + (one.isPartial() ? one.requests() + " of " : "")
                        + one.client().owner().name() + ")")
                .orElse("none");
    }

    private boolean isOpen(String variant) {
        Dossier run = ofLongestOutage(variant);
        return Outages.longest(run).isPresent() && new UnavailableFor().isLowerBound(run, "");
    }

    private Dossier ofLongestOutage(String variant) {
        return runs(variant).stream()
                .map(Judged::dossier)
                .max(Comparator.comparingLong(run ->
                        Outages.longest(run).map(one -> one.time().nanos()).orElse(0L)))
                .orElseThrow();
    }

    /** The texts that are right in a column of the table of variants. */
    List<String> cell(String variant, String column) {
        return switch (column) {
            case "longest outage" -> List.of((isOpen(variant) ? "> " : "") + outage(variant));
            case "lost writes" -> List.of(Digits.grouped(whole(variant).lost));
            case "median read latency" -> whole(variant).cell("read median");
            case "leader changes" ->
                List.of(Digits.brief(runs(variant).stream()
                        .mapToDouble(one -> Findings.number(one, Measures.LEADER_CHANGES))
                        .average()
                        .orElseThrow()));
            default -> verdict(variant, column);
        };
    }

    private List<String> verdict(String variant, String promise) {
        int all = runs(variant).size();
        for (Status status : List.of(Status.INVALID, Status.UNKNOWN)) {
            long count = runs(variant, promise, status);
            if (count > 0) {
                return List.of((status == Status.INVALID ? "NO" : "undecided")
                        + (all == 1 ? "" : " in " + count + " of " + all));
            }
        }
        return runs(variant, promise, Status.VALID) == all
                ? List.of("held", "untested")
                : List.of("-");
    }
}
