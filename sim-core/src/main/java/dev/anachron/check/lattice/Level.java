package dev.anachron.check.lattice;

import dev.anachron.subject.Promise;

import java.util.List;

/**
 * A consistency model and its place among the others.
 *
 * @param promise the model
 * @param weaker the models that it implies directly
 * @param local whether a history keeps it if each object alone does
 * @param availability the availability that a store with this model can reach
 * @param source the paper that defined it
 */
public record Level(
        Promise promise,
        List<Promise> weaker,
        boolean local,
        Availability availability,
        String source) {

    /**
     * Bailis and others, "Highly available transactions", VLDB 2014, section 5;
     * jepsen.io/consistency; for the levels that are not there, what follows from their
     * implications.
     */
    public enum Availability {
        /** A client gets an answer if it reaches any replica. */
        TOTAL("total"),
        /** A client gets an answer if it always uses the same replica. */
        STICKY("sticky"),
        /** During some partitions, some clients get no answer. */
        UNAVAILABLE("unavailable");

        private final String text;

        Availability(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }
}
