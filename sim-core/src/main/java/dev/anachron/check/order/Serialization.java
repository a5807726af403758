package dev.anachron.check.order;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What a model demands: some operations can be put into one order that respects a given partial
 * order, so that each judged operation returns what the operations before it produce.
 */
public final class Serialization {
    private final Order order;
    private final BitSet members;
    private final BitSet judged;
    private final Growth growth;

    private Serialization(Order order, BitSet members, BitSet judged, Growth growth) {
        this.order = order;
        this.members = members;
        this.judged = judged;
        this.growth = growth;
    }

    /** The partial order to respect. */
    Order order() {
        return order;
    }

    /** Whether the operation belongs into the serialization. */
    boolean has(int operation) {
        return members.get(operation);
    }

    /** Whether the operation's answer must be right at its place. */
    boolean judges(int operation) {
        return judged.get(operation);
    }

    /** How its only object grows; {@link Growth#NONE} if it may have several. */
    Growth growth() {
        return growth;
    }

    private static Serialization of(Order order, IntPredicate members, IntPredicate judged) {
        return of(order, members, judged, Growth.NONE);
    }

    private static Serialization of(
            Order order, IntPredicate members, IntPredicate judged, Growth growth) {
        int size = order.dependencies().size();
        BitSet in = new BitSet(size);
        BitSet asked = new BitSet(size);
        for (int i = 0; i < size; i++) {
            in.set(i, members.test(i));
            asked.set(i, in.get(i) && judged.test(i));
        }
        return new Serialization(order, in, asked, growth);
    }

    private static List<Serialization> perSession(
            Dependencies whole, IntFunction<Serialization> ofSession) {
        return IntStream.range(0, whole.sessions()).mapToObj(ofSession).toList();
    }

    /** For sequential consistency: all operations, each session in order. */
    public static List<Serialization> ofAll(Dependencies whole) {
        return List.of(of(Order.causal(whole), i -> true, i -> true));
    }

    /**
     * For PRAM: one serialization per session, of its own operations and all changes, each session
     * in order. Only the session's own answers must be right.
     */
    public static List<Serialization> ofViews(Dependencies whole) {
        return perSession(
                whole,
                session -> of(
                        Order.ofView(whole, session),
                        i -> whole.isChange(i) || whole.chain(i) == session,
                        i -> whole.chain(i) == session));
    }

    /**
     * For consistent prefix: all changes, each session's in order, and all reads at any place that
     * fits.
     */
    public static List<Serialization> ofPrefix(Dependencies whole) {
        return List.of(of(
                Order.ofChanges(whole),
                i -> whole.isChange(i) || whole.operation(i).isRead(),
                i -> whole.operation(i).isRead()));
    }

    /**
     * For monotonic writes: one serialization per session, of all changes, each session's in order,
     * and of the session's reads at any place that fits.
     */
    public static List<Serialization> ofWrites(Dependencies whole) {
        return perSession(whole, session -> ofReads(Order.ofChanges(whole), session));
    }

    /**
     * Enough for monotonic writes: as {@link #ofWrites}, but with the session's reads in order, so
     * that none lacks what came before a change that an earlier one saw.
     */
    public static List<Serialization> ofWritesAndReads(Dependencies whole) {
        return perSession(whole, session -> {
            IntPredicate reads = i -> whole.chain(i) == session && Answers.reads(whole, i);
            Order order = Order.ofChanges(whole).amongAll();
            order.addPath(whole.select(session, reads), Order.GIVEN);
            return of(order, i -> whole.isChange(i) || reads.test(i), reads);
        });
    }

    /**
     * For monotonic reads: one serialization per session, of its reads in order and of all changes.
     * The changes of one object by one client are in order, too.
     */
    public static List<Serialization> ofReads(Dependencies whole) {
        return perSession(whole, session -> {
            Order order = Order.empty(whole).withObjects();
            order.addPath(whole.select(session, i -> whole.operation(i).isRead()), Order.GIVEN);
            return ofReads(order, session);
        });
    }

    /**
     * For read your writes: one serialization per session, of its reads, each after the session's
     * earlier changes, and of all changes. What the session had read of a register comes before its
     * next change of the register. The changes of one object by one client are in order, too.
     */
    public static List<Serialization> ofOwnChanges(Dependencies whole) {
        int[] last = new int[whole.objects()];
        return perSession(whole, session -> {
            Order order = Order.empty(whole).withObjects();
            Arrays.fill(last, Dependencies.NONE);
            for (int own : whole.chains()[session]) {
                if (whole.isChange(own)) {
                    last[whole.object(own)] = own;
                }
                for (int change : whole.operation(own).isRead() ? last : new int[0]) {
                    if (change >= 0) {
                        order.add(change, own, Order.GIVEN);
                    }
                }
            }
            addNextChanges(order, whole.chains()[session]);
            return ofReads(order, session);
        });
    }

    private static void addNextChanges(Order order, int[] chain) {
        Dependencies whole = order.dependencies();
        int[] next = new int[whole.objects()];
        Arrays.fill(next, Dependencies.NONE);
        for (int at = chain.length - 1; at >= 0; at--) {
            int object = whole.object(chain[at]);
            if (whole.isChange(chain[at])) {
                next[object] = chain[at];
            } else if (next[object] >= 0 && whole.isRegister(object)) {
                order.add(chain[at], next[object], Order.GIVEN);
            }
        }
    }

    /** All changes of a single object, and these reads, whose numbers ascend. */
    static Serialization ofObject(Order order, int[] reads) {
        Dependencies object = order.dependencies();
        IntPredicate read = i -> Arrays.binarySearch(reads, i) >= 0;
        return of(
                order, i -> object.isChange(i) || read.test(i), read, Growth.of(object.history()));
    }

    private static Serialization ofReads(Order order, int session) {
        Dependencies whole = order.dependencies();
        IntPredicate read = i -> whole.chain(i) == session && whole.operation(i).isRead();
        return of(order, i -> whole.isChange(i) || read.test(i), read);
    }
}
