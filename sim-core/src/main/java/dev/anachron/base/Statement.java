package dev.anachron.base;

import java.util.Optional;

/** One line of a transaction. Its text is its form in scenarios: {@code write a=a-5}. */
public sealed interface Statement extends Described {
    /** The object that it uses; empty for none or many. */
    default Optional<String> about() {
        return Optional.empty();
    }

    /** As {@link #about}, or {@code r*} for all objects whose names begin with r. */
    default String target() {
        return about().orElse("");
    }

    /** Whether the statement changes an object. */
    default boolean writes() {
        return false;
    }

    /** Reads an object. */
    record Read(String key) implements Statement {
        @Override
        public Optional<String> about() {
            return Optional.of(key);
        }

        @Override
        public void describe(Description to) {
            to.word("read").key(key);
        }
    }

    /**
     * A read by a condition: returns every object that has a value and whose name begins like this.
     */
    record ReadAll(String beginning) implements Statement {
        @Override
        public String target() {
            return beginning + "*";
        }

        @Override
        public void describe(Description to) {
            to.word("read").value(beginning + "*");
        }
    }

    /** A statement that changes one object. */
    sealed interface Writing extends Statement {
        String key();

        @Override
        default Optional<String> about() {
            return Optional.of(key());
        }

        @Override
        default boolean writes() {
            return true;
        }
    }

    /** Replaces an object's value. */
    record Write(String key, long value) implements Writing {
        @Override
        public void describe(Description to) {
            to.word("write").assign(key, value);
        }
    }

    /**
     * Writes the number that the transaction read before, plus or minus a constant. The client
     * computes it, so it overwrites changes that others made in between.
     */
    record Change(String key, long by) implements Writing {
        @Override
        public void describe(Description to) {
            to.word("write").put(key, key + (by < 0 ? "" : "+") + by);
        }
    }

    /** Adds to the value in the store, like {@code UPDATE … SET balance = balance - 5}. */
    record Add(String key, long by) implements Writing {
        @Override
        public void describe(Description to) {
            to.word("add").assign(key, by);
        }
    }

    /** Appends an item to a list. */
    record Append(String key, long item) implements Writing {
        @Override
        public void describe(Description to) {
            to.word("append").assign(key, item);
        }
    }

    /**
     * Continues only if the sum of the values read is within a bound. Otherwise the transaction
     * ends here, without the statements that follow.
     *
     * @param least whether the bound is the least sum allowed, not the greatest
     */
    record OnlyIf(boolean least, long bound) implements Statement {
        /** Whether the transaction continues. */
        public boolean allows(long sum) {
            return least ? sum >= bound : sum <= bound;
        }

        @Override
        public void describe(Description to) {
            to.word(least ? "only if sum >=" : "only if sum <=").value(bound);
        }
    }

    /** The client waits for this long. */
    record Wait(long nanos) implements Statement {
        @Override
        public void describe(Description to) {
            to.word("wait").span(nanos);
        }
    }
}
