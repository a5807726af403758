package dev.anachron.base;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An operation on append-only logs in the manner of Kafka, as Maelstrom's workloads.md defines
 * them.
 */
public sealed interface LogRequest extends Command {
    /** A message at its place in a log. In a list of committed offsets, the message is nil. */
    record Entry(String key, long offset, Value message) {
        /** The value that answers a request with the given entries. */
        public static Value answer(List<Entry> entries) {
            return new Value.Listing(entries.stream().map(Entry::value).toList());
        }

        /** The entries of an answer, in its order. */
        public static List<Entry> of(Value answer) {
            return Value.Listing.of(answer).values().stream()
                    .map(Value::items)
                    .map(parts -> new Entry(
                            parts.get(0).text(), ((Value.Int) parts.get(1)).number(), parts.get(2)))
                    .toList();
        }

        private Value value() {
            return new Value.Listing(List.of(new Value.Word(key), Value.of(offset), message));
        }
    }

    /** Appends a message to a log, and returns its offset. */
    record Send(String key, Value message) implements LogRequest {
        @Override
        public String function() {
            return "send";
        }

        @Override
        public String argument() {
            return message.text();
        }

        @Override
        public void describe(Description to) {
            to.word(function()).assign(key, message);
        }
    }

    /** A request with an offset in each of several logs. */
    sealed interface AtOffsets extends LogRequest {
        SortedMap<String, Long> offsets();

        @Override
        default String key() {
            return String.join(" ", offsets().keySet());
        }

        @Override
        default String argument() {
            return offsets().entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + entry.getValue())
                    .collect(Collectors.joining(", ", "{ ", " }"));
        }

        @Override
        default void describe(Description to) {
            to.word(function());
            offsets().forEach((key, offset) -> to.key(key).word("at").value(offset));
        }
    }

    /**
     * Returns any number of successive {@linkplain Entry entries} of each log, from these offsets
     * on.
     */
    record Poll(SortedMap<String, Long> offsets) implements AtOffsets {
        public Poll {
            offsets = Collections.unmodifiableSortedMap(new TreeMap<>(offsets));
        }

        /** The poll that goes on after this answer. */
        public Poll after(Value answer) {
            SortedMap<String, Long> next = new TreeMap<>(offsets);
            Entry.of(answer).forEach(entry -> next.merge(entry.key, entry.offset + 1, Math::max));
            return new Poll(next);
        }

        @Override
        public String function() {
            return "poll";
        }

        @Override
        public boolean readsOnly() {
            return true;
        }
    }

    /** Says that the messages up to these offsets have been processed. */
    record CommitOffsets(SortedMap<String, Long> offsets) implements AtOffsets {
        public CommitOffsets {
            offsets = Collections.unmodifiableSortedMap(new TreeMap<>(offsets));
        }

        @Override
        public String function() {
            return "commit-offsets";
        }

        @Override
        public boolean answers() {
            return false;
        }
    }

    /** Returns an {@linkplain Entry entry} for each of these logs that has a committed offset. */
    record ListOffsets(List<String> keys) implements LogRequest {
        public ListOffsets {
            keys = List.copyOf(keys);
        }

        @Override
        public String key() {
            return String.join(" ", keys);
        }

        @Override
        public String function() {
            return "list-offsets";
        }

        @Override
        public String argument() {
            return "[" + String.join(", ", keys) + "]";
        }

        @Override
        public boolean readsOnly() {
            return true;
        }

        @Override
        public void describe(Description to) {
            to.word(function());
            keys.forEach(to::key);
        }
    }
}
