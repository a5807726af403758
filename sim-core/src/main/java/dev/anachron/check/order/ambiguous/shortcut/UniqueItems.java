package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.IntList;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Incidence;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@link Serialization} of sets in which each item is inserted and removed at most once, as
 * in a shopping cart. A read that shows an item comes after its insertion, with no removal in
 * between. A read that lacks it comes before the insertion, or after a later removal.
 *
 * <p>This class adds the edges that are certain until no new ones follow. A cycle proves that there
 * is no serialization. Otherwise it chooses an order where two are possible. If this gives no
 * cycle, a serialization exists.
 */
public final class UniqueItems {
    /** The work for all serializations of one model, which takes a few seconds. */
    public static final long WORK = 1_000_000_000;

    /**
     * Longer histories would take too much memory, since every pair of operations needs one bit.
     */
    private static final int MAX_OPERATIONS = 20_000;

    private static final int MAX_ROUNDS = 50;

    private final Serialization goal;
    private final Dependencies deps;
    private final List<Item> items;
    private final int[] reads;
    private final int[] sorted;
    private final WorkBudget work;

    /** By read, the numbers of the items that it shows. */
    private final BitSet[] shown;

    private Known known;

    /** An item of a set, with its insertion and removal; {@link Dependencies#NONE} for none. */
    private static final class Item {
        private final int number;
        private final int object;
        private int insertion = Dependencies.NONE;
        private int removal = Dependencies.NONE;

        Item(int number, int object) {
            this.number = number;
            this.object = object;
        }
    }

    private record ItemOfSet(int object, Value item) {}

    private UniqueItems(
            Serialization goal,
            List<Item> items,
            int[] reads,
            BitSet[] shown,
            int[] sorted,
            WorkBudget work) {
        this.goal = goal;
        this.deps = goal.order().dependencies();
        this.items = items;
        this.reads = reads;
        this.sorted = sorted;
        this.shown = shown;
        this.work = work;
        this.known = new Known(work);
    }

    /** Prepares the search; null if the operations include others than those of such sets. */
    public static @Nullable UniqueItems of(Serialization goal, WorkBudget work) {
        Dependencies deps = goal.order().dependencies();
        int[] sorted = goal.order().sorted();
        if (sorted == null || goal.order().size() > MAX_OPERATIONS) {
            return null;
        }
        Map<ItemOfSet, Item> items = new LinkedHashMap<>();
        BitSet[] shown = new BitSet[deps.size()];
        IntList reads = new IntList();
        for (int i = 0; i < deps.size(); i++) {
            if (!goal.has(i)) {
                continue;
            }
            Operation operation = deps.operation(i);
            Command command = operation.command();
            if (command instanceof Command.Insert insert) {
                Item item = item(items, deps.object(i), insert.item());
                if (item.insertion >= 0) {
                    return null;
                }
                item.insertion = i;
            } else if (command instanceof Command.Remove remove) {
                Item item = item(items, deps.object(i), remove.item());
                if (item.removal >= 0) {
                    return null;
                }
                item.removal = i;
            } else if (!operation.isRead()
                    || !(operation.value() instanceof Value.Items
                            || operation.value().equals(Value.NIL))) {
                return null;
            } else if (goal.judges(i)) {
                reads.add(i);
                shown[i] = new BitSet();
                for (Value value : Value.items(operation.value())) {
                    shown[i].set(item(items, deps.object(i), value).number);
                }
            }
        }
        return new UniqueItems(
                goal, List.copyOf(items.values()), reads.toArray(), shown, sorted, work);
    }

    /** Finds an item, or gives it the next number. */
    private static Item item(Map<ItemOfSet, Item> items, int object, Value value) {
        return items.computeIfAbsent(
                new ItemOfSet(object, value), _ -> new Item(items.size(), object));
    }

    /** The reason why there is no serialization; null if there may be one. */
    @Nullable
    public Verdict refuted() {
        known.saturate(reads, items);
        if (!known.cycle) {
            return null;
        }
        WorkBudget proofBudget = new WorkBudget(WORK);
        int[] provingPlaces = minimalSubset(
                reads.length,
                proofBudget,
                kept -> hasCycle(selected(reads, kept), items, proofBudget));
        int[] proving = selected(reads, provingPlaces);
        int[] provingItems = minimalSubset(
                items.size(),
                proofBudget,
                kept -> hasCycle(proving, selected(items, kept), proofBudget));
        if (proofBudget.exhausted()) {
            return Verdict.invalid(
                    "No order of the changes explains the answers.",
                    Witness.evidence(deps, deps.select(goal::has)));
        }
        Set<Integer> named = new TreeSet<>();
        for (Item item : selected(items, provingItems)) {
            named.add(item.insertion);
            named.add(item.removal);
        }
        for (int read : proving) {
            named.add(read);
            int link = changeAfter(read);
            if (Arrays.stream(proving).anyMatch(later -> link >= 0 && link < later)) {
                named.add(link);
            }
            items.stream()
                    .filter(item -> shown[read].get(item.number))
                    .forEach(item -> named.add(item.insertion));
        }
        named.remove(Dependencies.NONE);
        return Verdict.invalid(
                Arrays.stream(proving)
                                .mapToObj(read -> deps.operation(read).text())
                                .collect(Collectors.joining(", and "))
                        + ": no order of the changes gives that.",
                Witness.evidence(deps, named.stream().mapToInt(i -> i).toArray()));
    }

    /**
     * The change that alone puts a read before its client's later reads; {@link Dependencies#NONE}
     * for none.
     */
    private int changeAfter(int read) {
        Order order = goal.order();
        Incidence out = order.byStart();
        int change = Integer.MAX_VALUE;
        IntList toVisit = new IntList();
        toVisit.add(read);
        while (toVisit.size() > 0) {
            int node = toVisit.removeLast();
            for (int at = out.begin(node); at < out.end(node); at++) {
                int next = order.to(out.edge(at));
                if (order.isJunction(next)) {
                    toVisit.add(next);
                } else if (!deps.isChange(next)) {
                    return Dependencies.NONE;
                } else if (deps.operation(next).ok()) {
                    change = Math.min(change, next);
                }
            }
        }
        return change == Integer.MAX_VALUE ? Dependencies.NONE : change;
    }

    private boolean hasCycle(int[] someReads, List<Item> someItems, WorkBudget proofBudget) {
        Known tried = new Known(proofBudget);
        tried.saturate(someReads, someItems);
        return tried.cycle;
    }

    private static int[] selected(int[] all, int[] kept) {
        return Arrays.stream(kept).map(i -> all[i]).toArray();
    }

    private static List<Item> selected(List<Item> all, int[] kept) {
        return Arrays.stream(kept).mapToObj(all::get).toList();
    }

    /**
     * A small subset of the indexes below {@code size} that still {@code proves} the violation,
     * found by one binary search per member. The result means nothing once the work is exhausted.
     */
    private static int[] minimalSubset(int size, WorkBudget work, Predicate<int[]> proves) {
        IntList found = new IntList();
        int end = size;
        while (end > 0 && !work.exhausted() && !proves.test(found.toArray())) {
            int without = -1;
            while (end - without > 1 && !work.exhausted()) {
                int middle = (without + end) >>> 1;
                int[] someReads = IntStream.concat(
                                IntStream.range(0, middle), Arrays.stream(found.toArray()))
                        .toArray();
                if (proves.test(someReads)) {
                    end = middle;
                } else {
                    without = middle;
                }
            }
            end--;
            found.add(end);
        }
        return found.toArray();
    }

    /**
     * Whether a serialization was found. If not, there may still be one. Call {@link #refuted}
     * first.
     */
    public boolean fits() {
        known.pass(reads, items, true);
        return !known.cycle && !work.exhausted();
    }

    /** The order of the operations, as far as it is known. */
    private final class Known {
        private final WorkBudget work;
        private final TransitiveClosure order;
        private boolean cycle;

        Known(WorkBudget work) {
            this.work = work;
            this.order = new TransitiveClosure(goal.order().size(), work);
            Incidence out = goal.order().byStart();
            for (int i = sorted.length - 1; i >= 0; i--) {
                int current = sorted[i];
                comesBefore(current, goal.order().next(current));
                for (int at = out.begin(current); at < out.end(current); at++) {
                    int next = goal.order().to(out.edge(at));
                    // Edges from a change to a read that shows it are added later, read by read.
                    boolean saw = Math.max(current, next) < deps.size()
                            && !deps.clientOrder().precedes(current, next)
                            && deps.saw(next, current);
                    comesBefore(current, saw ? Dependencies.NONE : next);
                }
            }
        }

        private void comesBefore(int current, int next) {
            if (next >= 0 && goal.passes(current) && goal.passes(next)) {
                order.add(current, next);
            }
        }

        /** Adds all edges that follow from these reads and items. */
        void saturate(int[] someReads, List<Item> someItems) {
            int rounds = 0;
            while (!cycle && rounds < MAX_ROUNDS && pass(someReads, someItems, false)) {
                rounds++;
            }
        }

        /**
         * Adds the edges that follow from each read, in one pass.
         *
         * @param choose whether to choose an order where two are possible
         * @return whether an edge was new
         */
        boolean pass(int[] someReads, List<Item> someItems, boolean choose) {
            boolean anyNew = false;
            Map<Integer, List<Item>> byObject = new LinkedHashMap<>();
            someItems.forEach(item -> byObject.computeIfAbsent(item.object, _ -> new ArrayList<>())
                    .add(item));
            for (int read : someReads) {
                List<Item> ofObject = byObject.getOrDefault(deps.object(read), List.of());
                work.spend(ofObject.size());
                for (Item item : ofObject) {
                    if (!cycle && !work.exhausted()) {
                        anyNew |= shown[read].get(item.number)
                                ? addShowing(read, item, choose)
                                : addLacking(read, item, choose);
                    }
                }
            }
            return anyNew;
        }

        /** Adds the edges of a read that shows the item; returns whether one was new. */
        private boolean addShowing(int read, Item item, boolean choose) {
            int in = item.insertion;
            int out = item.removal;
            if (in < 0) {
                cycle = true;
                return false;
            }
            boolean anyNew = add(in, read);
            if (out < 0 || before(read, out) || before(out, in)) {
                return anyNew;
            }
            if (before(out, read)) {
                return add(out, in) || anyNew;
            }
            return ((choose || before(in, out)) && add(read, out)) || anyNew;
        }

        /** Adds the edges of a read that lacks the item; returns whether one was new. */
        private boolean addLacking(int read, Item item, boolean choose) {
            int in = item.insertion;
            int out = item.removal;
            if (in < 0 || before(read, in)) {
                return false;
            }
            if (out < 0 || before(read, out) || before(out, in)) {
                return add(read, in);
            }
            if (before(in, read) || (choose && in < read && out < read)) {
                boolean first = add(in, out);
                return add(out, read) || first;
            }
            return choose && add(read, in);
        }

        private boolean before(int earlier, int later) {
            return order.before(earlier, later);
        }

        /** Adds an edge; returns whether it was new. */
        private boolean add(int earlier, int later) {
            if (before(earlier, later)) {
                return false;
            }
            if (earlier == later || before(later, earlier)) {
                cycle = true;
                return false;
            }
            order.add(earlier, later);
            return true;
        }
    }
}
