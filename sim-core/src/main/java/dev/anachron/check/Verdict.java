package dev.anachron.check;

import dev.anachron.base.CommandWords;
import dev.anachron.base.ControlCharacters;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a checker.
 *
 * @param status valid, unknown or invalid
 * @param reason one sentence for people
 * @param evidence the proof of an {@code INVALID}, in the order in which to read it
 * @param tested whether the run could have shown a breach at all; a {@code VALID} without this
 *     means nothing
 * @param largest the proof of the largest breach, if there are several and {@code evidence} proves
 *     another one
 * @param violation what broke the promise; {@link Violations#of} adds the roles that a checker does
 *     not know
 */
public record Verdict(
        Status status,
        String reason,
        List<Evidence> evidence,
        boolean tested,
        List<Evidence> largest,
        Violation violation) {
    /** A cluster may have hundreds of shards, with a reason each. */
    private static final int SHARDS_AT_MOST = 12;

    private static final Comparator<Verdict> GRAVITY =
            Comparator.comparing(Verdict::status).thenComparing(Verdict::tested);

    /** Sentences quote the values of programs, which may hold any character. */
    public Verdict {
        reason = ControlCharacters.escaped(reason);
    }

    /** A verdict with one breach, or none. */
    public Verdict(Status status, String reason, List<Evidence> evidence, boolean tested) {
        this(
                status,
                reason,
                evidence,
                tested,
                List.of(),
                status == Status.INVALID ? Violation.Plain.CONTRADICTION : Violation.Plain.NONE);
    }

    /** This verdict with its violation. */
    public Verdict with(Violation found) {
        return new Verdict(status, reason, evidence, tested, largest, found);
    }

    /** The three values; a later one outweighs an earlier one. */
    public enum Status {
        VALID,
        /** The checker's budget ended first. Never to be read as valid. */
        UNKNOWN,
        INVALID;

        /** As {@code result.json} writes it. */
        public String text() {
            return switch (this) {
                case VALID -> "valid";
                case UNKNOWN -> "unknown";
                case INVALID -> "invalid";
            };
        }
    }

    /**
     * One piece of evidence.
     *
     * @param operation the number of the operation; -1 if it is about something else
     * @param atNanos the moment of the event
     * @param text what happened at this moment
     * @param noted the fact that it is about; null if it is about something else
     * @param entry the entry of a log that is missing somewhere; {@link Version#NONE} for none
     * @param parties the nodes and clients that it is about, the one that acted first
     */
    public record Evidence(
            int operation,
            long atNanos,
            String text,
            @Nullable Noted noted,
            Version entry,
            List<NodeId> parties) {
        /**
         * In place of an operation: the text is about other runs, and its time only gives it a
         * place in the story.
         */
        public static final int OTHER_RUNS = -2;

        public Evidence {
            text = ControlCharacters.escaped(text);
            parties = List.copyOf(parties);
        }

        /** Evidence about no party but the one that noted the fact. */
        public Evidence(
                int operation, long atNanos, String text, @Nullable Noted noted, Version entry) {
            this(
                    operation,
                    atNanos,
                    text,
                    noted,
                    entry,
                    noted == null ? List.of() : List.of(noted.node()));
        }

        /** Evidence about parties, without a fact. */
        public Evidence(int operation, long atNanos, String text, List<NodeId> parties) {
            this(operation, atNanos, text, null, Version.NONE, parties);
        }

        /** Evidence without a fact. */
        public Evidence(int operation, long atNanos, String text) {
            this(operation, atNanos, text, null, Version.NONE);
        }

        /** An operation with its result. */
        public static Evidence of(Operation operation) {
            return of(operation, operation.text());
        }

        /** An operation, at its call, in other words than its own. */
        public static Evidence of(Operation operation, String text) {
            return new Evidence(operation.id(), operation.invokedNanos(), text);
        }

        /** Evidence about a recorded fact. */
        public static Evidence of(Noted noted) {
            return new Evidence(
                    -1,
                    noted.atNanos(),
                    noted.node().owner() + ": " + CommandWords.of(noted.fact()),
                    noted,
                    Version.NONE);
        }
    }

    public static Verdict valid(String reason) {
        return new Verdict(Status.VALID, reason, List.of(), true);
    }

    /** The verdict if each of these things did {@code what}: "Each of 5 reads showed 20 in all." */
    public static Verdict validFor(long count, String thing, String what) {
        return valid((count == 1 ? "The one " + thing : "Each of " + count + " " + thing + "s")
                + " " + what);
    }

    /** The verdict if nothing happened that could have broken the promise. */
    public static Verdict untested(String reason) {
        return new Verdict(Status.VALID, reason, List.of(), false);
    }

    public static Verdict unknown(String reason) {
        return new Verdict(Status.UNKNOWN, reason, List.of(), true);
    }

    /**
     * The verdict on all shards: the most serious one, with the reasons of all shards that have it
     * and the evidence of one of them.
     */
    static Verdict ofAll(Map<String, Verdict> byShard) {
        if (byShard.size() == 1) {
            return byShard.values().iterator().next();
        }
        Verdict gravest = Collections.max(byShard.values(), GRAVITY);
        List<Map.Entry<String, Verdict>> deciding = byShard.entrySet().stream()
                .filter(entry -> GRAVITY.compare(entry.getValue(), gravest) == 0)
                .toList();
        int more = deciding.size() - SHARDS_AT_MOST;
        String reasons = deciding.stream()
                .limit(SHARDS_AT_MOST)
                .map(entry ->
                        "Shard " + entry.getKey() + ": " + entry.getValue().reason())
                .collect(Collectors.joining(" "));
        return new Verdict(
                gravest.status,
                more > 0 ? reasons + " The same verdict on " + more + " more shards." : reasons,
                gravest.evidence,
                gravest.tested,
                gravest.largest,
                gravest.violation);
    }

    public static Verdict invalid(String reason, List<Evidence> evidence) {
        return new Verdict(Status.INVALID, reason, evidence, true);
    }

    /** A verdict with several breaches, with the evidence of the first and of the largest one. */
    public static Verdict invalid(String reason, List<Evidence> evidence, List<Evidence> largest) {
        return new Verdict(
                Status.INVALID, reason, evidence, true, largest, Violation.Plain.CONTRADICTION);
    }
}
