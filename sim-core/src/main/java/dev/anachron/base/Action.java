package dev.anachron.base;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The effect of one statement of a transaction on one object, as the client learns it after the
 * commit.
 *
 * @param kind how it used the object
 * @param key the object
 * @param value the value that it read, wrote or appended
 * @param version the number of this value among all values of the object, from 1; 0 for the initial
 *     value
 * @param writer the transaction that wrote the value, {@code c1#5}; empty for the initial value
 */
public record Action(Kind kind, String key, Value value, long version, String writer)
        implements Described {
    private static final int LONGEST = 5;

    /** How a transaction uses an object. */
    public enum Kind {
        READ("read"),
        /**
         * A read of all objects whose names begin alike; the value is the number of objects found.
         */
        LOOKED("read"),
        /** One object found by such a read. */
        FOUND("read"),
        WRITE("wrote"),
        /** An item was added to the end of a list. */
        APPEND("appended");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** {@code read}, {@code wrote} or {@code appended}. */
        public String verb() {
            return word;
        }

        /** Whether this action changes the object. */
        public boolean writes() {
            return this == WRITE || this == APPEND;
        }
    }

    /** A long list shortened to its last items, which identify it. */
    public static String brief(Value value) {
        List<Value> items = value instanceof Value.Listing list ? list.values() : List.of();
        if (items.size() <= LONGEST) {
            return value.text();
        }
        return items.subList(items.size() - LONGEST, items.size()).stream()
                .map(Value::text)
                .collect(Collectors.joining(" ", "[ … ", " ]"));
    }

    /** The object with its value, without a verb: {@code x=1}. */
    public Described assignment() {
        return this::describeAssignment;
    }

    @Override
    public void describe(Description to) {
        if (kind.writes()) {
            to.word(kind.word);
        }
        describeAssignment(to);
    }

    private void describeAssignment(Description to) {
        if (kind == Kind.LOOKED) {
            to.put(key, value.text() + " objects");
        } else if (value instanceof Value.Int number) {
            to.assign(key, number.number());
        } else {
            to.put(key, brief(value));
        }
    }
}
