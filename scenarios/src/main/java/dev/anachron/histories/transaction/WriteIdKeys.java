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
 * Reads the keys that a run adds to Elle's format: {@code :write-ids}, which tells equal values
 * apart, {@code :by-condition}, {@code :implied-reads} and {@code :ids-in-order}. An id never replaces a value.
 */
final class WriteIdKeys {
    private static final String IDS = ":write-ids";

    private final TransactionsBuilder builder;
    private final Map<Integer, String> initialByKey = new HashMap<>();
    private boolean begun;
    private boolean used;

    WriteIdKeys(TransactionsBuilder builder) {
        this.builder = builder;
    }

    /** Notes a call. The first one decides whether the history has ids. */
    void begins(Event event) {
        if (!begun && event.more(IDS) != null) {
            used = true;
            Edn ordered = event.more(":ids-in-order");
            builder.ofRun(ordered != null && ordered.text().equals("true"));
        }
        begun = true;
    }

    boolean used() {
        return used;
    }

    /** Adds the reads of a transaction without an answer that follow from its writes. */
    void addImplied(Event began, ToIntFunction<Edn> keys) throws MalformedException {
        Edn implied = used ? began.more(":implied-reads") : null;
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
        if (!used) {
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
        Edn places = event.more(":by-condition");
        List<Long> byCondition = places == null
                ? List.of()
                : Values.each(places, "the places of operations", Values::number);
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

        /** Adds the operation at a place of its transaction. */
        void add(int place, Kind kind, int key, Edn value) throws MalformedException {
            Edn id = ids.get(place);
            Kind how = !kind.writes() && byCondition.contains((long) place)
                    ? Kind.READ_BY_CONDITION
                    : kind;
            if (!kind.writes() && value instanceof Edn.Vec list) {
                addList(how, key, list.items(), id);
            } else if (!kind.writes() && value instanceof Edn.Nil) {
                builder.add(how, key, Transactions.NOTHING);
            } else if (how == Kind.READ && Values.number(id) == 0) {
                builder.add(how, key, initial(key, value.canonical()));
            } else {
                builder.add(how, key, written(id, value));
            }
        }
    }

    private void addList(Kind how, int key, List<Edn> items, Edn id) throws MalformedException {
        if (!(id instanceof Edn.Vec ids) || ids.size() != items.size()) {
            throw Edn.expected(id, "an id for each item of the list that was read");
        }
        int[] list = new int[items.size()];
        for (int i = 0; i < list.length; i++) {
            list[i] = written(ids.get(i), items.get(i));
        }
        builder.addList(how, key, list, list.length);
    }

    private int written(Edn id, Edn value) throws MalformedException {
        return builder.values().ofWrite(Values.number(id), value.canonical());
    }

    /** An object has one initial value; nothing wrote a second one. */
    private int initial(int key, String value) {
        if (!initialByKey.computeIfAbsent(key, _ -> value).equals(value)) {
            return builder.values().of(value);
        }
        builder.values().callNothing(value);
        return Transactions.NOTHING;
    }
}
