package dev.anachron.subject;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a question, an expectation, a finding or a harm is about: a promise or a measure. Code asks
 * a subject for its traits, and never looks into its key.
 */
public interface Subject {
    /** The subject of a scenario without {@code about}. */
    Subject NONE = () -> "";

    Comparator<Subject> BY_KEY = Comparator.comparing(Subject::key);

    /** The name in scenarios and stored results. */
    String key();

    /** The name in a sentence about a violation: {@code linearizability}. */
    default String noun() {
        return key();
    }

    /** The name in headings. */
    default String label() {
        return key();
    }

    /** The clause for a run that tested and kept this promise. */
    default String kept() {
        return noun() + " held";
    }

    /** The clause for a run that violated this promise. */
    default String broken() {
        return noun() + " was violated";
    }

    /** The words with which a picture marks the last action of a violation. */
    default String mark() {
        return "wrong!";
    }

    default Family family() {
        return Family.NONE;
    }

    default boolean isIn(Family family) {
        return family() == family;
    }

    default boolean has(Trait trait) {
        return family().has(trait);
    }

    /** How grave it is if this promise is violated, or if this measure counts errors. */
    default Gravity gravity() {
        return Gravity.UNRANKED;
    }

    /** Whether this is a measure whose value should be zero. */
    default boolean countsErrors() {
        return false;
    }

    /** The promise that each of the counted errors violates. */
    default Optional<Promise> brokenByEach() {
        return Optional.empty();
    }

    /** The promise whose violation explains counted errors. Any other subject explains itself. */
    default Subject toldBy() {
        return brokenByEach().<Subject>map(promise -> promise).orElse(this);
    }

    /** The client, group or region to which a measure is restricted; empty for all clients. */
    default String clients() {
        return "";
    }

    /** The words that end a phrase about a measure for some clients. */
    default String clientsSuffix() {
        return clients().isEmpty() ? "" : " (" + clients() + " only)";
    }

    /** This subject for all clients. */
    default Subject whole() {
        return this;
    }

    /** Whether this subject is one of these. */
    default boolean is(Subject... some) {
        return Arrays.asList(some).contains(this);
    }

    /** The nouns of some subjects. */
    static List<String> nouns(List<? extends Subject> subjects) {
        return subjects.stream().map(Subject::noun).toList();
    }

    /** The keys of some subjects. */
    static List<String> keys(Collection<? extends Subject> subjects) {
        return subjects.stream().map(Subject::key).toList();
    }

    /** The subjects that reports choose themselves, which are no single promise or measure. */
    enum Overall implements Subject {
        /** Each variant is meant to break a promise of its own. */
        PROMISES("promises"),

        /** Nothing is expected, so the subject is the gravest thing that happened in each run. */
        OUTCOME("outcome"),

        /** A page counts the runs with a long outage. */
        LONG_OUTAGE("long-outage");

        private final String key;

        Overall(String key) {
            this.key = key;
        }

        @Override
        public String key() {
            return key;
        }
    }

    /** A name in a stored result that is no promise or measure of the catalogue. */
    record Unknown(String key) implements Subject {}
}
