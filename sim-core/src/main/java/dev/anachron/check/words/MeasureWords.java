package dev.anachron.check.words;

import dev.anachron.base.Lists;
import dev.anachron.check.SelectedMeasure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The words for one measure, and the table of them for all measures. The table also says which
 * measures count errors, and which promise explains those errors.
 *
 * @param noun its name without an article; plural for a count
 * @param singular the noun after a 1; empty if the measure is no count
 * @param clause a template in which {@code #} stands for the value. {@code (s)} and {@code (were)}
 *     become singular or plural.
 */
public record MeasureWords(String noun, String singular, String clause) {
    public static final String MONEY = "missing-money";

    /** The measures that count errors, by name. */
    private static final Map<String, ErrorCount> ERRORS = new LinkedHashMap<>();

    /** The key is a pattern of names, whose groups the words may use. The first match decides. */
    private static final Map<String, MeasureWords> ALL = new LinkedHashMap<>();

    /**
     * @param promise the promise whose violation explains such errors; empty for none
     * @param breaks whether each of them breaks that promise
     */
    private record ErrorCount(String promise, boolean breaks) {}

    static {
        addViolationCount("stale-reads", "linearizable", "# read(s) (were) stale");
        addViolationCount("lost-writes", "durability", "# acknowledged write(s) (were) lost");
        addViolationCount("lost-updates", "mutual-exclusion", "# update(s) (were) lost");
        addErrorCount("lost-additions", "durability", "the last read was too low by #");
        addErrorCount(
                "lost-items", "durability", "# acknowledged item(s) (were) missing in the end");
        addErrorCount("surplus-additions", "", "the last read was too high by #");
        addErrorCount("returned-items", "", "# deleted item(s) came back");
        addErrorCount(
                "double-claims", "", "# claim(s) succeeded for a name that was already taken");
        addErrorCount(
                "empty-reads", "", "# read(s) came back empty after a value had been written");
        addErrorCount("belated-writes", "", "# write(s) took effect after the client had given up");
        ERRORS.put(MONEY, new ErrorCount("constant-total", false));

        addCount("aborts", "aborted attempt(s)", "# attempt(s) at a transaction (were) aborted");
        addCount("elections", "election(s)", "# election(s) (were) won");
        addCount("leader-changes", "leader change(s)", "the leader changed # time(s)");
        addCount(
                "refused-writes", "refused write(s)", "# write(s) (were) refused for an old token");
        addCount("wake-ups", "notification(s)", "watching clients got # notification(s)");
        addCount("woken-at-once", "client(s) woken at once", "the busiest change woke # client(s)");
        addCount(
                "longest-queue",
                "queued request(s)",
                "the longest queue at a node had # request(s)");
        addCount("siblings.max", "value(s) in one answer", "a read returned at most # value(s)");
        addCount(
                "staleness.versions.max", "missed version(s)", "reads missed at most # version(s)");
        addCount(
                "messages-per-operation",
                "message(s) per operation",
                "an operation cost # message(s) on average");
        addCount("requests.(.+)", "$1 request(s)", "# request(s) (were) $1");

        addAmount("availability", "availability", "clients were served # of the time");
        addAmount("unavailable-for", "longest outage", "");
        addAmount("ok-fraction", "success rate", "# of requests succeeded");
        addAmount("ok-fraction.min", "success rate of the worst kind of request", "");
        addAmount("throughput", "throughput", "");
        addAmount("converged-after", "time to recover", "");
        addAmount("diverged-for", "time of disagreement", "replicas disagreed about a write for #");
        addAmount("behind-for", "time behind", "a node stayed behind for #");
        addAmount("stale-share", "share of stale reads", "# of reads were stale");
        addAmount("staleness.max", "max staleness", "reads were stale by up to #");
        addAmount("utilisation.(.+)", "utilisation of the busiest $1", "");
        addAmount("fresh-at.(.+)", "coordinators' share of fresh reads $1 after a write", "");
        addAmount("fresh-after.(p9+).swept", "$1 of the time until probing reads are fresh", "");
        addAmount("fresh-after.(p9+).*", "$1 of the time until reads are fresh", "");
        addAmount("within-versions.1", "share of fresh reads", "");
        addAmount("within-versions.(.+)", "share of reads of the latest $1 versions", "");
        addAmount("probe.(read|write).(.+)", "$2 of the probe's $1 latency", "");
        for (String among : List.of("answered", "sent", "offered")) {
            String name = "latency.(read|write)." + among;
            String rest =
                    " latency of " + (among.equals("offered") ? "sent and unsent" : among) + " $1s";
            addAmount(name + ".p50", "median" + rest, "");
            addAmount(name + ".max", "greatest" + rest, "");
            addAmount(name + ".p999", "p99.9" + rest, "");
            addAmount(name + ".(.+)", "$2" + rest, "");
        }
        addAmount("latency.(read|write).*p50", "median $1 latency", "the median $1 took #");
        addAmount("latency.(read|write).*mean", "mean $1 latency", "$1s took # on average");
        addAmount("latency.(read|write).*max", "greatest $1 latency", "the slowest $1 took #");
        addAmount("latency.(read|write).*p999", "p99.9 $1 latency", "");
        addAmount("latency.(read|write).*(p[0-9]+)", "$2 $1 latency", "");
        addAmount("(.+).p50", "median $1", "");
        addAmount("(.+).max", "greatest $1", "");
        addAmount("(.+).(mean|p[0-9]+)", "$2 $1", "");
        addAmount("(.*)", "$1", "");
    }

    private static void addViolationCount(String name, String promise, String clause) {
        addErrorCount(name, promise, clause);
        ERRORS.put(name, new ErrorCount(promise, true));
    }

    private static void addErrorCount(String name, String promise, String clause) {
        addCount(name, name.replace('-', ' ').replaceFirst("s$", "(s)"), clause);
        ERRORS.put(name, new ErrorCount(promise, false));
    }

    private static void addCount(String name, String noun, String clause) {
        ALL.put(name, new MeasureWords(noun.replace("(s)", "s"), noun.replace("(s)", ""), clause));
    }

    private static void addAmount(String name, String noun, String clause) {
        ALL.put(
                name,
                new MeasureWords(noun, "", clause.isEmpty() ? "the " + noun + " was #" : clause));
    }

    /** The words for a measure, without the clients that its name may select. */
    public static MeasureWords of(String measure) {
        String whole = SelectedMeasure.wholeOf(measure);
        MeasureWords exact = ALL.get(whole);
        if (exact != null) {
            return exact;
        }
        var found = Lists.first(ALL.entrySet(), entry -> whole.matches(entry.getKey()))
                .orElseThrow();
        UnaryOperator<String> filled =
                words -> whole.replaceFirst(found.getKey(), words).replace('-', ' ');
        MeasureWords words = found.getValue();
        return new MeasureWords(
                filled.apply(words.noun), filled.apply(words.singular), filled.apply(words.clause));
    }

    /** The noun with its clients, as a heading: {@code median read latency (europe only)}. */
    public static String label(String measure) {
        return of(measure).noun + SelectedMeasure.suffix(measure);
    }

    public boolean isCount() {
        return !singular.isEmpty();
    }

    /** The noun after a number: {@code stale read} after a 1. */
    public String after(double value) {
        return value == 1 && isCount() ? singular : noun;
    }

    public static boolean countsErrors(String measure) {
        return ERRORS.containsKey(measure);
    }

    /** The promise that each of the counted errors breaks; empty if there is none. */
    public static String promiseOf(String measure) {
        ErrorCount errors = ERRORS.get(measure);
        return errors != null && errors.breaks ? errors.promise : "";
    }

    /** The promise whose violation explains the counted errors. Any other subject explains itself. */
    public static String toldBy(String subject) {
        ErrorCount errors = ERRORS.get(subject);
        return errors == null || errors.promise.isEmpty() ? subject : errors.promise;
    }

    /** The measure that counts the violations of a promise. */
    public static Optional<String> countOf(String promise) {
        return Lists.first(ERRORS.keySet(), candidate -> promiseOf(candidate).equals(promise));
    }

    /** Whether the measure is the distance of a counter from the nearest sum that may be right. */
    public static boolean isOfSums(String measure) {
        return measure.equals("lost-additions") || measure.equals("surplus-additions");
    }

    /** Whether the measure says how many reads were stale, or how stale. */
    public static boolean isOfStaleness(String measure) {
        return measure.startsWith("stale");
    }
}
