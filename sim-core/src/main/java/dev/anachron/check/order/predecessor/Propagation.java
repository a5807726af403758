package dev.anachron.check.order.predecessor;

import dev.anachron.base.Command;
import dev.anachron.check.IntList;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.graph.ShortestCycle;
import dev.anachron.check.order.graph.ShortestCycle.PathStep;
import dev.anachron.check.order.inference.ReadsOfGrowingObjects;
import dev.anachron.check.order.verdict.Witness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The second demand of monotonic writes and of writes follow reads (Terry and others, 1994): a
 * change is never seen without its predecessors. Once a client has seen a change, the predecessors
 * are <i>due</i>: its later reads must include them, or return something newer.
 *
 * <pre>
 *   c1   write x=1    write y=2
 *   c2                             read y → 2    read x → nil     lacks x=1, which is due
 * </pre>
 *
 * A change makes nothing due on its own object. A read of that object shows by itself whether the
 * change is there, and if it is gone again, that breaks monotonic reads instead.
 *
 * <p>The time is linear in the operations, for each client that reads several objects.
 *
 * <p>The paper states the demand for servers. Here it applies to clients, since recorded histories
 * do not name replicas. Within one object, it would make every step back break three guarantees.
 */
public final class Propagation {
    /**
     * The budget of steps for all searches; only long histories with thousands of clients need
     * more.
     */
    public static final long STEPS = 400_000_000;

    /** The smaller budget for a model that the scenario does not ask about. */
    public static final long FEW_STEPS = 20_000_000;

    /** An edge costs as much as this many steps, which bounds their memory. */
    private static final int STEPS_PER_EDGE = 16;

    private final Dependencies deps;

    private final @Nullable AmbiguousAnswers ambiguous;
    private final Answers answers;
    private final long budget;
    private final Predecessors predecessors;

    /**
     * By change, its slot. A slot has the changes of one object by one connection, of which only
     * the latest due one matters.
     */
    private final int[] slots;

    /** By slot, the last change that is due in the current session. */
    private final @Nullable Due[] due;

    /** By object, the slots in which a change is due. */
    private final Map<Integer, IntList> dueSlots = new LinkedHashMap<>();

    /** Pairs by index: the due change must come before the change that the read returned. */
    private final List<Due> edgeChanges = new ArrayList<>();

    private final IntList edgeReads = new IntList();
    private long work;
    private boolean tested;

    /**
     * The result for a history.
     *
     * @param verdict a breach, or the reason why it is undecided; null if no read lacks anything
     * @param tested whether some change was due in a read
     */
    public record Result(@Nullable Verdict verdict, boolean tested) {}

    /**
     * A change that is due because {@code witness} saw its successor {@code seen}, perhaps
     * {@code through} a read.
     */
    private record Due(int change, int seen, int witness, int through) {}

    private Propagation(
            Dependencies deps,
            PredecessorRule rule,
            @Nullable AmbiguousAnswers ambiguous,
            long budget) {
        this.budget = budget;
        this.deps = deps;
        ChangesByChain writers = deps.writers();
        this.ambiguous = ambiguous;
        this.answers =
                ambiguous == null ? deps.shared(Answers.CERTAIN) : new Answers(deps, ambiguous);
        this.predecessors = new Predecessors(deps, rule, answers);
        this.slots = new int[deps.size()];
        this.due = new Due[writers.slots() + deps.size()];
        for (int slot = 0; slot < writers.slots(); slot++) {
            for (int change : writers.changes(slot)) {
                // Only monotonic writes lets a client's later item stand for its earlier ones.
                boolean alone = rule == PredecessorRule.READ_CHANGES
                        && !deps.knowledge().byStore()
                        && !deps.isRegister(deps.object(change))
                        && !(deps.operation(change).command() instanceof Command.Add);
                slots[change] = alone ? writers.slots() + change : slot;
            }
        }
    }

    /**
     * Judges all reads: first by the changes that each shows itself, then by what its client had
     * seen.
     *
     * @param demanded the order of changes that the model demands, without a cycle
     */
    public static Result of(Order demanded, PredecessorRule rule, long budget) {
        Dependencies deps = demanded.dependencies();
        Verdict shown = ShownPredecessors.missing(demanded, rule);
        if (shown != null
                || IntStream.range(0, deps.clientOrder().clients())
                        .noneMatch(client -> readsSeveral(deps, client))) {
            return new Result(shown, false);
        }
        Propagation certain = new Propagation(deps, rule, null, budget);
        Verdict verdict = certain.firstLackingRead();
        verdict = verdict == null ? certain.findCycle(demanded) : verdict;
        if (verdict == null
                && !deps.knowledge().byStore()
                && deps.knowledge().ofSources() != null) {
            Dependencies whole = deps.whole();
            verdict = new Propagation(whole, rule, new AmbiguousAnswers(whole, rule), budget)
                    .firstLackingRead();
        }
        return new Result(verdict, certain.tested);
    }

    private static boolean readsSeveral(Dependencies deps, int client) {
        return Arrays.stream(deps.clientOrder().select(client, deps::observes))
                        .map(deps::object)
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
    }

    /** The verdict on the first read that lacks a change by itself; null if there is none. */
    private @Nullable Verdict firstLackingRead() {
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            if (!readsSeveral(deps, client)) {
                continue;
            }
            forget();
            for (int step : deps.clientOrder().steps(client)) {
                Verdict broken = step >= 0 && deps.operation(step).isRead() ? judge(step) : null;
                if (broken != null) {
                    return broken;
                } else if (step < 0) {
                    for (int seen : answers.saw(~step)) {
                        predecessors.search(seen, change -> markDue(change, seen, ~step));
                    }
                }
                if (tooLong()) {
                    return undecided();
                }
            }
        }
        return null;
    }

    private boolean tooLong() {
        return work + predecessors.work() + (ambiguous == null ? 0 : ambiguous.work()) > budget;
    }

    private Verdict undecided() {
        return Verdict.unknown("Undecided: with " + deps.clientOrder().clients()
                + " clients, it takes too long to work out what each should have seen.");
    }

    private void forget() {
        predecessors.forget();
        for (IntList dueOfObject : dueSlots.values()) {
            for (int at = 0; at < dueOfObject.size(); at++) {
                due[dueOfObject.get(at)] = null;
            }
        }
        dueSlots.clear();
    }

    private void markDue(int change, int seen, int witness) {
        Due before = due[slots[change]];
        if (before == null) {
            dueSlots.computeIfAbsent(deps.object(change), _ -> new IntList()).add(slots[change]);
        }
        if (before == null || before.change() < change) {
            due[slots[change]] = new Due(change, seen, witness, predecessors.through(change));
        }
    }

    private Due dueIn(int slot) {
        return Objects.requireNonNull(due[slot]);
    }

    /**
     * Keeps the slots few: a change is superfluous if its open client has made a later one that is
     * due.
     */
    private void dropSuperfluous(IntList dueOfObject) {
        ClientOrder clients = deps.clientOrder();
        Map<Integer, Integer> latest = new LinkedHashMap<>();
        for (int at = 0; at < dueOfObject.size(); at++) {
            int change = dueIn(dueOfObject.get(at)).change();
            if (clients.isOpen(clients.client(change))) {
                latest.merge(clients.client(change), change, Math::max);
            }
        }
        int kept = 0;
        for (int at = 0; at < dueOfObject.size(); at++) {
            int change = dueIn(dueOfObject.get(at)).change();
            if (clients.precedes(change, latest.getOrDefault(clients.client(change), change))) {
                due[dueOfObject.get(at)] = null;
            } else {
                dueOfObject.set(kept++, dueOfObject.get(at));
            }
        }
        dueOfObject.cut(kept);
    }

    private @Nullable Verdict judge(int read) {
        IntList dueOfObject = dueSlots.get(deps.object(read));
        if (dueOfObject == null) {
            return null;
        }
        tested = true;
        if (deps.clientOrder().anyOpen()
                && (deps.isRegister(deps.object(read)) || deps.knowledge().byStore())) {
            dropSuperfluous(dueOfObject);
        }
        int[] changes = new int[dueOfObject.size()];
        Arrays.setAll(changes, at -> dueIn(dueOfObject.get(at)).change());
        work += changes.length;
        Lack lack = answers.lack(read, changes);
        if (lack == null && ambiguous != null) {
            lack = ambiguous.lessThanRead(
                    read, changes, change -> dueIn(slots[change]).through());
        }
        if (lack != null) {
            List<List<PathStep>> ways = Arrays.stream(lack.changes)
                    .mapToObj(change -> pathToRead(dueIn(slots[change]), read))
                    .toList();
            return Witness.lacking(deps, ways, lack.grounds);
        }
        if (ambiguous == null && answers.namesOneChange(read)) {
            int source = deps.source(read);
            for (int change : changes) {
                if (change != source
                        && !deps.madeBefore(change, source)
                        && !deps.reversed(source, change)) {
                    edgeChanges.add(dueIn(slots[change]));
                    edgeReads.add(read);
                    work += STEPS_PER_EDGE;
                }
            }
        }
        return null;
    }

    /** The steps from a change to the read in which it is due. */
    private List<PathStep> pathToRead(Due due, int read) {
        List<PathStep> steps = predecessors.path(due.change(), due.seen());
        steps.add(new PathStep(due.seen(), due.witness(), ShortestCycle.SESSION));
        steps.add(new PathStep(due.witness(), read, ShortestCycle.SESSION));
        return steps;
    }

    /**
     * A read of a register may have returned something newer than what was due, but one order of
     * changes must fit all reads of a session. Usually one order fits all sessions.
     */
    private @Nullable Verdict findCycle(Order demanded) {
        if (edgeChanges.isEmpty()
                || (!deps.knowledge().shown()
                        && withReadEdges(demanded, 0, edgeChanges.size()).sorted() != null)) {
            return null;
        }
        int from = 0;
        while (from < edgeChanges.size() && !tooLong()) {
            int client = deps.clientOrder().client(edgeReads.get(from));
            int until = from;
            while (until < edgeChanges.size()
                    && deps.clientOrder().client(edgeReads.get(until)) == client) {
                until++;
            }
            Order order = withReadEdges(demanded, from, until);
            int[] showing = deps.clientOrder().select(client, deps::shows);
            if (showing.length > 0) {
                order = order.with(ReadsOfGrowingObjects.listed(deps, showing));
            }
            if (order.sorted() == null) {
                return witness(order, demanded.edges(), from, until);
            }
            work += 4L * (deps.size() + order.edges());
            from = until;
        }
        return from < edgeChanges.size() ? undecided() : null;
    }

    private Order withReadEdges(Order demanded, int from, int until) {
        Order order = demanded.copy();
        for (int at = from; at < until; at++) {
            order.add(
                    edgeChanges.get(at).change(),
                    deps.source(edgeReads.get(at)),
                    edgeReads.get(at));
        }
        return order;
    }

    private Verdict witness(Order order, int firstEdge, int from, int until) {
        return Witness.circular(order, edge -> {
            int at = from + edge - firstEdge;
            return at >= from && at < until
                    ? pathToRead(edgeChanges.get(at), edgeReads.get(at))
                    : List.of();
        });
    }
}
