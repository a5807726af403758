package dev.anachron.histories.transaction;

import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.Values;
import dev.anachron.histories.event.Event;
import dev.anachron.text.MalformedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields that Anachron adds to the events of Elle's format, and adds the reads and writes
 * that they describe to the builder. {@code :write-ids} names the write behind each value, so that
 * two writes of 5 differ; a write is known by its id and its value together. The others are
 * {@code :by-condition}, {@code :implied-reads} and {@code :ids-in-order}.
 */
final class WriteIdKeys {
    private static final String IDS = ":write-ids";

    private final TransactionsBuilder builder;
    private final Map<Integer, String> initialByKey = new HashMap<>();
    private boolean sawFirstCall;
    private boolean hasIds;

    WriteIdKeys(TransactionsBuilder builder) {
        this.builder = builder;
    }

    /** Notes a call. The first one decides whether the history has ids. */
    void begins(Event event) {
        if (!sawFirstCall && event.more(IDS) != null) {
            hasIds = true;
            Edn ordered = event.more(":ids-in-order");
            builder.ofRun(ordered != null && ordered.text().equals("true"));
        }
        sawFirstCall = true;
    }

    boolean used() {
        return hasIds;
    }

    /** Adds the reads of a transaction without an answer that follow from its writes. */
    void addImplied(Event began, ToIntFunction<Edn> keys) throws MalformedException {
        Edn implied = hasIds ? began.more(":implied-reads") : null;
        if (implied == null) {
            return;
        }
        for (Edn read : Values.each(implied, "reads", edn -> edn)) {
            if (!(read instanceof Edn.Vec parts) || parts.size() != 3) {
                throw Edn.expected(read, "[key value id]");
            }
            builder.knownToHaveRead();
            int key = keys.applyAsInt(parts.get(0));
            new OfEvent(List.of(parts.get(2)), Set.of()).add(0, Kind.READ, key, parts.get(1));
        }
    }

    /** The ids of an event; null if the history has none. */
    @Nullable
    OfEvent of(Event event) throws MalformedException {
        if (!hasIds) {
            return null;
        }
        Edn ids = event.more(IDS);
        if (!(ids instanceof Edn.Vec all)
                || !(event.value() instanceof Edn.Vec operations)
                || all.size() != operations.size()) {
            throw Edn.expected(
                    ids == null ? event.place() : ids,
                    IDS + " with an entry for each operation, as in the first transaction");
        }
        Edn indexes = event.more(":by-condition");
        List<Long> byCondition = indexes == null
                ? List.of()
                : Values.each(indexes, "the places of operations", Values::number);
        return new OfEvent(all.items(), new HashSet<>(byCondition));
    }

    /** The ids of the operations of one event. */
    final class OfEvent {
        private final List<Edn> ids;
        private final Set<Long> byCondition;

        private OfEvent(List<Edn> ids, Set<Long> byCondition) {
            this.ids = ids;
            this.byCondition = byCondition;
        }

        /**
         * Adds the operation with this index in its transaction. A read with id 0 found the initial
         * value.
         */
        void add(int index, Kind kind, int key, Edn value) throws MalformedException {
            Edn id = ids.get(index);
            Kind accessKind = !kind.writes() && byCondition.contains((long) index)
                    ? Kind.READ_BY_CONDITION
                    : kind;
            if (!kind.writes() && value instanceof Edn.Vec list) {
                addList(accessKind, key, list.items(), id);
            } else if (!kind.writes() && value instanceof Edn.Nil) {
                builder.add(accessKind, key, Transactions.NOTHING);
            } else if (accessKind == Kind.READ && Values.number(id) == 0) {
                builder.add(accessKind, key, initialValue(key, value.canonical()));
            } else {
                builder.add(accessKind, key, writtenValue(id, value));
            }
        }
    }

    private void addList(Kind accessKind, int key, List<Edn> items, Edn id)
            throws MalformedException {
        if (!(id instanceof Edn.Vec ids) || ids.size() != items.size()) {
            throw Edn.expected(id, "an id for each item of the list that was read");
        }
        int[] list = new int[items.size()];
        for (int i = 0; i < list.length; i++) {
            list[i] = writtenValue(ids.get(i), items.get(i));
        }
        builder.addList(accessKind, key, list, list.length);
    }

    private int writtenValue(Edn id, Edn value) throws MalformedException {
        return builder.values().ofWrite(Values.number(id), value.canonical());
    }

    /**
     * The number of a value that was read as initial. An object has only one; a second one becomes
     * a value that nothing wrote.
     */
    private int initialValue(int key, String value) {
        if (!initialByKey.computeIfAbsent(key, _ -> value).equals(value)) {
            return builder.values().of(value);
        }
        builder.values().callNothing(value);
        return Transactions.NOTHING;
    }
}
