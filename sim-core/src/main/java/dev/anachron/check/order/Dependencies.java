package dev.anachron.check.order;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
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
    /** The source of a plain change, whose answer does not depend on other changes. */
    public static final int NONE = -1;

    /** The source of a read that found the initial state. */
    public static final int INITIAL = -2;

    /** The source of a read whose answer does not tell which change it saw. */
    public static final int UNKNOWN = -3;

    /** The source of a read of a value that was never written. */
    public static final int THIN_AIR = -4;

    /**
     * The source of a read of a list, a text or a set that tells all changes it saw:
     * {@link #shown}.
     */
    public static final int SHOWN = -6;

    private static final int[] NOTHING = {};

    private static final Question<Dependencies> QUESTION =
            run -> new DependenciesBuilder(run).build();

    private static final Question<Boolean> BY_STORE = run -> run.history().operations().stream()
                    .anyMatch(operation ->
                            operation.ok() && !operation.version().equals(Version.NONE))
            && Replay.explains(run);

    final Operation[] operations;
    final int[] object;
    final boolean[] change;
    final int[] source;
    final int[][] shown;
    final boolean[] inOrder;
    final int[] chain;
    final int[] place;
    final int[][] chains;
    final int[] after;
    final int sessions;
    final int objects;
    private final ClientOrder clientOrder;
    private final int[] previousChange;
    final int[] storeBefore;
    final int[] storeAfter;
    final List<RepeatedChange> repeats;
    private final Dossier run;
    private final List<ObjectKind> kinds;
    private final long[] firstChangeNanos;
    final Knowledge knowledge;
    private final VersionOrder versions;
    private final History history;
    private final Supplier<VersionNotation> notation;
    private @Nullable Writers writers;
    private @Nullable Dependencies whole;
    private @Nullable Dependencies byAnswers;
    private @Nullable Boolean gives;
    private @Nullable Boolean sourcesByStore;
    private @Nullable Answers answers;
    private @Nullable Verdict byWriters;
    private @Nullable List<Dependencies> choices;

    /**
     * What the answers leave open.
     *
     * @param byStore whether the order in which the store applied changes is known
     * @param shown whether some reads show several changes at once, as those of lists and sets do
     * @param opaque whether some read may have seen several changes without telling which
     * @param severalValues the first read that returned several values of one register;
     *     {@link #NONE} if none did
     * @param ofReads why it is uncertain what reads saw, as a sentence; null if it is certain
     * @param ofChanges why it is uncertain what changes found whose answer depends on it, as a
     *     sentence; null if it is certain
     * @param ofRefusals why it is uncertain what refused compare-and-sets found, as a sentence;
     *     null if it is certain
     */
    public record Knowledge(
            boolean byStore,
            boolean shown,
            boolean opaque,
            int severalValues,
            @Nullable String ofReads,
            @Nullable String ofChanges,
            @Nullable String ofRefusals) {
        /**
         * Why a verdict that finds no breach is uncertain, as a sentence; null if it is certain.
         */
        public @Nullable String doubt() {
            return ofSources() == null ? ofRefusals : ofSources();
        }

        /**
         * The doubt for models to which refused compare-and-sets do not matter; null if there is
         * none.
         */
        public @Nullable String ofSources() {
            return ofReads == null ? ofChanges : ofReads;
        }
    }

    Dependencies(DependenciesBuilder from) {
        this.operations = from.kept.toArray(new Operation[0]);
        this.notation = from.notation;
        this.object = from.object.toArray();
        this.change = from.change;
        this.source = from.source;
        this.shown = from.shown;
        this.inOrder = from.byObject(ObjectChanges::inOrder);
        this.chain = from.chain;
        this.place = from.place;
        this.chains = from.chains;
        this.after = from.after;
        this.sessions = from.sessions;
        this.objects = from.objects;
        this.storeBefore = from.storeBefore.toArray();
        this.storeAfter = from.storeAfter.toArray();
        this.run = from.run;
        this.kinds = from.kinds();
        this.firstChangeNanos =
                from.firstChangeNanos.stream().mapToLong(nanos -> nanos).toArray();
        this.knowledge = from.knowledge();
        this.history = from.history;
        this.versions = from.versions;
        this.clientOrder = ClientOrder.of(from.kept);
        this.previousChange = previousChanges();
        this.repeats = knowledge.byStore()
                ? List.copyOf(RepeatedChange.in(this, from.versions))
                : List.of();
    }

    private int[] previousChanges() {
        int[] previous = new int[size()];
        int[] last = new int[objects];
        Arrays.fill(previous, NONE);
        for (int[] own : chains) {
            Arrays.fill(last, NONE);
            for (int operation : own) {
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

    /** What the answers certainly include and lack. Two guarantees share this. */
    Answers answers() {
        if (answers == null) {
            answers = new Answers(this, null);
        }
        return answers;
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

    /** A client's reads, in the order of their beginnings. */
    int[] reads(int client) {
        return clientOrder.select(client, i -> operations[i].isRead());
    }

    /** Which chains change which object. */
    public Writers writers() {
        if (writers == null) {
            writers = new Writers(this);
        }
        return writers;
    }

    /**
     * The dependencies of this history, including the changes of unknown outcome that no operation is known to
     * have seen.
     */
    Dependencies whole() {
        if (whole == null) {
            whole = new DependenciesBuilder(history).keepingUnseen().build();
        }
        return whole;
    }

    /** The dependencies of this history as far as the answers alone tell them, without versions. */
    public Dependencies byAnswers() {
        if (byAnswers == null) {
            byAnswers = new DependenciesBuilder(history).build();
        }
        return byAnswers;
    }

    /**
     * The verdict by a run's versions, unless the answers alone show a breach: a version does not tell that a set has lost
     * an item. So versions that do not give the answers prove nothing, either.
     */
    public Verdict byVersionsAndAnswers(Function<Dependencies, Verdict> judge) {
        Verdict first = judge.apply(this);
        if (first.status() == Status.INVALID || !answersTellMore()) {
            return first;
        }
        Verdict answered = judge.apply(byAnswers());
        boolean unproven = first.status() == Status.VALID
                && answered.status() == Status.UNKNOWN
                && sumsByStore()
                && !storeGivesSums();
        return unproven || SessionSearch.contests(answered) ? answered : first;
    }

    /** Whether the answers may show a breach that the versions of a run do not show. */
    private boolean answersTellMore() {
        return knowledge.byStore()
                && (knowledge.ofSources() != null
                        || versions.wentBack()
                        || sourcesByStore()
                        || (sumsByStore() && !storeGivesSums()));
    }

    /** Whether versions tell which change an answer saw although its value does not. */
    boolean sourcesByStore() {
        if (sourcesByStore == null) {
            sourcesByStore = knowledge.byStore()
                    && history.operations().stream()
                            .anyMatch(operation -> Effect.deletes(operation.command())
                                    || operation.value().equals(Value.of(false)));
        }
        return sourcesByStore;
    }

    /** Whether versions tell what was read of a counter, a list or a set. */
    boolean sumsByStore() {
        for (int i = 0; knowledge.byStore() && i < objects; i++) {
            if (!isRegister(i)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the versions of a run tell all that the answers about counters, lists and sets do. */
    public boolean versionsGiveSums() {
        return sumsByStore() && storeGivesSums();
    }

    /** Whether the store's order of changes gives every answer about counters, lists and sets. */
    boolean storeGivesSums() {
        if (gives == null) {
            gives = !versions.wentBack() && Replay.givesSums(run);
        }
        return gives;
    }

    /**
     * Plausible choices of the change that each ambiguous read of a register saw, by the answers
     * alone.
     */
    List<Dependencies> choices() {
        if (choices == null) {
            Map<Integer, Integer> seen = AmbiguousReads.byViews(whole());
            choices = seen == null
                    ? List.of()
                    : List.of(new DependenciesBuilder(history).choosing(seen).build());
        }
        return choices;
    }

    /** Whether each session has a view in the order of all writers. Two guarantees share this search. */
    Verdict byWriters() {
        if (byWriters == null) {
            byWriters =
                    new Serializations(AmbiguousReads.STEPS).all(Serialization.ofWrites(whole()));
        }
        return byWriters;
    }

    /** The whole history, including the operations that are left out here. */
    public History history() {
        return history;
    }

    /** How the store's versions are written. Finding that out reads the trace, so only the sentence of a violation asks. */
    public VersionNotation notation() {
        return notation.get();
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
     * The operations of each connection in order, then one chain for each change of unknown outcome.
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
    int previous(int index) {
        return place[index] > 1 ? chains[chain[index]][place[index] - 2] : NONE;
    }

    /** The last match in a chain, up to and including an operation; {@link #NONE} if either is missing. */
    public int lastUpTo(int index, IntPredicate matches) {
        int found = index;
        while (found >= 0 && !matches.test(found)) {
            found = previous(found);
        }
        return found;
    }

    /** The operations that match, in order. */
    int[] select(IntPredicate matches) {
        IntList found = new IntList();
        for (int i = 0; i < size(); i++) {
            if (matches.test(i)) {
                found.add(i);
            }
        }
        return found.toArray();
    }

    /** The operations of a session that match, in order. */
    int[] select(int session, IntPredicate matches) {
        return Arrays.stream(chains[session]).filter(matches).toArray();
    }

    /** The number of the operation's object. */
    public int object(int index) {
        return object[index];
    }

    public int objects() {
        return objects;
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
        return kinds.get(object);
    }

    /** The changes that the store is known to have applied twice. */
    public List<RepeatedChange> repeats() {
        return repeats;
    }

    /** Whether the store is known to keep a later change of an object before an earlier one. */
    public boolean reversed(int earlier, int later) {
        return keptBefore(operations[later], operations[earlier]);
    }

    /** Whether the store is known to keep the first change of an object before the second. */
    boolean keptBefore(Operation first, Operation second) {
        return knowledge.byStore()
                && !first.version().equals(Version.NONE)
                && !second.version().equals(Version.NONE)
                && versions.precedes(versions.version(first), versions.version(second));
    }

    /** Whether one client made both operations, and the first had ended when it made the second. */
    boolean madeBefore(int first, int second) {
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

    /**
     * The change that the operation saw; or {@link #NONE}, {@link #INITIAL}, {@link #UNKNOWN},
     * {@link #THIN_AIR}, {@link #SHOWN}.
     */
    public int source(int index) {
        return source[index];
    }

    /**
     * Whether it is certain which single change the operation saw, or that it saw the initial
     * state.
     */
    public boolean binds(int index) {
        return source[index] >= 0 || source[index] == INITIAL;
    }

    /**
     * Whether a read found nothing, although some change of the object had been invoked before it
     * returned.
     */
    public boolean missed(int read) {
        boolean nothing =
                source[read] == INITIAL || (source[read] == SHOWN && shown[read].length == 0);
        return nothing
                && !change[read]
                && firstChangeNanos[object[read]] <= operations[read].returnedNanos();
    }

    /** Whether a read saw at least one change. */
    public boolean found(int read) {
        return source[read] >= 0 || (source[read] == SHOWN && shown[read].length > 0);
    }

    /** Whether the answer tells all changes that the read saw. */
    public boolean shows(int index) {
        return source[index] == SHOWN;
    }

    /**
     * The changes that a read of a list, a text or a set saw, in the order of its answer; empty for
     * others.
     */
    public int[] shown(int index) {
        return source[index] == SHOWN ? shown[index] : NOTHING;
    }

    /** Whether reads of the object also show the order of its changes. */
    public boolean inOrder(int object) {
        return inOrder[object];
    }

    /** Whether the changes that a read shows are the first ones that another read shows. */
    boolean showsPrefix(int read, int longer) {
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
     * For a change of unknown outcome, its connection's last operation before it; {@link #NONE} for all
     * others.
     */
    public int after(int index) {
        return after[index];
    }
}
