package dev.anachron.report;

import dev.anachron.check.Checkers;
import dev.anachron.check.SelectedMeasure;
import java.util.List;
import java.util.Map;

/** Short names of measures and promises for headings. */
public final class Phrases {
    /** The measure of money that is gone from a bank, or has appeared in it. */
    public static final String MONEY = "missing-money";

    /** Errors that are counted: the name of one, of several, and the promise that they break. */
    private static final Map<String, Fault> FAULTS = Map.ofEntries(
            fault("stale-reads", "old answer", "old answers", "linearizable"),
            fault("lost-writes", "lost write", "lost writes", "durability"),
            fault("lost-updates", "lost update", "lost updates", "mutual-exclusion"),
            fault("lost-additions", "lost addition", "lost additions", ""),
            fault("surplus-additions", "addition too many", "additions too many", ""),
            fault("lost-items", "lost item", "lost items", ""),
            fault("returned-items", "deleted item back", "deleted items back", ""),
            fault(MONEY, "missing from the total", "missing from the total", ""),
            fault("double-claims", "taken twice", "taken twice", ""),
            fault("empty-reads", "empty answer", "empty answers", ""),
            fault("belated-writes", "write that came late", "writes that came late", ""));

    /** Errors that break no promise, but come about as lost writes do. */
    private static final List<String> LOSSES = List.of("lost-additions", "lost-items");

    /** The words of {@link #NUMBERS} after a 1, if they differ. */
    private static final Map<String, String> SINGULAR = Map.of(
            "aborts",
            "attempt aborted",
            "elections",
            "election won",
            "refused-writes",
            "write refused",
            "woken-at-once",
            "client woken at once",
            "messages-per-operation",
            "message per operation",
            "siblings.max",
            "value in one answer",
            "staleness.versions.max",
            "version behind at most");

    /** Numbers that are neither good nor bad in themselves. */
    private static final Map<String, String> NUMBERS = Map.ofEntries(
            Map.entry("availability", "of the time available"),
            Map.entry("unavailable-for", "without an answer"),
            Map.entry("converged-after", "until all was well again"),
            Map.entry("aborts", "attempts aborted"),
            Map.entry("throughput", "answered"),
            Map.entry("stale-share", "of reads stale"),
            Map.entry("utilisation.processor", "load on the busiest processor"),
            Map.entry("utilisation.disk", "load on the busiest disk"),
            Map.entry("longest-queue", "in the longest queue"),
            Map.entry("elections", "elections won"),
            Map.entry("refused-writes", "writes refused"),
            Map.entry("wake-ups", "wake-ups"),
            Map.entry("woken-at-once", "clients woken at once"),
            Map.entry("messages-per-operation", "messages per operation"),
            Map.entry("server-messages-per-operation", "messages between servers per operation"),
            Map.entry("ok-fraction", "of the operations succeeded"),
            Map.entry("ok-fraction.min", "of the least successful kind of operation succeeded"),
            Map.entry("stable-latency.p50", "until all reads show an item, in the median"),
            Map.entry("stable-latency.max", "until all reads show an item, at most"),
            Map.entry("siblings.max", "values in one answer"),
            Map.entry("staleness.max", "out of date at most"),
            Map.entry("staleness.p50", "out of date, in the median"),
            Map.entry("staleness.p99", "out of date, at the 99th percentile"),
            Map.entry("staleness.versions.max", "versions behind at most"),
            Map.entry("fresh-after.p99", "until 99 % of reads see a write"),
            Map.entry("fresh-after.p999", "until 99.9 % of reads see a write"),
            Map.entry("fresh-after.p999.swept", "until 99.9 % of reads see a write"),
            Map.entry("fresh-at.0ms", "of reads see the write before them"),
            Map.entry("within-versions.1", "of reads return the newest version"));

    private static final Map<String, Outcome> PROMISES = Map.ofEntries(
            promise("linearizable", "linearizable", "not linearizable"),
            promise("nothing-lost", "nothing lost", "an acknowledged change lost"),
            promise("unique-ids", "all ids differ", "an id given twice"),
            promise("ordered-logs", "logs in order and whole", "a log out of order, or not whole"),
            promise("sequential", "one order for all", "no order fits all"),
            promise("causal", "causes seen first", "an effect seen without its cause"),
            promise("pram", "each client's writes in order", "a client's writes out of order"),
            promise(
                    "monotonic-writes",
                    "each client's writes in order",
                    "a client's writes out of order"),
            promise("regular", "regular", "not regular"),
            promise("safe", "safe", "not safe"),
            promise("serializable", "serializable", "not serializable"),
            promise("strict-serializable", "strictly serializable", "not strictly serializable"),
            promise(
                    "constant-total",
                    "every read found the same total",
                    "a read found another total"),
            promise("cursor-stability", "no update lost", "an update was lost"),
            promise("no-overdraft", "no account overdrawn", "an account overdrawn"),
            promise(
                    "validity",
                    "only what was asked for decided",
                    "something decided that was not asked for"),
            promise("integrity", "every node decided once", "a node changed its decision"),
            promise("no-exceptions", "no exception", "an exception in a node"),
            promise("no-storms", "no storm", "a storm of messages or timers"),
            promise("token-order", "no write with an old token", "a write with an old token taken"),
            promise(
                    "leader-append-only",
                    "leaders only append",
                    "a leader removed or overwrote an entry"),
            promise(
                    "consistent-prefix",
                    "reads show one order of changes",
                    "reads show no common order of changes"),
            promise(
                    "writes-follow-reads",
                    "each change after what led to it",
                    "a change before or without what led to it"),
            promise(
                    "single-system-image",
                    "no client went back in time",
                    "a client went back in time"),
            promise("session-lifetime", "no session ended too early", "a session ended too early"),
            promise("durability", "no write lost", "acknowledged writes lost"),
            promise("monotonic-reads", "never back in time", "back in time"),
            promise("read-your-writes", "own writes seen", "own write missed"),
            promise("convergence", "copies agree in the end", "copies differed too long"),
            promise("mutual-exclusion", "one writer at a time", "two writers at once"),
            promise("agreement", "one value chosen", "two values chosen"),
            promise("termination", "finished", "never finished"),
            promise("election-safety", "one leader per term", "two leaders in one term"),
            promise("log-matching", "logs match", "logs differ"),
            promise(
                    "leader-completeness",
                    "leaders have all that was committed",
                    "a leader lacked what was committed"),
            promise(
                    "state-machine-safety",
                    "nodes execute the same commands",
                    "nodes executed different commands"),
            promise(
                    "strong-clock-condition",
                    "times tell what came before",
                    "times do not tell what came before"),
            promise(
                    "clock-condition",
                    "causes before effects",
                    "an effect timed before its cause"));

    private Phrases() {}

    private record Fault(String one, String several, String promise) {}

    private record Outcome(String kept, String broken) {}

    private static Map.Entry<String, Fault> fault(
            String measure, String one, String several, String promise) {
        return Map.entry(measure, new Fault(one, several, promise));
    }

    private static Map.Entry<String, Outcome> promise(String name, String kept, String broken) {
        return Map.entry(name, new Outcome(kept, broken));
    }

    /** Whether the measure counts errors. */
    public static boolean counts(String measure) {
        return FAULTS.containsKey(measure);
    }

    /** {@code old answers}; {@code old answer} if the number is 1. */
    public static String counted(String measure, long count) {
        Fault fault = FAULTS.get(measure);
        return fault == null ? measure : count == 1 ? fault.one() : fault.several();
    }

    /** The promise that such an error breaks; empty if there is none. */
    public static String promiseOf(String measure) {
        Fault fault = FAULTS.get(measure);
        return fault == null ? "" : fault.promise();
    }

    /**
     * The promise whose violation explains best how such errors happened. A promise explains
     * itself.
     */
    public static String toldBy(String subject) {
        String promise = subject.equals(MONEY) ? "constant-total" : promiseOf(subject);
        return LOSSES.contains(subject) ? "durability" : promise.isEmpty() ? subject : promise;
    }

    /** The text after the number: {@code elections won}, or {@code election won} after a 1. */
    public static String after(String measure, double value) {
        String words = after(SelectedMeasure.wholeOf(measure)) + SelectedMeasure.suffix(measure);
        return value == 1 ? SINGULAR.getOrDefault(measure, words) : words;
    }

    private static String after(String measure) {
        MeasureName name = MeasureName.of(measure);
        if (name.isLatency()) {
            return switch (name.statistic()) {
                case "p50" -> "for a typical " + name.operation();
                case "mean" -> "per " + name.operation() + " on average";
                case "max" -> "for the slowest " + name.operation();
                default -> "at most for " + name.percentile() + " % of " + name.operation() + "s";
            };
        }
        if (name.isElectionTime()) {
            return switch (name.statistic()) {
                case "p50" -> "until there is a new leader, typically";
                case "mean" -> "until there is a new leader, on average";
                case "max" -> "until there is a new leader, at most";
                default ->
                    "until there is a new leader, in " + name.percentile() + " % of elections";
            };
        }
        return NUMBERS.getOrDefault(measure, "(" + Numbers.words(measure) + ")");
    }

    public static String kept(String promise) {
        Outcome outcome = PROMISES.get(promise);
        return outcome == null ? "kept " + spaced(promise) : outcome.kept();
    }

    public static String broken(String promise) {
        Outcome outcome = PROMISES.get(promise);
        return outcome == null ? "broke " + spaced(promise) : outcome.broken();
    }

    /** {@code snapshot isolation}. */
    private static String spaced(String promise) {
        return Checkers.isOfSteps(promise) ? "the rule " + promise : promise.replace('-', ' ');
    }

    public static String words(String subject) {
        return FAULTS.containsKey(subject) ? counted(subject, 2) : Numbers.words(subject);
    }

    /** The measure that counts the violations of a promise, or else the promise itself. */
    public static String countOf(String promise) {
        return FAULTS.keySet().stream()
                .filter(one -> promiseOf(one).equals(promise))
                .findFirst()
                .orElse(promise);
    }
}
