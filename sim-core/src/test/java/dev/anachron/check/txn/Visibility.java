package dev.anachron.check.txn;

import dev.anachron.base.NodeId;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The levels as Cerone, Bernardi and Gotsman define them (2015): there is an order of all
 * transactions (arbitration) and a part of it (visibility), and a transaction reads what the last
 * one wrote that it sees. Everything is tried, so that this needs no idea of a cycle. Sets of
 * transactions are bits.
 */
final class Visibility {
    private final Transactions on;

    Visibility(Transactions on) {
        this.on = on;
    }

    /** Whether the level has a definition of this kind. */
    static boolean defines(Forbids forbids) {
        return switch (forbids) {
            case FRACTURED, CHAINS, ONE_MISSED, MISSED_AFTER_READ, MISSED_APART, ALL -> true;
            default -> false;
        };
    }

    boolean allows(Isolation level) {
        List<Integer> sure = new ArrayList<>();
        List<Integer> unknown = new ArrayList<>();
        for (int i = 0; i < on.size(); i++) {
            if (on.outcome(i) != Outcome.FAIL) {
                (on.outcome(i) == Outcome.OK ? sure : unknown).add(i);
            }
        }
        for (int some = 0; some < 1 << unknown.size(); some++) {
            List<Integer> committed = new ArrayList<>(sure);
            for (int i = 0; i < unknown.size(); i++) {
                if ((some >> i & 1) == 1) {
                    committed.add(unknown.get(i));
                }
            }
            if (arranged(new ArrayList<>(), committed, level)) {
                return true;
            }
        }
        return false;
    }

    private boolean arranged(List<Integer> order, List<Integer> left, Isolation level) {
        if (left.isEmpty()) {
            return seen(order, new int[order.size()], 0, level);
        }
        for (int next : left) {
            List<Integer> rest = new ArrayList<>(left);
            rest.remove(/* element */ (Integer) next);
            order.add(next);
            boolean fits = arranged(order, rest, level);
            order.removeLast();
            if (fits) {
                return true;
            }
        }
        return false;
    }

    /** Tries what the transaction at a place sees of those before it. */
    private boolean seen(List<Integer> order, int[] sees, int at, Isolation level) {
        if (at == order.size()) {
            return true;
        }
        for (int some = 0; some < 1 << at; some++) {
            sees[at] = some;
            if (keeps(order, sees, at, level)
                    && reads(order, some, at)
                    && seen(order, sees, at + 1, level)) {
                return true;
            }
        }
        return false;
    }

    private boolean keeps(List<Integer> order, int[] sees, int at, Isolation level) {
        int some = sees[at];
        Forbids forbids = level.forbids();
        for (int i = 0; i < order.size(); i++) {
            boolean needed = i != at && comesFirst(order.get(i), order.get(at), level.time());
            if (needed && (i > at || (some >> i & 1) == 0)) {
                return false;
            }
        }
        for (int i = 0; i < at; i++) {
            boolean seen = (some >> i & 1) == 1;
            boolean all = forbids == Forbids.ALL;
            boolean conflict = (forbids == Forbids.ONE_MISSED || forbids == Forbids.MISSED_APART)
                    && writeTheSame(order.get(i), order.get(at));
            if (!seen && (all || conflict)) {
                return false;
            }
            if (seen && forbids != Forbids.FRACTURED && (sees[i] & ~some) != 0) {
                return false;
            }
            boolean prefix =
                    forbids == Forbids.MISSED_AFTER_READ || forbids == Forbids.MISSED_APART;
            if (seen && prefix && ((1 << i) - 1 & ~some) != 0) {
                return false;
            }
        }
        return true;
    }

    private boolean comesFirst(int one, int other, Time time) {
        boolean before = on.returned(one) < on.call(other);
        return before
                && (time == Time.REAL
                        || (time == Time.SESSION && client(one).equals(client(other))));
    }

    private NodeId client(int transaction) {
        return new NodeId(on.client(transaction)).owner();
    }

    private boolean writeTheSame(int one, int other) {
        for (int i = on.first(one); i < on.end(one); i++) {
            for (int j = on.first(other); j < on.end(other); j++) {
                if (on.writes(i) && on.writes(j) && on.key(i) == on.key(j)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean reads(List<Integer> order, int sees, int at) {
        int transaction = order.get(at);
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (on.outcome(transaction) == Outcome.OK
                    && !on.writes(i)
                    && !found(i).equals(expected(order, sees, at, i))) {
                return false;
            }
        }
        return true;
    }

    private List<Integer> found(int read) {
        List<Integer> found = new ArrayList<>();
        if (on.kind(read) == Kind.READ_LIST) {
            for (int i = 0; i < on.length(read); i++) {
                found.add(on.element(on.value(read) + i));
            }
        } else if (on.value(read) != Transactions.NOTHING) {
            found.add(on.value(read));
        }
        return found;
    }

    /**
     * What the last seen writer left, and the transaction's own writes before the read. A list that
     * one appended to oneself is a version like all others: it shows everything before it, and one
     * sees that.
     */
    private List<Integer> expected(List<Integer> order, int sees, int at, int read) {
        int last = -1;
        for (int i = 0; i < at; i++) {
            if ((sees >> i & 1) == 1 && writes(order.get(i), on.key(read))) {
                last = i;
            }
        }
        boolean own = on.kind(read) == Kind.READ_LIST && appended(order.get(at), read);
        for (int i = last + 1; own && i < at; i++) {
            if (writes(order.get(i), on.key(read))) {
                return List.of(Integer.MIN_VALUE);
            }
        }
        List<Integer> held = new ArrayList<>();
        for (int i = 0; i <= last; i++) {
            int writer = order.get(i);
            write(held, on.first(writer), on.end(writer), on.key(read));
        }
        write(held, on.first(order.get(at)), read, on.key(read));
        return Collections.unmodifiableList(held);
    }

    private boolean appended(int transaction, int read) {
        for (int i = on.first(transaction); i < read; i++) {
            if (on.writes(i) && on.key(i) == on.key(read)) {
                return true;
            }
        }
        return false;
    }

    private boolean writes(int transaction, int key) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (on.writes(i) && on.key(i) == key) {
                return true;
            }
        }
        return false;
    }

    private void write(List<Integer> held, int from, int to, int key) {
        for (int i = from; i < to; i++) {
            if (on.writes(i) && on.key(i) == key) {
                if (on.kind(i) == Kind.WRITE) {
                    held.clear();
                }
                held.add(on.value(i));
            }
        }
    }
}
