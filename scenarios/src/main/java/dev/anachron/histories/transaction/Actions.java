package dev.anachron.histories.transaction;

import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.Workload;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.TransactionSyntax;
import dev.anachron.text.MalformedException;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of a transaction into its reads and writes, and adds these to a
 * {@link TransactionsBuilder}. Each {@link Workload} records them in its own way: as
 * {@code [[:r x 1]]}, as a map of balances, or as a list of rows.
 */
final class Actions {
    private final TransactionsBuilder builder;
    private final MicroOperations micro;
    private final WriteIdKeys ids;
    private final @Nullable Edn initial;
    private @Nullable Increments increments;
    private boolean several;
    private int rowCount;

    Actions(TransactionsBuilder builder, @Nullable Edn initial, @Nullable Workload asked) {
        this.builder = builder;
        this.initial = initial;
        this.ids = new WriteIdKeys(builder);
        this.micro = new MicroOperations(builder, initial, asked);
    }

    /**
     * The more specific workload: a history of registers in which something was appended is one of
     * lists.
     */
    Workload specific(Workload workload) {
        return workload == Workload.REGISTERS && micro.lists() ? Workload.LIST_APPEND : workload;
    }

    /**
     * Whether some transaction has several operations, or Anachron recorded the history as
     * transactions.
     */
    boolean several() {
        return several || ids.used();
    }

    /** Whether Anachron recorded the history, with the ids of its writes. */
    boolean ofRun() {
        return ids.used();
    }

    /** Notes the beginning of a transaction. */
    void begins(Workload workload, Event event) throws MalformedException {
        if (workload == Workload.LIST_APPEND || workload == Workload.REGISTERS) {
            ids.begins(event);
            if (!ids.used()) {
                micro.begins(event.value());
            }
        } else if (!workload.functions().contains(event.functionName())) {
            String written = event.functionName();
            String unknown =
                    "unknown :f :" + written + Nearest.expectation(written, workload.functions());
            throw event.placeOfFunction()
                    .wrong(event.function() == null ? event.lacks(":f") : unknown);
        }
    }

    /**
     * Adds the operations of a transaction.
     *
     * @param ended null if it did not succeed
     */
    void add(Workload workload, Event began, @Nullable Event ended) throws MalformedException {
        switch (workload) {
            case LIST_APPEND, REGISTERS -> addMicroOperations(began, ended);
            case BANK, MONOTONIC -> addMap(workload, began, ended);
            case DIRTY_READS -> addRows(began, ended);
            case PAIRS -> addPair(began, ended != null);
        }
    }

    private void addMicroOperations(Event began, @Nullable Event ended) throws MalformedException {
        Edn asked = began.value();
        if (asked == null) {
            String expected = MicroOperations.EXPECTED + began.hint(":value");
            throw began.place().wrong("this has no :value; expected " + expected);
        }
        several |= !(asked instanceof Edn.Vec all && all.size() == 1);
        if (ended != null && ended.value() == null && TransactionSyntax.reads(asked)) {
            throw Edn.expected(ended.place(), "a :value with what the transaction read");
        }
        if (ended == null) {
            ids.addImplied(began, micro::keyOf);
        }
        micro.add(
                asked, ended == null ? null : ended.value(), ids.of(ended == null ? began : ended));
    }

    /**
     * Adds the operations of a map: the values that were read, or the results of increments. A
     * transfer does not show balances.
     */
    private void addMap(Workload workload, Event began, @Nullable Event ended)
            throws MalformedException {
        Edn value = ended == null ? null : ended.value();
        boolean reads = began.functionName().equals("read");
        if (value == null || !(reads || began.functionName().startsWith("inc"))) {
            return;
        }
        if (workload == Workload.BANK && value instanceof Edn.Vec balances) {
            value = numbered(balances);
        }
        if (!(value instanceof Edn.Fields map)) {
            throw Edn.expected(value, "a map of keys and numbers, such as {0 10, 1 10}");
        }
        if (reads && map.entries().isEmpty()) {
            builder.addList(0, new int[0], 0); // otherwise it would look like a transfer
        }
        for (int i = 0; i < map.size(); i++) {
            Edn number = map.value(i);
            if (!(number instanceof Edn.Num || number instanceof Edn.Nil)) {
                throw Edn.expected(number, "a whole number of 64 bits");
            }
            builder.add(
                    reads ? Kind.READ : Kind.WRITE,
                    micro.keyOf(map.key(i)),
                    increments == null ? micro.valueOf(number) : increments.valueOf(number));
        }
    }

    /** The balances of accounts 0, 1 and so on, as older tests of Jepsen have them. */
    private static Edn.Fields numbered(Edn.Vec balances) {
        List<Edn> entries = new ArrayList<>();
        for (Edn balance : balances.items()) {
            entries.add(new Edn.Num(entries.size() / 2, balance.line(), balance.column()));
            entries.add(balance);
        }
        return new Edn.Fields(entries, balances.line(), balances.column());
    }

    /** Adds the operations of a write to all rows, or of a read of them. */
    private void addRows(Event began, @Nullable Event ended) {
        if (began.functionName().equals("read")) {
            List<Edn> items =
                    ended != null && ended.value() instanceof Edn.Vec all ? all.items() : List.of();
            for (int row = 0; row < items.size(); row++) {
                builder.add(Kind.READ, builder.keys().of("row" + row), row(items.get(row)));
            }
        } else if (began.value() != null) {
            for (int row = 0; row < rowCount; row++) {
                builder.add(
                        Kind.WRITE, builder.keys().of("row" + row), micro.valueOf(began.value()));
            }
        }
    }

    /** An insert succeeds only if the transaction found neither row of its pair. */
    private void addPair(Event began, boolean succeeded) throws MalformedException {
        if (!Workloads.isPair(began.value())
                || !(began.value() instanceof Edn.Vec tuple)
                || !(tuple.get(1) instanceof Edn.Vec rows)) {
            throw Edn.expected(
                    began.value() == null ? began.place() : began.value(),
                    "[key [id nil]] or [key [nil id]]");
        }
        String pair = tuple.get(0).canonical();
        int[] keys = {builder.keys().of(pair + "a"), builder.keys().of(pair + "b")};
        for (int i = 0; succeeded && i < keys.length; i++) {
            builder.add(Kind.READ_BY_CONDITION, keys[i], Transactions.NOTHING);
        }
        int insertedRow = rows.get(0) instanceof Edn.Nil ? 1 : 0;
        builder.add(Kind.WRITE, keys[insertedRow], micro.valueOf(rows.get(insertedRow)));
    }

    /** The value of a row. In Jepsen's tests all rows are -1 at first. */
    private int row(Edn value) {
        return value instanceof Edn.Num number && number.number() == -1
                ? Transactions.NOTHING
                : micro.valueOf(value);
    }

    /** Examines all events of registers that only grow, before any of them is added. */
    void examineIncrements(List<Event> events) {
        increments = new Increments(events, micro, initial);
        increments.addUnknown(builder);
    }

    void setRows(int number) {
        rowCount = number;
    }
}
