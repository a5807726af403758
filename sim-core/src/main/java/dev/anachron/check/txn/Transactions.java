package dev.anachron.check.txn;

import dev.anachron.base.NodeId;
import dev.anachron.history.Outcome;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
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
    /** The return of a transaction of unknown outcome. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Of a longer list, texts show so many elements at its end. */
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

        /** Whether it changes its key. */
        public boolean writes() {
            return this == WRITE || this == APPEND;
        }
    }

    private final int size;
    private final int[] session;
    private final int[] owners;
    private final int[] call;
    private final int[] line;
    private final int[] returned;
    private final Outcome[] outcome;
    private final int[] first;
    private final int[] end;
    private final byte[] kind;
    private final int[] key;
    private final int[] value;
    private final int[] length;
    private final int[] elements;
    private final BitSet listsByCondition;
    private final BitSet withReads;
    /** The history whose texts are shown; null for this one. */
    private final @Nullable Transactions told;

    private final boolean growing;
    private final boolean ofRun;
    private final boolean hinted;
    private final BitSet guessed;
    private final boolean timed;
    private final List<String> clients;
    private final Names keys;
    private final Names values;
    private @Nullable Connections connections;

    Transactions(TransactionsBuilder made) {
        this.size = made.session.size();
        this.session = made.session.toArray();
        this.owners = made.owners.toArray();
        this.call = made.call.toArray();
        this.line = made.lines.toArray();
        this.returned = made.returned.toArray();
        this.outcome = made.outcome.toArray(new Outcome[0]);
        this.first = made.first.toArray();
        this.end = made.end.toArray();
        int operations = made.key.size();
        this.kind = new byte[operations];
        this.key = made.key.toArray();
        this.value = made.value.toArray();
        this.length = made.length.toArray();
        this.elements = made.elements.toArray();
        this.listsByCondition = made.listsByCondition;
        this.withReads = made.withReads;
        this.told = null;
        this.growing = made.growing;
        this.ofRun = made.ofRun;
        this.hinted = made.hinted;
        this.guessed = made.guessed;
        this.timed = made.timed;
        this.clients = List.copyOf(made.clients);
        this.keys = made.keys;
        this.values = made.values;
        for (int i = 0; i < operations; i++) {
            kind[i] = (byte) made.kind.get(i);
        }
    }

    /** Copies a history with other outcomes, and without some keys. The other operations stay in their order. */
    private Transactions(
            Transactions all, Outcome[] outcome, BitSet without, @Nullable Transactions told) {
        this.size = all.size;
        this.session = all.session;
        this.owners = all.owners;
        this.call = all.call;
        this.line = all.line;
        this.returned = all.returned;
        this.outcome = outcome;
        int[] place = new int[all.operations() + 1];
        for (int i = 0; i < all.operations(); i++) {
            place[i + 1] = place[i] + (without.get(all.key[i]) ? 0 : 1);
        }
        this.first = Arrays.stream(all.first).map(i -> place[i]).toArray();
        this.end = Arrays.stream(all.end).map(i -> place[i]).toArray();
        int count = place[all.operations()];
        this.kind = new byte[count];
        this.key = new int[count];
        this.value = new int[count];
        this.length = new int[count];
        this.listsByCondition = new BitSet();
        for (int i = 0; i < all.operations(); i++) {
            if (place[i] < place[i + 1]) {
                kind[place[i]] = all.kind[i];
                key[place[i]] = all.key[i];
                value[place[i]] = all.value[i];
                length[place[i]] = all.length[i];
                listsByCondition.set(place[i], all.listsByCondition.get(i));
            }
        }
        this.elements = all.elements;
        this.withReads = all.withReads;
        this.told = told;
        this.growing = all.growing;
        this.ofRun = all.ofRun;
        this.hinted = all.hinted;
        this.guessed = all.guessed;
        this.timed = all.timed;
        this.clients = all.clients;
        this.keys = all.keys;
        this.values = all.values;
    }

    /** A copy of this history without the operations on some keys. */
    Transactions without(BitSet keys) {
        return new Transactions(this, outcome, keys, null);
    }

    /** A copy of this history as if the given transaction, which only read, had been aborted. */
    Transactions without(int reader) {
        Outcome[] others = outcome.clone();
        others[reader] = Outcome.FAIL;
        return new Transactions(this, others, new BitSet(), told);
    }

    /** A copy of this history in which some reads of lists return one item each. */
    Transactions asRegisters(int[] reads, IntUnaryOperator item) {
        Transactions changed = new Transactions(this, outcome, new BitSet(), this);
        for (int read : reads) {
            changed.kind[read] =
                    (byte) (byCondition(read) ? Kind.READ_BY_CONDITION : Kind.READ).code();
            changed.value[read] = item.applyAsInt(read);
        }
        return changed;
    }

    public int size() {
        return size;
    }

    /** The number of all operations. */
    public int operations() {
        return key.length;
    }

    /** The session of a transaction; sessions are numbered by their first calls. */
    public int session(int transaction) {
        return session[transaction];
    }

    public int sessions() {
        return clients.size();
    }

    /** The first session of the same client. Each connection of an open client is a session. */
    int owner(int session) {
        return owners[session];
    }

    Connections connections() {
        if (connections == null) {
            connections = new Connections(this);
        }
        return connections;
    }

    /** Whether one client made both, and was told of the first one's commit before it began the other. */
    boolean precedesInSession(int earlier, int later) {
        return earlier < later
                && answered(earlier)
                && (session[earlier] == session[later]
                        || (owners[session[earlier]] == owners[session[later]]
                                && returned[earlier] < call[later]));
    }

    /** The process of a transaction, {@code p3} for one with a number. */
    public String client(int transaction) {
        return new NodeId(clients.get(session[transaction])).owner().name();
    }

    /** The place of its call among all calls and returns. */
    public int call(int transaction) {
        return call[transaction];
    }

    /** The line of the history with its call; 0 if there is none. */
    public int line(int transaction) {
        return line[transaction];
    }

    /** The place of its return; {@link #NEVER} if its outcome is not known. */
    public int returned(int transaction) {
        return returned[transaction];
    }

    /** Whether a transaction is known to have begun only after another one had ended. */
    boolean beganAfter(int later, int earlier) {
        return timed && returned[earlier] < call[later];
    }

    /** A hint after a space, for a value that a read cannot have from any write; empty in a run, whose start is known. */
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
    public long count(Outcome how) {
        return Arrays.stream(outcome).filter(outcome -> outcome == how).count();
    }

    /** Whether it is known to have committed, and what it read. */
    boolean ok(int transaction) {
        return answered(transaction)
                || (outcome[transaction] == Outcome.INFO && withReads.get(transaction));
    }

    /** Whether its client was told that it committed. Only then do later ones of its session follow it. */
    boolean answered(int transaction) {
        return outcome[transaction] == Outcome.OK;
    }

    boolean failed(int transaction) {
        return outcome[transaction] == Outcome.FAIL;
    }

    /** The index of a transaction's first operation. */
    public int first(int transaction) {
        return first[transaction];
    }

    /** The index after a transaction's last operation. */
    public int end(int transaction) {
        return end[transaction];
    }

    public Kind kind(int operation) {
        return Kind.of(kind[operation]);
    }

    boolean writes(int operation) {
        return kind(operation).writes();
    }

    /** Whether it is a read by a condition, of a register or of a list. */
    boolean byCondition(int operation) {
        return kind(operation) == Kind.READ_BY_CONDITION || listsByCondition.get(operation);
    }

    /** Whether it is a read by a condition that did not find its key. */
    boolean notFound(int operation) {
        return kind(operation) == Kind.READ_BY_CONDITION && value[operation] == NOTHING;
    }

    public int key(int operation) {
        return key[operation];
    }

    /** What it wrote, appended or read; of a list that was read, the place of its first element. */
    public int value(int operation) {
        return value[operation];
    }

    /** The length of a list that was read. */
    public int length(int operation) {
        return length[operation];
    }

    /** An element of a list that was read. */
    public int element(int place) {
        return elements[place];
    }

    /** Whether the values of registers only grow, so that they show the order of writes. */
    boolean growing() {
        return growing;
    }

    /** Whether it is the history of a run, which has all writes from the start. */
    boolean ofRun() {
        return ofRun;
    }

    /** Whether the numbers of values suggest an order of writes, which need not be the only one. */
    boolean hinted() {
        return hinted;
    }

    /** Whether the history shows which transactions returned before others were called. */
    public boolean timed() {
        return timed;
    }

    public Names keys() {
        return keys;
    }

    /** A key in a sentence, where a bare number would look like a value. */
    String keyName(int key) {
        String name = keys.text(key);
        return !ofRun && name.matches("-?\\d+") ? "key " + name : name;
    }

    public Names values() {
        return values;
    }

    /** {@code read x → [1 2]}, or {@code write y=3}. */
    public String text(int operation) {
        if (told != null) {
            return told.text(operation);
        }
        String name = keyName(key[operation]);

        return switch (kind(operation)) {
            case READ, READ_LIST, READ_BY_CONDITION ->
                (byCondition(operation) ? "look for " : "read ") + found(operation);
            case WRITE -> "write " + name + "=" + values.text(value[operation]);
            case APPEND -> "append " + values.text(value[operation]) + " to " + name;
        };
    }

    /** The object of a read with its answer: {@code x → 1}. */
    String found(int read) {
        if (told != null) {
            return told.found(read);
        }
        String name = keyName(key[read]);
        if (kind(read) == Kind.READ_BY_CONDITION && notFound(read)) {
            return name + " → nil";
        }
        if (value[read] == UNKNOWN) {
            return name;
        }
        return name + " → "
                + (kind(read) == Kind.READ_LIST ? list(read) : values.text(value[read]));
    }

    /** A list that was read; of a long one, its end. */
    String list(int operation) {
        int from = Math.max(0, length[operation] - SHOWN);
        StringBuilder text = new StringBuilder(from == 0 ? "[" : "[… ");
        for (int i = from; i < length[operation]; i++) {
            text.append(i == from ? "" : " ").append(values.text(elements[value[operation] + i]));
        }
        return text.append(']').toString();
    }

    /** The keys of which a read was given one of several writers that fit equally well. */
    BitSet guessed() {
        return guessed;
    }
}
