package dev.anachron.check.txn;

import dev.anachron.base.NodeId;
import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.history.Outcome;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A history of transactions, in the order of their calls. There may be millions, so it is stored in
 * arrays: transactions and operations are numbers, and the operations of one transaction have
 * consecutive ones.
 */
public final class Transactions {
    /** The value of a key before anything was written, and an empty list. */
    public static final int NOTHING = 0;
    /** The missing answer of a read. */
    public static final int UNKNOWN = -1;
    /** The moment of return for a transaction of unknown outcome. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Of a longer list, texts show this many elements at its end. */
    static final int SHOWN = 8;

    /** What an operation does. */
    public enum Kind {
        READ,
        WRITE,
        /** Appends to a list. */
        APPEND,
        READ_LIST,
        /** A read of one key by a condition on many: it missed or found the key. */
        READ_BY_CONDITION;

        private static final Kind[] ALL = values();

        static Kind of(int code) {
            return ALL[code];
        }

        @SuppressWarnings("EnumOrdinal") // millions of them are kept in bytes
        int code() {
            return ordinal();
        }

        /** Whether the operation changes its key. */
        public boolean writes() {
            return this == WRITE || this == APPEND;
        }
    }

    /**
     * Who called each transaction, and when. {@code owners} and {@code clients} are by session.
     *
     * @param withReads the transactions without an answer whose reads are known
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Calls(
            int[] session,
            int[] call,
            int[] line,
            int[] returned,
            BitSet withReads,
            int[] owners,
            List<String> clients) {}

    /**
     * The operations. {@code first} and {@code end} are by transaction, and {@code elements} holds
     * all lists.
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Table(
            int[] first,
            int[] end,
            byte[] kind,
            int[] key,
            int[] value,
            int[] length,
            BitSet listsByCondition,
            int[] elements) {

        /** A copy without the operations on some keys. The others stay in their order. */
        private Table without(BitSet keys) {
            int[] place = new int[key.length + 1];
            for (int i = 0; i < key.length; i++) {
                place[i + 1] = place[i] + (keys.get(key[i]) ? 0 : 1);
            }
            int count = place[key.length];
            Table fewer = new Table(
                    Arrays.stream(first).map(i -> place[i]).toArray(),
                    Arrays.stream(end).map(i -> place[i]).toArray(),
                    new byte[count],
                    new int[count],
                    new int[count],
                    new int[count],
                    new BitSet(),
                    elements);
            for (int i = 0; i < key.length; i++) {
                if (place[i] < place[i + 1]) {
                    fewer.kind[place[i]] = kind[i];
                    fewer.key[place[i]] = key[i];
                    fewer.value[place[i]] = value[i];
                    fewer.length[place[i]] = length[i];
                    fewer.listsByCondition.set(place[i], listsByCondition.get(i));
                }
            }
            return fewer;
        }
    }

    /**
     * What the source of a history says about all of it. The methods of the same names explain each
     * part.
     */
    record Source(
            Names keys,
            Names values,
            boolean growing,
            boolean ofRun,
            boolean hinted,
            boolean timed,
            BitSet guessed) {}

    private final Calls calls;
    private final Outcome[] outcome;
    private final Table table;
    private final Source source;

    /**
     * The history from which this copy was made, and whose texts it shows; null if it shows its
     * own.
     */
    private @Nullable Transactions original;

    private @Nullable ClientOrder clientOrder;

    Transactions(Calls calls, Outcome[] outcome, Table table, Source source) {
        this.calls = calls;
        this.outcome = outcome;
        this.table = table;
        this.source = source;
    }

    /** A copy of this history without the operations on some keys. */
    Transactions without(BitSet keys) {
        return new Transactions(calls, outcome, table.without(keys), source);
    }

    /** A copy of this history as if the given transaction, which only read, had been aborted. */
    Transactions without(int reader) {
        Transactions changed = new Transactions(calls, outcome.clone(), table, source);
        changed.outcome[reader] = Outcome.FAIL;
        changed.original = original;
        return changed;
    }

    /** A copy of this history in which some reads of lists return one item each. */
    Transactions asRegisters(int[] reads, IntUnaryOperator item) {
        Transactions changed = without(new BitSet());
        changed.original = this;
        for (int read : reads) {
            changed.table.kind[read] =
                    (byte) (byCondition(read) ? Kind.READ_BY_CONDITION : Kind.READ).code();
            changed.table.value[read] = item.applyAsInt(read);
        }
        return changed;
    }

    public int size() {
        return outcome.length;
    }

    /** The number of all operations. */
    public int operations() {
        return table.key.length;
    }

    /** The session of a transaction; sessions are numbered by their first calls. */
    public int session(int transaction) {
        return calls.session[transaction];
    }

    public int sessions() {
        return calls.clients.size();
    }

    /** The first session of the same client. Each connection of an open client is a session. */
    int owner(int session) {
        return calls.owners[session];
    }

    /** The order between the connections of each open client. */
    ClientOrder clientOrder() {
        if (clientOrder == null) {
            int[] sessions = new int[sessions()];
            boolean[] open = new boolean[sessions()];
            for (int session = 0; session < sessions.length; session++) {
                open[owner(session)] = ++sessions[owner(session)] > 1;
            }
            clientOrder = new ClientOrder(size(), stepsOf(open), open);
        }
        return clientOrder;
    }

    /**
     * By open client, its calls and answers in the order of time. An answer is the complement of
     * its transaction.
     */
    private int[][] stepsOf(boolean[] open) {
        IntList all = new IntList();
        for (int i = 0; i < size(); i++) {
            if (open[owner(session(i))]) {
                all.add(i);
                if (answered(i)) {
                    all.add(~i);
                }
            }
        }
        long[] byMoment = Arrays.stream(all.toArray())
                .mapToLong(step -> (long) (step < 0 ? returned(~step) : call(step)) << Integer.SIZE
                        | Integer.toUnsignedLong(step))
                .sorted()
                .toArray();
        Map<Integer, IntList> byOwner = new LinkedHashMap<>();
        for (long packed : byMoment) {
            int step = (int) packed;
            byOwner.computeIfAbsent(owner(session(step < 0 ? ~step : step)), _ -> new IntList())
                    .add(step);
        }
        int[][] steps = new int[sessions()][];
        Arrays.fill(steps, new int[0]);
        byOwner.forEach((owner, ofOwner) -> steps[owner] = ofOwner.toArray());
        return steps;
    }

    /**
     * Whether one client made both, and was told of the first one's commit before it began the
     * other.
     */
    boolean precedesInSession(int earlier, int later) {
        return earlier < later
                && answered(earlier)
                && (calls.session[earlier] == calls.session[later]
                        || (calls.owners[calls.session[earlier]]
                                        == calls.owners[calls.session[later]]
                                && calls.returned[earlier] < calls.call[later]));
    }

    /** The process of a transaction, {@code p3} for one with a number. */
    public String client(int transaction) {
        return new NodeId(calls.clients.get(calls.session[transaction])).owner().name();
    }

    /** The place of a transaction's call among all calls and returns. */
    public int call(int transaction) {
        return calls.call[transaction];
    }

    /** The line of the history with a transaction's call; 0 if there is none. */
    public int line(int transaction) {
        return calls.line[transaction];
    }

    /** The place of a transaction's return; {@link #NEVER} if its outcome is not known. */
    public int returned(int transaction) {
        return calls.returned[transaction];
    }

    /** Whether a transaction is known to have begun only after another one had ended. */
    boolean beganAfter(int later, int earlier) {
        return source.timed && calls.returned[earlier] < calls.call[later];
    }

    /**
     * A hint after a space, for a value that a read cannot have from any write; empty in a run,
     * whose start is known.
     */
    String initialHint(int key, boolean list) {
        if (ofRun()) {
            return "";
        }
        return list
                ? " (Perhaps " + keyName(key) + " was not empty when this history began.)"
                : " (If " + keyName(key)
                        + " held it before this history began, name it with --initial.)";
    }

    public Outcome outcome(int transaction) {
        return outcome[transaction];
    }

    /** The number of transactions with this outcome. */
    public long count(Outcome wanted) {
        return Arrays.stream(outcome).filter(outcome -> outcome == wanted).count();
    }

    /** Whether a transaction is known to have committed, and what it read. */
    boolean ok(int transaction) {
        return answered(transaction)
                || (outcome[transaction] == Outcome.INFO && calls.withReads.get(transaction));
    }

    /**
     * Whether a transaction's client was told that it committed. Only then do later ones of its
     * session follow it.
     */
    boolean answered(int transaction) {
        return outcome[transaction] == Outcome.OK;
    }

    boolean failed(int transaction) {
        return outcome[transaction] == Outcome.FAIL;
    }

    /** The index of a transaction's first operation. */
    public int first(int transaction) {
        return table.first[transaction];
    }

    /** The index after a transaction's last operation. */
    public int end(int transaction) {
        return table.end[transaction];
    }

    /** The operations of a transaction. */
    IntStream operationsOf(int transaction) {
        return IntStream.range(first(transaction), end(transaction));
    }

    public Kind kind(int operation) {
        return Kind.of(table.kind[operation]);
    }

    boolean writes(int operation) {
        return kind(operation).writes();
    }

    /** Whether an operation is a read by a condition, of a register or of a list. */
    boolean byCondition(int operation) {
        return kind(operation) == Kind.READ_BY_CONDITION || table.listsByCondition.get(operation);
    }

    /** Whether an operation is a read by a condition that did not find its key. */
    boolean notFound(int operation) {
        return kind(operation) == Kind.READ_BY_CONDITION && table.value[operation] == NOTHING;
    }

    public int key(int operation) {
        return table.key[operation];
    }

    /**
     * What an operation wrote, appended or read; of a list that was read, the place of its first
     * element.
     */
    public int value(int operation) {
        return table.value[operation];
    }

    /** The length of a list that was read. */
    public int length(int operation) {
        return table.length[operation];
    }

    /** An element of a list that was read, by its place in the array of all lists. */
    public int element(int place) {
        return table.elements[place];
    }

    /** The item at an index of the list that a read returned. */
    int item(int read, int index) {
        return element(value(read) + index);
    }

    /** Whether the values of registers only grow, so that they show the order of writes. */
    boolean growing() {
        return source.growing;
    }

    /** Whether this is the history of a run, which has all writes from the start. */
    boolean ofRun() {
        return source.ofRun;
    }

    /** Whether the numbers of values suggest an order of writes, which need not be the only one. */
    boolean hinted() {
        return source.hinted;
    }

    /** Whether the history shows which transactions returned before others were called. */
    public boolean timed() {
        return source.timed;
    }

    public Names keys() {
        return source.keys;
    }

    /** A key in a sentence, where a bare number would look like a value. */
    String keyName(int key) {
        String name = source.keys.text(key);
        return !source.ofRun && name.matches("-?\\d+") ? "key " + name : name;
    }

    /** The key of an operation, in a sentence. */
    String keyText(int operation) {
        return keyName(key(operation));
    }

    /** The single value of an operation, in a sentence. */
    String valueText(int operation) {
        return values().text(value(operation));
    }

    public Names values() {
        return source.values;
    }

    /** {@code read x → [1 2]}, or {@code write y=3}. */
    public String text(int operation) {
        if (original != null) {
            return original.text(operation);
        }
        String name = keyName(table.key[operation]);

        return switch (kind(operation)) {
            case READ, READ_LIST, READ_BY_CONDITION ->
                (byCondition(operation) ? "look for " : "read ") + found(operation);
            case WRITE -> "write " + name + "=" + source.values.text(table.value[operation]);
            case APPEND -> "append " + source.values.text(table.value[operation]) + " to " + name;
        };
    }

    /** The object of a read with its answer: {@code x → 1}. */
    String found(int read) {
        if (original != null) {
            return original.found(read);
        }
        String name = keyName(table.key[read]);
        if (kind(read) == Kind.READ_BY_CONDITION && notFound(read)) {
            return name + " → nil";
        }
        if (table.value[read] == UNKNOWN) {
            return name;
        }
        return name + " → "
                + (kind(read) == Kind.READ_LIST
                        ? list(read)
                        : source.values.text(table.value[read]));
    }

    /** A list that was read; of a long one, its end. */
    String list(int operation) {
        int from = Math.max(0, table.length[operation] - SHOWN);
        StringBuilder text = new StringBuilder(from == 0 ? "[" : "[… ");
        for (int i = from; i < table.length[operation]; i++) {
            text.append(i == from ? "" : " ").append(values().text(item(operation, i)));
        }
        return text.append(']').toString();
    }

    /** The keys of which a read was given one of several writers that fit equally well. */
    BitSet guessed() {
        return source.guessed;
    }
}
