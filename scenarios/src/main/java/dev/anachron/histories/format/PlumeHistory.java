package dev.anachron.histories.format;

import dev.anachron.check.IntList;
import dev.anachron.check.txn.Names;
import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.Limits;
import dev.anachron.history.Outcome;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.util.BitSet;

/**
 * Reads the text of Plume (github.com/dracoooooo/Plume), which AWDIT and PolySI also read: a line
 * {@code r(key,value,session,transaction)} or {@code w(…)} for each operation. Transaction -1
 * aborted. The value 0 is the initial one, unless it is written.
 */
public final class PlumeHistory {
    static final String EXPECTED =
            "expected r(key,value,session,transaction) or w(key,value,session,transaction)";

    /** The number of digits that fit into a {@code long}. */
    private static final int DIGITS = 18;

    private static final long ABORTED = -1;

    private final Characters in;
    private final TransactionsBuilder builder = new TransactionsBuilder();
    private final Names names = new Names();

    // by operation
    private final BitSet writes = new BitSet();
    private final IntList keyOf = new IntList();
    private final IntList valueOf = new IntList();
    private final IntList transactionOf = new IntList();

    // by transaction
    private final IntList sessionOf = new IntList();
    private final IntList lengthOf = new IntList();
    private final BitSet aborted = new BitSet();
    /** The number of each transaction in the order of the file, by the number of its name. */
    private final IntList byName = new IntList();

    public PlumeHistory(Characters in) {
        this.in = in;
        byName.add(0);
    }

    public Transactions read() throws IOException, MalformedException {
        builder.untimed();
        builder.values().callNothing("0");
        while (in.peek() != Characters.END) {
            skipSpaces();
            if (in.peek() == Characters.END || "\n#/;`".indexOf(in.peek()) >= 0) {
                Limits.skipLine(in); // empty, a comment, or a mark around code in Markdown
            } else {
                readOperation();
            }
        }
        // A counting sort groups the operations by transaction.
        int[] next = new int[lengthOf.size() + 1];
        for (int i = 0; i < lengthOf.size(); i++) {
            next[i + 1] = next[i] + lengthOf.get(i);
        }
        int[] order = new int[keyOf.size()];
        for (int i = 0; i < order.length; i++) {
            order[next[transactionOf.get(i)]++] = i;
        }
        BitSet initial = initialValues();
        for (int i = 0, at = 0; i < lengthOf.size(); i++) {
            builder.returned(i, aborted.get(i) ? Outcome.FAIL : Outcome.OK);
            for (int end = at + lengthOf.get(i); at < end; at++) {
                int access = order[at];
                boolean nothing = !writes.get(access) && initial.get(access);
                builder.add(
                        writes.get(access) ? Kind.WRITE : Kind.READ,
                        keyOf.get(access),
                        nothing ? Transactions.NOTHING : valueOf.get(access));
            }
        }
        return builder.build();
    }

    /** The operations with a value 0 that was not written to their keys. */
    private BitSet initialValues() {
        BitSet written = new BitSet();
        BitSet initial = new BitSet();
        int zero = builder.values().of(0);
        for (int i = 0; i < keyOf.size(); i++) {
            if (valueOf.get(i) == zero && writes.get(i)) {
                written.set(keyOf.get(i));
            }
        }
        for (int i = 0; i < keyOf.size(); i++) {
            initial.set(i, valueOf.get(i) == zero && !written.get(keyOf.get(i)));
        }
        return initial;
    }

    private void readOperation() throws IOException, MalformedException {
        int line = in.line();
        int column = in.column();
        int kind = in.read();
        if (kind != 'r' && kind != 'w') {
            throw new MalformedException(line, column, EXPECTED);
        }
        expect('(');
        int keyId = builder.keys().of(number());
        expect(',');
        int valueId = builder.values().of(number());
        expect(',');
        long client = number();
        expect(',');
        long name = number();
        expect(')');
        if (in.peek() != '\n' && in.peek() != Characters.END) {
            throw new MalformedException(in.line(), in.column(), "expected the end of the line");
        }
        int owner = transaction(client, name, line, column);
        writes.set(keyOf.size(), kind == 'w');
        keyOf.add(keyId);
        valueOf.add(valueId);
        transactionOf.add(owner);
        lengthOf.set(owner, lengthOf.get(owner) + 1);
    }

    private int transaction(long client, long name, int line, int column)
            throws MalformedException {
        int number = name == ABORTED ? byName.size() : names.of(name);
        if (name != ABORTED && number < byName.size()) {
            int transaction = byName.get(number);
            if (sessionOf.get(transaction) != (int) client) {
                throw new MalformedException(
                        line,
                        column,
                        "transaction " + name + " belongs to session " + sessionOf.get(transaction)
                                + "; expected the same session here");
            }
            return transaction;
        }
        int transaction = builder.call(client, "session " + client, line);
        sessionOf.add((int) client);
        lengthOf.add(0);
        if (name == ABORTED) {
            aborted.set(transaction);
        } else {
            byName.add(transaction);
        }
        return transaction;
    }

    private void skipSpaces() throws IOException {
        while (in.peek() == '\t' || Character.isSpaceChar(in.peek())) {
            in.read();
        }
    }

    private void expect(char expected) throws IOException, MalformedException {
        skipSpaces();
        if (in.peek() != expected) {
            throw new MalformedException(in.line(), in.column(), EXPECTED);
        }
        in.read();
        skipSpaces();
    }

    private long number() throws IOException, MalformedException {
        boolean negative = in.peek() == '-';
        if (negative) {
            in.read();
        }
        long number = 0;
        int digits = 0;
        while (in.peek() >= '0' && in.peek() <= '9' && digits <= DIGITS) {
            number = 10 * number + in.read() - '0';
            digits++;
        }
        if (digits == 0 || digits > DIGITS) {
            throw new MalformedException(
                    in.line(), in.column(), "expected a number of up to " + DIGITS + " digits");
        }
        return negative ? -number : number;
    }
}
