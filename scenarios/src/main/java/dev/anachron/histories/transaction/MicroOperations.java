package dev.anachron.histories.transaction;

import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.Workload;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.TransactionSyntax;
import dev.anachron.text.MalformedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a transaction's operations, such as {@code [[:r x nil] [:append y 1]]}, into a builder, and
 * checks that its end repeats its beginning.
 */
final class MicroOperations {
    static final String EXPECTED = "[:r key value], [:w key value] or [:append key element]";

    private final TransactionsBuilder builder;
    /** The initial value of registers in EDN. */
    private final String initial;

    private final @Nullable Workload asked;
    /** Whether a collection is an ordinary value, not a list. */
    private final boolean registers;

    private final Shapes shapes = new Shapes();

    private boolean hasLists;
    private int[] listBuffer = new int[16];

    /**
     * Prepares the reader.
     *
     * @param asked the workload that the user named; null for none
     */
    MicroOperations(TransactionsBuilder builder, @Nullable Edn initial, @Nullable Workload asked) {
        this.builder = builder;
        this.asked = asked;
        this.registers = asked == Workload.REGISTERS;
        this.hasLists = asked == Workload.LIST_APPEND;
        this.initial = initial == null ? "nil" : initial.canonical();
        builder.values().callNothing(this.initial);
    }

    /** Whether an item was appended or a list was read. */
    boolean lists() {
        return hasLists;
    }

    /**
     * Notes which keys a transaction writes, when it begins. Others may read them before it ends.
     */
    void begins(@Nullable Edn value) throws MalformedException {
        if (!TransactionSyntax.matches(value) || !(value instanceof Edn.Vec all)) {
            return; // named when it ends
        }
        for (Edn item : all.items()) {
            List<Edn> parts = items(item);
            Kind kind = TransactionSyntax.kind(parts.get(0).name());
            if (kind == Kind.WRITE) {
                refuseIfAsked(Workload.LIST_APPEND, parts.get(0), ":append");
                shapes.writes(keyOf(parts.get(1)), parts.get(1), parts.get(0));
            } else if (kind == Kind.APPEND) {
                refuseIfAsked(Workload.REGISTERS, parts.get(0), ":w");
                shapes.appends(keyOf(parts.get(1)), parts.get(1), parts.get(0));
            }
        }
    }

    /** Refuses an operation if the user named this workload, which has another one in its place. */
    private void refuseIfAsked(Workload workload, Edn found, String expected)
            throws MalformedException {
        if (asked == workload) {
            throw Edn.expected(
                    found, expected + ", since --model " + workload.text() + " was given");
        }
    }

    /**
     * Adds the operations of a transaction.
     *
     * @param ended the value of its end; null if there is none, and then no read has a result
     * @param ids the id of the write behind each value; null unless Anachron recorded the history
     */
    void add(Edn began, @Nullable Edn ended, WriteIdKeys.@Nullable OfEvent ids)
            throws MalformedException {
        List<Edn> asked = items(began);
        List<Edn> answered = ended == null ? asked : items(ended);
        if (answered.size() != asked.size()) {
            throw Edn.expected(
                    answered.isEmpty() ? began : answered.get(0),
                    "the " + asked.size() + " operations of the begin in line " + began.line());
        }
        for (int i = 0; i < asked.size(); i++) {
            List<Edn> invoked = items(asked.get(i));
            List<Edn> parts = items(answered.get(i));
            Kind kind = invoked.isEmpty()
                    ? null
                    : TransactionSyntax.kind(invoked.get(0).name());
            if (kind == null || invoked.size() < (kind.writes() ? 3 : 2) || invoked.size() > 3) {
                throw Edn.expected(asked.get(i), EXPECTED);
            }
            if (parts.size() > 3) {
                throw Edn.expected(answered.get(i), EXPECTED);
            }
            requireSame(invoked, parts, answered.get(i));
            if (parts.size() < 3 && ended != null) {
                throw Edn.expected(
                        answered.get(i), "[:r key value] with the value that was read, or nil");
            }
            Edn value = parts.size() < 3 ? null : parts.get(2);
            if (ids != null && value != null && (kind.writes() || ended != null)) {
                hasLists |= kind == Kind.APPEND;
                ids.add(i, kind, keyOf(parts.get(1)), value);
            } else {
                add(kind, parts.get(1), value, ended != null);
            }
        }
    }

    private static List<Edn> items(Edn value) throws MalformedException {
        if (value instanceof Edn.Vec vec) {
            return vec.items();
        }
        throw Edn.expected(value, EXPECTED);
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private static void requireSame(List<Edn> asked, List<Edn> answered, Edn place)
            throws MalformedException {
        int repeated = asked.getFirst().name().startsWith("r") ? 2 : 3;
        for (int i = 0; i < repeated && asked != answered; i++) {
            if (answered.size() < repeated || !same(asked.get(i), answered.get(i))) {
                throw Edn.expected(
                        place,
                        "an operation as in the begin: " + Edn.shortened(asked.get(i)) + " in line "
                                + asked.get(i).line());
            }
        }
    }

    private static boolean same(Edn first, Edn second) {
        return (first instanceof Edn.Num number && second instanceof Edn.Num another)
                ? number.number() == another.number()
                : first.canonical().equals(second.canonical());
    }

    private void add(Kind kind, Edn name, @Nullable Edn value, boolean answered)
            throws MalformedException {
        int key = keyOf(name);
        if (kind.writes()) {
            hasLists |= kind == Kind.APPEND;
            builder.add(kind, key, written(value));
        } else if (!answered) {
            builder.add(kind, key, Transactions.UNKNOWN);
        } else if (value instanceof Edn.Vec all && !registers && !shapes.register(key)) {
            hasLists = true;
            addList(key, all.items());
        } else if (shapes.list(key) && value != null && !(value instanceof Edn.Nil)) {
            throw shapes.notList(key, name, value);
        } else {
            builder.add(kind, key, valueOf(value));
        }
    }

    private void addList(int key, List<Edn> items) {
        if (items.size() > listBuffer.length) {
            listBuffer = new int[2 * items.size()];
        }
        for (int i = 0; i < items.size(); i++) {
            listBuffer[i] = valueOf(items.get(i));
        }
        builder.addList(key, listBuffer, items.size());
    }

    private int written(@Nullable Edn value) throws MalformedException {
        if (value instanceof Edn.Nil) {
            throw Edn.expected(value, "the value to write");
        }
        return valueOf(value);
    }

    int keyOf(Edn key) {
        return key instanceof Edn.Num number
                ? builder.keys().of(number.number())
                : builder.keys().of(key.canonical(), key.name());
    }

    int valueOf(@Nullable Edn value) {
        String text = value == null ? "nil" : value.canonical();
        if (text.equals(initial)) {
            return Transactions.NOTHING;
        }
        return value instanceof Edn.Num number
                ? builder.values().of(number.number())
                : builder.values().of(text);
    }
}
