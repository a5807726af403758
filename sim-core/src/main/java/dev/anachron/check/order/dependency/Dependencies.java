package dev.anachron.check.order.dependency;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import dev.anachron.trace.Timestamps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a history tells for certain about the order of its operations: the order of each
 * session, which change each read saw, and the order in which the store applied the changes of an
 * object, if the run recorded it. A <i>change</i> is any operation that modifies an object.
 * Operations are numbered from 0, in the order of their invocation. All models weaker than
 * linearizability share one instance.
 *
 * <p>Operations that constrain nothing are left out: failed ones, reads without an answer, locks,
 * and changes of unknown outcome that no operation saw, since they may never have happened. If a
 * change of unknown outcome was seen, it did happen, but at an unknown time: after everything that
 * its client had done before, and perhaps after the client's later operations. Therefore it is a
 * chain of its own:
 *
 * <pre>
 *   c1     write x=1 (ok)    write x=2 (no answer)    read y → 0
 *
 *   chain 0:   write x=1, read y
 *   chain 1:   write x=2, which comes after write x=1
 * </pre>
 *
 * <p>Callers must not modify the arrays that they get.
 */
public final class Dependencies {
    /** Stands for "no operation" where the number of an operation is expected. */
    public static final int NONE = Source.NONE;

    private static final int[] NOTHING = {};
    private static final Derivation<Dependencies> WHOLE = deps -> whole(deps.history());
    private static final Derivation<Dependencies> BY_ANSWERS =
            deps -> choosing(deps.history(), Collections.emptyMap());
    private static final Derivation<Boolean> STORE_GIVES_SUMS =
            deps -> !deps.versions.wentBack() && Replay.givesSums(deps.run);
    private static final Derivation<Boolean> SOURCES_BY_STORE =
            deps -> deps.history().operations().stream()
                    .anyMatch(operation -> Effect.deletes(operation.command())
                            || operation.value().equals(Value.of(false)));

    private static final Question<Dependencies> QUESTION =
            run -> new Dependencies(SourceFinder.of(run, isByStore(run)));

    private static final Question<Boolean> BY_STORE = run -> run.history().operations().stream()
                    .anyMatch(operation ->
                            operation.ok() && !operation.version().equals(Version.NONE))
            && Replay.explains(run);

    public final Operation[] operations;
    private final int[] object;
    public final boolean[] change;
    private final int[] source;
    private final int[][] shown;
    private final boolean[] inOrder;
    private final int[] chain;
    private final int[] place;
    private final int[] after;
    private final int[][] chains;
    private final int sessions;
    private final ClientOrder clientOrder;
    private final int[] previousChange;

    /**
     * The order of the store as edges: the change in {@code storeBefore} precedes that in
     * {@code storeAfter}.
     */
    public final int[] storeBefore;

    public final int[] storeAfter;
    final VersionOrder versions;
    private final Dossier run;
    private final ObjectKind[] kinds;
    private final long[] firstChangeNanos;
    private final Knowledge knowledge;
    private final Map<Derivation<?>, Object> sharedResults = new LinkedHashMap<>();
    private @Nullable ChangesByChain writers;

    /**
     * A way to compute something from dependencies. Each should be a constant, since it is the key
     * of its result.
     */
    public interface Derivation<T> {
        T from(Dependencies deps);
    }

    private Dependencies(SourceFinder finder) {
        this.run = finder.run;
        this.versions = finder.versions;
        this.knowledge = finder.knowledge();
        this.operations = finder.kept.toArray(new Operation[0]);
        this.object = finder.object.toArray();
        this.change = finder.change;
        this.source = finder.source;
        this.shown = finder.shown;
        this.storeBefore = finder.storeOrder.before.toArray();
        this.storeAfter = finder.storeOrder.after.toArray();
        this.kinds = new ObjectKind[finder.byObject.size()];
        this.inOrder = new boolean[kinds.length];
        this.firstChangeNanos = new long[kinds.length];
        for (int i = 0; i < kinds.length; i++) {
            ObjectChanges changes = finder.byObject.get(i);
            kinds[i] = changes.kind;
            inOrder[i] = changes.inOrder();
            firstChangeNanos[i] = changes.firstChangeNanos;
        }
        Map<String, Integer> connections = new LinkedHashMap<>();
        this.chain = new int[operations.length];
        Arrays.setAll(
                chain,
                i -> connections.computeIfAbsent(
                        operations[i].client().name(), _ -> connections.size()));
        this.sessions = connections.size();
        this.place = new int[operations.length];
        this.after = new int[operations.length];
        this.chains = buildChains();
        beginAfterContents();
        this.clientOrder = ClientOrder.of(finder.kept);
        this.previousChange = previousChanges();
    }

    /**
     * Appends each operation to its connection's chain, but moves one of unknown outcome to a new
     * chain.
     */
    private int[][] buildChains() {
        List<IntList> all = new ArrayList<>();
        while (all.size() < sessions) {
            all.add(new IntList());
        }
        Arrays.fill(after, NONE);
        for (int i = 0; i < size(); i++) {
            if (!operations[i].ok()) {
                IntList session = all.get(chain[i]);
                after[i] = session.size() == 0 ? NONE : session.last();
                chain[i] = all.size();
                all.add(new IntList());
            }
            all.get(chain[i]).add(i);
            place[i] = all.get(chain[i]).size();
        }
        return all.stream().map(IntList::toArray).toArray(int[][]::new);
    }

    /**
     * Puts the operations that set the initial contents before every chain, even for models without
     * real time.
     */
    private void beginAfterContents() {
        int contents = 0;
        while (contents < size() && operations[contents].process() == Operation.BEFORE_ALL) {
            contents++;
        }
        for (int i = contents; contents > 0 && i < size(); i++) {
            if (place[i] == 1 && after[i] == NONE) {
                after[i] = contents - 1;
            }
        }
    }

    private int[] previousChanges() {
        int[] previous = new int[size()];
        int[] last = new int[objects()];
        Arrays.fill(previous, NONE);
        for (int[] members : chains) {
            Arrays.fill(last, NONE);
            for (int operation : members) {
                if (change[operation]) {
                    int before = last[object[operation]];
                    previous[operation] = before < 0 ? changeBefore(operation) : before;
                    last[object[operation]] = operation;
                }
            }
        }
        return previous;
    }

    /**
     * The last change of the same object that the client made before a change of unknown outcome.
     */
    private int changeBefore(int unknown) {
        return lastUpTo(after[unknown], i -> change[i] && object[i] == object[unknown]);
    }

    /** The dependencies between the operations of a run, computed once for all checkers. */
    public static Dependencies of(Dossier run) {
        return run.answer(QUESTION);
    }

    /**
     * The dependencies that the answers alone tell, including the changes of unknown outcome that
     * no operation is known to have seen.
     */
    public static Dependencies whole(History history) {
        return new Dependencies(SourceFinder.keepingUnseen(history));
    }

    /** A result that several checkers need, computed once. */
    public <T> T shared(Derivation<T> derivation) {
        @SuppressWarnings("unchecked") // a derivation is mapped to its own result
        T result = (T) sharedResults.get(derivation);
        if (result == null) {
            result = derivation.from(this);
            sharedResults.put(derivation, result);
        }
        return result;
    }

    /** Tells {@link Knowledge#byStore} without computing the dependencies. */
    public static boolean isByStore(Dossier run) {
        return run.answer(BY_STORE);
    }

    /** A client's beginnings and answers; see {@link ClientOrder}. */
    public List<SessionStep> steps(int client) {
        return Arrays.stream(clientOrder.steps(client))
                .mapToObj(step -> {
                    int index = step < 0 ? ~step : step;
                    return new SessionStep(index, operations[index], step < 0);
                })
                .toList();
    }

    /** Whether an operation is a read, or a change that tells its client what it found. */
    public boolean observes(int index) {
        Command command = operation(index).command();
        return operation(index).isRead()
                || command instanceof Command.Dequeue
                || (command.conditional() && isChange(index));
    }

    /** A client's reads, in the order of their beginnings. */
    public int[] reads(int client) {
        return clientOrder.select(client, i -> operations[i].isRead());
    }

    /** Which chains change which object. */
    public ChangesByChain writers() {
        if (writers == null) {
            writers = new ChangesByChain(chains, object, change, objects());
        }
        return writers;
    }

    /** These dependencies without versions, and with all changes of unknown outcome. */
    public Dependencies whole() {
        return shared(WHOLE);
    }

    /** The dependencies of this history as far as the answers alone tell them, without versions. */
    public Dependencies byAnswers() {
        return shared(BY_ANSWERS);
    }

    /**
     * The dependencies without versions, after a choice for the answers that do not tell which
     * change they saw.
     *
     * @param seen from an operation to the change that it saw, both by their numbers in the history
     */
    public static Dependencies choosing(History history, Map<Integer, Integer> seen) {
        return new Dependencies(SourceFinder.choosing(history, seen));
    }

    /** Whether the answers may show a breach that the versions of a run do not show. */
    public boolean answersTellMore() {
        return knowledge.byStore()
                && (knowledge.ofSources() != null
                        || versions.wentBack()
                        || sourcesByStore()
                        || (sumsByStore() && !storeGivesSums()));
    }

    /** Whether versions tell which change an answer saw although its value does not. */
    public boolean sourcesByStore() {
        return knowledge.byStore() && shared(SOURCES_BY_STORE);
    }

    /** Whether versions tell what was read of a counter, a list or a set. */
    public boolean sumsByStore() {
        for (int i = 0; knowledge.byStore() && i < objects(); i++) {
            if (!isRegister(i)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the versions of a run tell all that the answers about counters, lists and sets do.
     */
    public boolean versionsGiveSums() {
        return sumsByStore() && storeGivesSums();
    }

    /** Whether the store's order of changes gives every answer about counters, lists and sets. */
    public boolean storeGivesSums() {
        return shared(STORE_GIVES_SUMS);
    }

    /** The whole history, including the operations that are left out here. */
    public History history() {
        return run.history();
    }

    /**
     * How the store's versions are written. Finding that out reads the trace, so only the sentence
     * of a violation asks.
     */
    public VersionNotation notation() {
        return Timestamps.notation(run.trace());
    }

    public int size() {
        return operations.length;
    }

    public Operation operation(int index) {
        return operations[index];
    }

    public Knowledge knowledge() {
        return knowledge;
    }

    /** The order of each client's operations, which spans the chains of its connections. */
    public ClientOrder clientOrder() {
        return clientOrder;
    }

    /** The number of connections; a client that is not open has one. Their chains come first. */
    public int sessions() {
        return sessions;
    }

    /**
     * The operations of each connection in order, then one chain for each change of unknown
     * outcome.
     */
    public int[][] chains() {
        return chains;
    }

    public int chain(int index) {
        return chain[index];
    }

    /** The operation's place in its chain, from 1. */
    public int place(int index) {
        return place[index];
    }

    /** The operation before this one in its chain; {@link #NONE} for the first. */
    public int previous(int index) {
        return place[index] > 1 ? chains[chain[index]][place[index] - 2] : NONE;
    }

    /**
     * The last match in a chain, up to and including an operation; {@link #NONE} if either is
     * missing.
     */
    public int lastUpTo(int index, IntPredicate matches) {
        int found = index;
        while (found >= 0 && !matches.test(found)) {
            found = previous(found);
        }
        return found;
    }

    /** The operations that match, in order. */
    public int[] select(IntPredicate matches) {
        IntList found = new IntList();
        for (int i = 0; i < size(); i++) {
            if (matches.test(i)) {
                found.add(i);
            }
        }
        return found.toArray();
    }

    /** The number of the operation's object. */
    public int object(int index) {
        return object[index];
    }

    public int objects() {
        return kinds.length;
    }

    /**
     * Whether every change of the object adds an element: to a set, or to the end of a list or a
     * text.
     */
    public boolean growsOnly(int object) {
        return kind(object).hasItems() && kind(object).grows();
    }

    /** Whether the object is only written as a whole, so that each read saw exactly one change. */
    public boolean isRegister(int object) {
        return kind(object) instanceof ObjectKind.Register;
    }

    public ObjectKind kind(int object) {
        return kinds[object];
    }

    /** Whether the store is known to keep a later change of an object before an earlier one. */
    public boolean reversed(int earlier, int later) {
        return keptBefore(operations[later], operations[earlier]);
    }

    /** Whether the store is known to keep the first change of an object before the second. */
    public boolean keptBefore(Operation first, Operation second) {
        return knowledge.byStore()
                && !first.version().equals(Version.NONE)
                && !second.version().equals(Version.NONE)
                && versions.precedes(versions.version(first), versions.version(second));
    }

    /** Whether one client made both operations, and the first had ended when it made the second. */
    public boolean madeBefore(int first, int second) {
        int last = chain[second] < sessions ? second : after[second];
        return clientOrder.precedes(first, second)
                || (first != second && last >= 0 && chain[first] == chain[last] && first <= last);
    }

    /** The connection's previous change of the same object; {@link #NONE} if there is none. */
    public int previousChange(int index) {
        return previousChange[index];
    }

    public boolean isChange(int index) {
        return change[index];
    }

    /** The change that the operation saw, or a constant of {@link Source}. */
    public int source(int index) {
        return source[index];
    }

    /**
     * Whether it is certain which single change the operation saw, or that it saw the initial
     * state.
     */
    public boolean binds(int index) {
        return source[index] >= 0 || source[index] == Source.INITIAL;
    }

    /**
     * Whether a read found nothing, although some change of the object had been invoked before it
     * returned.
     */
    public boolean missed(int read) {
        boolean nothing = source[read] == Source.INITIAL
                || (source[read] == Source.SHOWN && shown[read].length == 0);
        return nothing
                && !change[read]
                && firstChangeNanos[object[read]] <= operations[read].returnedNanos();
    }

    /** Whether a read saw at least one change. */
    public boolean found(int read) {
        return source[read] >= 0 || (source[read] == Source.SHOWN && shown[read].length > 0);
    }

    /** Whether the answer tells all changes that the read saw. */
    public boolean shows(int index) {
        return source[index] == Source.SHOWN;
    }

    /**
     * The changes that a read of a list, a text or a set saw, in the order of its answer; empty for
     * others.
     */
    public int[] shown(int index) {
        return source[index] == Source.SHOWN ? shown[index] : NOTHING;
    }

    /** Whether reads of the object also show the order of its changes. */
    public boolean inOrder(int object) {
        return inOrder[object];
    }

    /** Whether the changes that a read shows are the first ones that another read shows. */
    public boolean showsPrefix(int read, int longer) {
        int[] all = shown(read);
        int[] more = shown(longer);
        for (int i = 0; i < all.length; i++) {
            if (i >= more.length || all[i] != more[i]) {
                return false;
            }
        }
        return true;
    }

    /** Whether a read saw a change, alone or as one of several. */
    public boolean saw(int read, int change) {
        if (source[read] == change) {
            return true;
        }
        for (int shownChange : shown(read)) {
            if (shownChange == change) {
                return true;
            }
        }
        return false;
    }

    /**
     * For a change of unknown outcome, its connection's last operation before it; {@link #NONE} for
     * all others.
     */
    public int after(int index) {
        return after[index];
    }
}
