package dev.anachron.check;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.ShownLatency;

import java.util.Optional;

/** The value of a measure as a clause: {@code 3 reads returned an old value}. */
public final class MeasureSentences {

    private MeasureSentences() {}

    /** The clause for a value in the measure's own unit. It never begins with a name. */
    public static String clause(String measure, double value, String unit, Dossier run) {
        return ShownLatency.of(measure, run)
                        .map(MeasureSentences::latency)
                        .orElseGet(() -> marked(measure, value, unit, run))
                + SelectedMeasure.suffix(measure);
    }

    /** A clause on a measure whose value is already in words, for a run that is not kept. */
    public static String withAmount(String measure, double value, String amount) {
        String whole = SelectedMeasure.wholeOf(measure);
        return OperationLatency.named(measure)
                        .map(one -> took(
                                one.reads() ? "read" : "write",
                                one.percentile() == null
                                        ? "mean"
                                        : one.percentile().text(),
                                amount))
                        .orElseGet(() -> clause(whole, value, amount))
                + SelectedMeasure.suffix(measure);
    }

    private static String marked(String name, double value, String unit, Dossier run) {
        Optional<Measure> measure = Measures.named(name);
        Measurement found =
                measure.map(one -> one.marking(value, run)).orElse(Measurement.exactly(value));
        String whole = SelectedMeasure.wholeOf(name);

        return clause(whole, value, found.marked(amount(whole, value, unit)))
                + measure.filter(one -> counted(whole, 0).isEmpty()
                                || (value == 0 && found.failures().areAll()))
                        .flatMap(found::failuresLeftOutBy)
                        .map(text -> " (" + text + ")")
                        .orElse("");
    }

    private static String latency(ShownLatency shown) {
        String noun = shown.account().kind().noun();
        Percentile percentile = shown.measure().percentile();
        if (percentile == null) {
            return took(
                    shown.account().losses().isPresent() ? "answered " + noun : noun,
                    "mean",
                    amount(shown));
        }
        return shown.value().over()
                ? "the " + shown.statistic() + " of " + noun + "s was " + amount(shown)
                : took(noun, percentile.text(), amount(shown));
    }

    /** {@code 5.7 ms}, or {@code over 1 s}. */
    public static String amount(ShownLatency shown) {
        return shown.value().over()
                ? shown.value().text()
                : amount("", shown.value().millis(), "ms");
    }

    private static String clause(String measure, double value, String amount) {
        String[] parts = measure.split("\\.", -1);
        String statistic = parts[parts.length - 1];
        if (parts[0].equals("utilisation")) {
            return "the busiest " + statistic + " worked " + amount + " of the time";
        } else if (parts[0].equals("requests")) {
            return some((long) value, "request")
                    + (value > 1 ? " were " : " was ")
                    + statistic.replace('-', ' ');
        } else if (parts[0].equals("election-time")) {
            return statistic.matches("p10|p9.")
                    ? "the " + statistic + " of election times was " + amount
                    : took("election", statistic, amount);
        } else if (parts[0].equals("fresh-after") && parts.length > 1) {
            return "it took " + amount + " until " + share(parts[1]) + " of reads saw a write";
        } else if (parts[0].equals("fresh-at")) {
            String wait = measure.substring(measure.indexOf('.') + 1);
            return amount + " of the reads " + wait + " after a write saw it";
        } else if (parts[0].equals("within-versions")) {
            return amount + " of reads returned "
                    + (statistic.equals("1")
                            ? "the newest version"
                            : "one of the " + statistic + " newest versions");
        }
        return switch (measure) {
            case "unavailable-for" ->
                value == 0 ? "no client waited in vain" : "a client got no answer for " + amount;
            case "availability" -> "clients were served " + amount + " of the time";
            case "throughput" -> "operations succeeded at a rate of " + amount;
            case "queue-growth" ->
                value == 0 ? "no queue kept growing" : "the queues kept growing, by " + amount;
            case "stale-share" -> amount + " of reads returned an old value";
            case "converged-after" -> "recovery from the last fault took " + amount;
            case "behind-for" -> "a node stayed behind for " + amount;
            case "messages-per-operation" -> "an operation cost " + amount + " messages on average";
            case "staleness.max" ->
                value == 0
                        ? "no answer was out of date"
                        : "answers were up to " + amount + " out of date";
            case "staleness.p50" -> "the median staleness of old answers was " + amount;
            case "staleness.p99" ->
                "the 99th percentile of the staleness of old answers was " + amount;
            case "missing-money" ->
                value == 0
                        ? "no money was lost"
                        : "the total of all accounts " + (value > 0 ? "fell" : "rose") + " by "
                                + Math.abs((long) value);
            default ->
                counted(measure, (long) value)
                        .orElse("the measure ‘" + measure + "’ was " + amount);
        };
    }

    /** The value with few digits, and its unit. */
    public static String amount(String measure, double value, String unit) {
        if (Double.isInfinite(value)) {
            return "longer than the run";
        } else if (measure.equals("availability")) {
            return amount("", 100 * value, "%");
        }
        return switch (unit) {
            case "ms" ->
                value >= 999.5 ? Digits.fixed(value / 1000, 1) + " s" : Digits.brief(value) + " ms";
            case "/s" ->
                (value < 100 ? Digits.brief(value) : Digits.grouped(Math.round(value))) + "/s";
            case "%" -> Digits.percent(value, 1) + " %";
            default -> (Digits.text(value, value < 1 ? 3 : 1) + " " + unit).strip();
        };
    }

    private static String took(String noun, String statistic, String time) {
        return switch (statistic) {
            case "p50" -> "a typical " + noun + " took " + time;
            case "mean" -> noun + "s took " + time + " on average";
            case "max" -> "the slowest " + noun + " took " + time;
            default -> share(statistic) + " of " + noun + "s took at most " + time;
        };
    }

    private static Optional<String> counted(String measure, long count) {
        String was = count > 1 ? " were " : " was ";
        return Optional.ofNullable(
                switch (measure) {
                    case "aborts" -> some(count, "attempt") + " at a transaction" + was + "aborted";
                    case "belated-writes" ->
                        some(count, "write") + " took effect after the client had given up";
                    case "double-claims" ->
                        some(count, "claim") + " succeeded for a name that was already taken";
                    case "elections" -> some(count, "election") + was + "won";
                    case "empty-reads" ->
                        some(count, "read") + " came back empty after a value had been written";
                    case "longest-queue" ->
                        "the longest queue at a node had " + Counts.of(count, "request");
                    case "lost-additions" ->
                        count == 0
                                ? "no acknowledged addition was missing in the last read"
                                : "the counter was " + count + " too low in the last read";
                    case "lost-items" ->
                        some(count, "acknowledged item") + was + "missing in the last read";
                    case "lost-updates" -> some(count, "update") + " under a lock" + was + "lost";
                    case "lost-writes" -> some(count, "acknowledged write") + was + "lost";
                    case "refused-writes" ->
                        some(count, "write") + was + "refused for an old token";
                    case "returned-items" -> some(count, "deleted item") + " came back";
                    case "siblings.max" -> "a read returned at most " + Counts.of(count, "value");
                    case "stale-reads" -> some(count, "read") + " returned an old value";
                    case "staleness.versions.max" ->
                        "answers were at most " + Counts.of(count, "version") + " behind";
                    case "surplus-additions" ->
                        count == 0
                                ? "no counter ended too high"
                                : "the count ended too high by " + count;
                    case "wake-ups" -> "watching clients got " + some(count, "notification");
                    case "woken-at-once" -> "one change woke at most " + Counts.of(count, "client");
                    default -> null;
                });
    }

    private static String some(long count, String noun) {
        return count == 0 ? "no " + noun : Counts.of(count, noun);
    }

    private static String share(String percentile) {
        return (percentile.equals("p999") ? "99.9" : percentile.substring(1)) + " %";
    }
}
