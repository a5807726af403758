package dev.anachron.check.txn;

import dev.anachron.base.NodeId;
import dev.anachron.check.IntList;
import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds {@link Transactions} from the calls and returns of transactions, in their order. */
public final class TransactionsBuilder {
    private final IntList session = new IntList();
    private final IntList call = new IntList();
    private final IntList lines = new IntList();
    private final IntList returned = new IntList();
    private final List<Outcome> outcome = new ArrayList<>();
    private final IntList first = new IntList();
    private final IntList end = new IntList();
    private final IntList kind = new IntList();
    private final IntList key = new IntList();
    private final IntList value = new IntList();
    private final IntList length = new IntList();
    private final IntList elements = new IntList();
    private final Names keys = new Names();
    private final Names values = new Names();
    /**
     * By key, the operation that read its longest list. Shorter lists are usually a prefix of it,
     * and share its storage.
     */
    private final IntList longest = new IntList();

    private final LongTable sessions = new LongTable();
    private final Map<String, Integer> byName = new LinkedHashMap<>();
    /** By session, the name of its process. */
    private final List<String> clients = new ArrayList<>();

    /** By session, the first session of its client, which differs for a further connection. */
    private final IntList owners = new IntList();

    private final Map<NodeId, Integer> byOwner = new LinkedHashMap<>();

    private final BitSet listsByCondition = new BitSet();
    private final BitSet withReads = new BitSet();

    private boolean growing;
    private boolean ofRun;
    private boolean hinted;
    final BitSet guessed = new BitSet();
    private boolean timed = true;
    private int moments;

    /** The transaction to which the next operations belong. */
    private int current;

    /**
     * Adds a call of a process, which is a session of its own.
     *
     * @param client the name of the process
     * @param line the line of the history with the call
     * @return the transaction's number
     */
    public int call(long process, String client, int line) {
        lines.add(line);
        int known = sessions.get(process);
        if (known == LongTable.NONE) {
            known = clients.size();
            sessions.put(process, known);
            clients.add(client);
            owners.add(known);
        }
        session.add(known);
        call.add(moments++);
        returned.add(Transactions.NEVER);
        outcome.add(Outcome.INFO);
        first.add(0);
        end.add(0);
        return session.size() - 1;
    }

    /**
     * Adds a call of a named client or connection, whose session goes on after a transaction
     * without an answer.
     */
    public int call(String client, int line) {
        // Named clients get process numbers from -2 downwards, apart from the real ones.
        int known = clients.size();
        int transaction =
                call(byName.computeIfAbsent(client, _ -> -2 - byName.size()), client, line);
        if (clients.size() > known) {
            owners.set(known, byOwner.computeIfAbsent(new NodeId(client).owner(), any -> known));
        }
        return transaction;
    }

    /**
     * Adds the return of a transaction. All its operations must follow before the next call or
     * return.
     */
    public void returned(int transaction, Outcome result) {
        outcome.set(transaction, result);
        returned.set(transaction, result == Outcome.INFO ? Transactions.NEVER : moments);
        moments++;
        operationsOf(transaction);
    }

    /** Names the transaction to which the next operations belong, if it never returned. */
    public void operationsOf(int transaction) {
        first.set(transaction, key.size());
        end.set(transaction, key.size());
        current = transaction;
    }

    /**
     * Declares that the current transaction took effect and that its reads count, although it had
     * no answer.
     */
    public void knownToHaveRead() {
        withReads.set(current);
    }

    /** Adds an operation on a single value. */
    public void add(Kind operationKind, int key, int value) {
        kind.add(operationKind.code());
        this.key.add(key);
        this.value.add(value);
        length.add(0);
        end.set(current, this.key.size());
    }

    /** Adds a read of a list, by its key or by a condition. */
    public void addList(Kind readKind, int key, int[] list, int size) {
        listsByCondition.set(this.key.size(), readKind == Kind.READ_BY_CONDITION);
        addList(key, list, size);
    }

    /** Adds a read of a list. */
    public void addList(int key, int[] list, int size) {
        while (longest.size() <= key) {
            longest.add(LongTable.NONE);
        }
        int known = longest.get(key);
        int place = known == LongTable.NONE ? 0 : value.get(known);
        int shared = 0;
        int most = known == LongTable.NONE ? 0 : Math.min(size, length.get(known));
        while (shared < most && elements.get(place + shared) == list[shared]) {
            shared++;
        }
        if (shared < size) {
            place = elements.size();
            for (int i = 0; i < size; i++) {
                elements.add(list[i]);
            }
        }
        if (known == LongTable.NONE || size > length.get(known)) {
            longest.set(key, value.size());
        }
        add(Kind.READ_LIST, key, place);
        length.set(length.size() - 1, size);
    }

    /** Declares that the values of registers only grow, so that they show the order of writes. */
    public void growing() {
        growing = true;
    }

    /**
     * Declares that this is the history of a run, whose values are known by the ids of their
     * writes.
     *
     * @param ordered whether the ids follow the store's versions, so that their order is tried
     *     first
     */
    public void ofRun(boolean ordered) {
        ofRun = true;
        hinted = ordered;
    }

    /**
     * Declares that only the order of each session is known. All calls must come before the first
     * return.
     */
    public void untimed() {
        timed = false;
    }

    /** The names of keys. */
    public Names keys() {
        return keys;
    }

    /** The names of values. */
    public Names values() {
        return values;
    }

    public Transactions build() {
        byte[] kinds = new byte[kind.size()];
        for (int i = 0; i < kinds.length; i++) {
            kinds[i] = (byte) kind.get(i);
        }
        return new Transactions(
                new Transactions.Calls(
                        session.toArray(),
                        call.toArray(),
                        lines.toArray(),
                        returned.toArray(),
                        withReads,
                        owners.toArray(),
                        List.copyOf(clients)),
                outcome.toArray(new Outcome[0]),
                new Transactions.Table(
                        first.toArray(),
                        end.toArray(),
                        kinds,
                        key.toArray(),
                        value.toArray(),
                        length.toArray(),
                        listsByCondition,
                        elements.toArray()),
                new Transactions.Source(keys, values, growing, ofRun, hinted, timed, guessed));
    }
}
