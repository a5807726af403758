package dev.anachron.recount;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Some requests, and the cells that a row with just these must have. */
final class RequestCount {
    static final List<String> COLUMNS = List.of(
            "reads answered",
            "read median",
            "read p99",
            "stale reads",
            "by up to",
            "writes answered",
            "write median",
            "write p99");

    /** In the order of their ranks. */
    enum Fate {
        ANSWERED,
        REFUSED,
        SILENCE
    }

    record Wait(Fate fate, long nanos) {}

    final List<Wait> reads = new ArrayList<>();
    final List<Wait> writes = new ArrayList<>();
    final List<Long> staleNanos = new ArrayList<>();
    long judged;
    long unsent;
    long pending;
    long lost;

    /** The share by which a percentile may be wrong. */
    private final double error;

    RequestCount(double error) {
        this.error = error;
    }

    void add(Operation request, @Nullable ReadStaleness read, Dossier run) {
        long nanos = Math.min(request.returnedNanos(), run.endNanos()) - request.invokedNanos();
        boolean refused = request.outcome() == Outcome.FAIL
                && nanos < run.load().client(request.client()).timeoutNanos();
        (request.isRead() ? reads : writes)
                .add(new Wait(
                        request.ok() ? Fate.ANSWERED : refused ? Fate.REFUSED : Fate.SILENCE,
                        nanos));
        judged += read == null ? 0 : 1;
        if (read != null && read.stale()) {
            staleNanos.add(read.staleNanos());
        }
    }

    /**
     * The texts that are right in a column; there are several only if percentiles are not exact.
     */
    List<String> cell(String column) {
        List<Wait> waits = column.startsWith("write") ? writes : reads;
        return switch (column) {
            case "reads answered", "writes answered" -> percent(answered(waits), waits.size());
            case "read median", "write median" -> percentile(waits, 50);
            case "read p99", "write p99" -> percentile(waits.size() < 100 ? List.of() : waits, 99);
            case "stale reads" -> percent(staleNanos.size(), judged);
            case "by up to" -> List.of(staleNanos.isEmpty() ? "" : SimTime.length(stalest()));
            default -> throw new AssertionError("no recount of the column " + column);
        };
    }

    /** The counts of a row of {@code table.csv} that no table prints. */
    Map<String, Long> counts() {
        return Map.of(
                "reads", (long) reads.size(),
                "writes", (long) writes.size(),
                "unsent", unsent,
                "pending", pending,
                "lost_writes", lost);
    }

    long stalest() {
        return staleNanos.stream().max(Long::compare).orElse(0L);
    }

    static long answered(List<Wait> waits) {
        return waits.stream().filter(one -> one.fate == Fate.ANSWERED).count();
    }

    private static List<String> percent(long part, long all) {
        return List.of(all == 0 ? "" : Digits.percent(100.0 * part / all, 0) + " %");
    }

    /** Silence is never shown as faster than an answer. */
    private List<String> percentile(List<Wait> waits, int percent) {
        if (waits.isEmpty()) {
            return List.of("");
        }
        List<Wait> ranked = waits.stream()
                .sorted(Comparator.comparing(Wait::fate).thenComparingLong(Wait::nanos))
                .toList();
        Wait wait = ranked.get(Math.ceilDiv(percent * ranked.size(), 100) - 1);
        int answered = (int) answered(waits);
        long slowest = answered == 0 ? 0 : ranked.get(answered - 1).nanos;
        return switch (wait.fate) {
            case ANSWERED -> lengths("", wait.nanos);
            case REFUSED -> List.of("refused");
            case SILENCE -> lengths("> ", Math.max(slowest, wait.nanos));
        };
    }

    private List<String> lengths(String mark, long nanos) {
        return IntStream.rangeClosed(-20, 20)
                .mapToObj(
                        step -> mark + SimTime.length(Math.round(nanos * (1 + error * step / 20))))
                .distinct()
                .toList();
    }
}
