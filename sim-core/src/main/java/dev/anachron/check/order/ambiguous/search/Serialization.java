package dev.anachron.check.order.ambiguous.search;

import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Order;
import dev.anachron.history.Operation;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The goal of a search, with a factory for each consistency model: put some operations into one
 * sequence that respects a partial order, so that each <i>judged</i> operation returns what the
 * operations before it produce.
 */
public final class Serialization {
    private final Order order;
    private final BitSet members = new BitSet();
    private final BitSet judged = new BitSet();
    private final Growth growth;
    private final Purpose purpose;

    /** What a serialization decides. */
    private enum Purpose {
        MODEL,
        GUARANTEE
    }

    private Serialization(
            Order order,
            IntPredicate isMember,
            IntPredicate isJudged,
            Growth growth,
            Purpose purpose) {
        this.order = order;
        this.growth = growth;
        this.purpose = purpose;
        for (int i = 0; i < order.dependencies().size(); i++) {
            members.set(i, isMember.test(i));
            judged.set(i, members.get(i) && isJudged.test(i));
        }
    }

    /** The partial order to respect. */
    public Order order() {
        return order;
    }

    /** Whether the operation belongs into the serialization. */
    public boolean has(int operation) {
        return members.get(operation);
    }

    /**
     * Whether a node of the order belongs to the serialization, or is a junction between those that
     * do.
     */
    public boolean passes(int node) {
        return has(node) || order.isJunction(node);
    }

    /** Whether the operation's answer must be right at its place. */
    public boolean judges(int operation) {
        return judged.get(operation);
    }

    /** How the only object grows; {@link Growth#NONE} if there may be several. */
    Growth growth() {
        return growth;
    }

    /**
     * Whether the serialization is for a session guarantee: no read includes its client's later
     * changes, and nil is a counter's 0.
     */
    public boolean ofGuarantee() {
        return purpose != Purpose.MODEL;
    }

    private static Serialization forModel(Order order, IntPredicate members, IntPredicate judged) {
        return new Serialization(order, members, judged, Growth.NONE, Purpose.MODEL);
    }

    /**
     * A lazy list with one serialization per client. Making all at once would take memory for
     * clients times operations.
     */
    private static List<Serialization> perClient(
            Dependencies whole, IntFunction<Serialization> ofClient) {
        return new AbstractList<>() {
            @Override
            public Serialization get(int client) {
                return ofClient.apply(client);
            }

            @Override
            public int size() {
                return whole.clientOrder().clients();
            }
        };
    }

    /** For sequential consistency: all operations, each session in order. */
    public static List<Serialization> ofAll(Dependencies whole) {
        return List.of(forModel(Order.causal(whole), i -> true, i -> true));
    }

    /**
     * For PRAM: one serialization per client, of its own operations and all changes, each session
     * in order. Only the client's own answers must be right.
     */
    public static List<Serialization> ofViews(Dependencies whole) {
        ClientOrder clients = whole.clientOrder();
        return perClient(
                whole,
                client -> forModel(
                        Order.ofView(whole, client),
                        i -> whole.isChange(i) || clients.isAnswerOf(client, i),
                        i -> clients.isAnswerOf(client, i)));
    }

    /**
     * For consistent prefix: all changes, each session's in order, and all reads at any place that
     * fits.
     */
    public static List<Serialization> ofPrefix(Dependencies whole) {
        return List.of(forModel(
                Order.ofChanges(whole),
                i -> whole.isChange(i) || whole.operation(i).isRead(),
                i -> whole.operation(i).isRead()));
    }

    /**
     * For monotonic writes: one serialization per session, of all changes, each session's in order,
     * and of the session's reads at any place that fits, before its later changes.
     */
    public static List<Serialization> ofWrites(Dependencies whole) {
        return perClient(
                whole,
                client -> ofEach(
                        Order.ofChanges(whole).amongAll(), whole.reads(client), Growth.NONE));
    }

    /**
     * Enough for monotonic writes: as {@link #ofWrites}, but with the session's reads in order, so
     * that none lacks what came before a change that an earlier one saw.
     */
    public static List<Serialization> ofWritesAndReads(Dependencies whole) {
        return perClient(
                whole,
                client -> ofSequence(
                        Order.ofChanges(whole).amongAll(),
                        whole.clientOrder().select(client, whole::observes),
                        Growth.NONE));
    }

    /**
     * For monotonic reads: one serialization per client, of its reads in order and of all changes.
     * The changes of one object by one client are in order, too.
     */
    public static List<Serialization> ofReads(Dependencies whole) {
        return perClient(
                whole,
                client -> ofSequence(
                        Order.empty(whole).withObjects(), whole.reads(client), Growth.NONE));
    }

    /**
     * For read your writes: one serialization per client, of its reads, each after the client's
     * earlier changes, and of all changes. The changes of one object by one client are in order,
     * too.
     */
    public static List<Serialization> ofOwnChanges(Dependencies whole) {
        return perClient(whole, client -> {
            Order order = Order.empty(whole).withObjects();
            whole.clientOrder()
                    .link(
                            client,
                            order.ownEdges(),
                            _ -> 0,
                            whole::isChange,
                            i -> whole.operation(i).isRead());
            return ofEach(order, whole.reads(client), Growth.NONE);
        });
    }

    /**
     * All changes, and some reads of one client in its order, each before the client's later
     * changes.
     */
    public static Serialization ofSequence(Order order, int[] reads, Growth growth) {
        if (reads.length > 0) {
            BitSet read = setOf(reads);
            ClientOrder clients = order.dependencies().clientOrder();
            clients.link(clients.client(reads[0]), order.ownEdges(), _ -> 0, read::get, read::get);
        }
        return ofEach(order, reads, growth);
    }

    /** As {@link #ofSequence}, but the reads may be in any order. */
    public static Serialization ofEach(Order order, int[] reads, Growth growth) {
        BitSet read = setOf(reads);
        Dependencies deps = order.dependencies();
        if (reads.length > 0) {
            ClientOrder clients = deps.clientOrder();
            clients.link(
                    clients.client(reads[0]),
                    order.ownEdges(),
                    deps::object,
                    read::get,
                    deps::isChange);
        }
        beginAfterContents(order, read);
        return new Serialization(
                order, i -> deps.isChange(i) || read.get(i), read::get, growth, Purpose.GUARANTEE);
    }

    public static BitSet setOf(int[] operations) {
        BitSet set = new BitSet();
        Arrays.stream(operations).forEach(set::set);
        return set;
    }

    /**
     * Puts the operations that set the initial contents before all other changes and these reads.
     */
    private static void beginAfterContents(Order order, BitSet reads) {
        Dependencies deps = order.dependencies();
        int last = Dependencies.NONE;
        for (int i = 0; i < deps.size(); i++) {
            if (last >= 0 && (deps.isChange(i) || reads.get(i))) {
                order.add(last, i, Order.GIVEN);
            }
            last = deps.operation(i).process() == Operation.BEFORE_ALL ? i : last;
        }
    }
}
