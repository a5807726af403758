package dev.anachron.report;

import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.ElectionTime;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.scenario.Expectation;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A promise or measure that a question, a finding or a harm is about. Only this type looks into their names. */
public sealed interface Subject permits Known, Subject.Other {
    /** The five properties of the Raft paper (Figure 3), by the names of their checkers. */
    List<String> RAFT_SAFETY = List.of(
            "election-safety",
            "leader-append-only",
            "log-matching",
            "leader-completeness",
            "state-machine-safety");

    /** The name in scenarios and stored results. */
    String key();

    /** A subject without a rule of its own in reports, such as a percentile or a user's checker. */
    record Other(String key) implements Subject {}

    static Subject named(String key) {
        return Known.withKey(key).orElseGet(() -> new Other(key));
    }

    static Subject of(Expectation expectation) {
        return named(expectation.subject());
    }

    /** Whether this subject is one of these. */
    default boolean is(Known... some) {
        return this instanceof Known known && Arrays.asList(some).contains(known);
    }

    /** This measure over all clients. */
    default Subject whole() {
        return named(SelectedMeasure.wholeOf(key()));
    }

    /** The words for a measure, or the name of a promise. */
    default String words() {
        return Measures.named(key()).isPresent() ? MeasureWords.label(key()) : key();
    }

    default boolean countsErrors() {
        return MeasureWords.countsErrors(key());
    }

    /** The promise whose violation explains the counted errors. Any other subject explains itself. */
    default Subject toldBy() {
        return named(MeasureWords.toldBy(key()));
    }

    /** The promise that each of the counted errors breaks. */
    default Optional<Subject> brokenByEach() {
        return Optional.of(MeasureWords.promiseOf(key()))
                .filter(promise -> !promise.isEmpty())
                .map(Subject::named);
    }

    /** Whether this subject says how many reads were stale, or how stale. */
    default boolean isOfStaleness() {
        return MeasureWords.isOfStaleness(key());
    }

    /** Whether this subject counts or forbids the lost updates of transactions. */
    default boolean isOfLostUpdates() {
        return is(Known.LOST_UPDATES, Known.CURSOR_STABILITY);
    }

    default boolean isLatency() {
        return Waits.isLatency(key());
    }

    /** Whether this subject is about clients that wait for answers. */
    default boolean isOfWaits() {
        return Waits.isAbout(key());
    }

    /** Whether this subject is one of the five properties of the Raft paper. */
    default boolean isOfRaftSafety() {
        return RAFT_SAFETY.contains(key());
    }

    default boolean isOfAvailability() {
        return is(Known.AVAILABILITY, Known.OUTAGE);
    }

    default boolean isElectionTime() {
        return key().startsWith(ElectionTime.FAMILY);
    }

    /** Whether this subject is the number or duration of elections. */
    default boolean isOfElections() {
        return is(Known.ELECTIONS) || isElectionTime();
    }

    /** Whether this subject concerns leaders and outages, which no single operation shows. */
    default boolean isOfWholeRun() {
        Subject whole = whole();
        return whole.isOfAvailability()
                || whole.isOfElections()
                || whole.is(Known.LEADER_CHANGES, Known.CONVERGED_AFTER);
    }

    /** Whether only a read at a lagging replica can put this subject to the test. */
    default boolean needsOldRead() {
        return isOfStaleness()
                || is(
                        Known.LINEARIZABLE,
                        Known.SEQUENTIAL,
                        Known.CAUSAL,
                        Known.PRAM,
                        Known.REGULAR,
                        Known.READ_YOUR_WRITES,
                        Known.MONOTONIC_READS,
                        Known.CONSISTENT_PREFIX);
    }

    /** Whether a lost write would show in this subject. */
    default boolean showsLosses() {
        return key().startsWith("lost-")
                || is(Known.DURABILITY, Known.NOTHING_LOST, Known.LINEARIZABLE);
    }
}
