package dev.anachron.check.order.dependency;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.Operations;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.history.SessionStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the data of {@link Dependencies}. It keeps the operations that constrain an order, and
 * finds the <i>source</i> of each, the change that it saw: by the value, if only one change wrote
 * it; otherwise by the version. It notes why a source is uncertain, and orders the changes by their
 * versions.
 */
final class SourceFinder {
    final Dossier run;
    final VersionOrder versions;
    final List<ObjectChanges> byObject = new ArrayList<>();
    final StoreOrder storeOrder = new StoreOrder();

    /**
     * The operations that constrain an order. Their places here index the following four fields.
     */
    final List<Operation> kept = new ArrayList<>();

    final IntList object = new IntList();
    boolean[] change = {};
    int[] source = {};
    int[][] shown = {};

    private final History history;
    private final boolean byStore;
    private final Map<String, Integer> objectNumbers = new LinkedHashMap<>();

    /**
     * From an ambiguous operation to the change that it saw, both by their numbers in the history.
     */
    private final Map<Integer, Integer> chosen;

    private final Map<Integer, Integer> byId = new LinkedHashMap<>();

    /**
     * Whether some failed condition has a version. If so, one without a version has found nothing.
     */
    private boolean refusalsHaveVersions;

    // What becomes the Knowledge.
    private boolean opaque;
    private int severalValues = Source.NONE;
    private @Nullable String readDoubt;
    private @Nullable String changeDoubt;
    private @Nullable String refusalDoubt;

    private SourceFinder(
            Dossier run, VersionOrder versions, boolean byStore, Map<Integer, Integer> chosen) {
        this.run = run;
        this.history = run.history();
        this.versions = versions;
        this.byStore = byStore;
        this.chosen = chosen;
        keepConstraining();
        findSources();
    }

    /**
     * @param byStore whether the versions of the run explain its answers, so that they may be used
     */
    static SourceFinder of(Dossier run, boolean byStore) {
        SourceFinder found =
                new SourceFinder(run, VersionOrder.of(run), byStore, Collections.emptyMap());
        found.dropUnseen();
        if (byStore) {
            found.orderByVersions();
        } else {
            found.doubtUnknownChanges();
        }
        return found;
    }

    /** Uses the answers to clients and the chosen sources, but no versions. */
    static SourceFinder choosing(History history, Map<Integer, Integer> chosen) {
        SourceFinder found =
                new SourceFinder(Dossier.of(history), VersionOrder.ofLog(), false, chosen);
        found.dropUnseen();
        found.doubtUnknownChanges();
        return found;
    }

    /**
     * Uses only the answers, and keeps changes of unknown outcome even if no operation is known to
     * have seen them.
     */
    static SourceFinder keepingUnseen(History history) {
        SourceFinder found = new SourceFinder(
                Dossier.of(history), VersionOrder.ofLog(), false, Collections.emptyMap());
        found.doubtUnknownChanges();
        return found;
    }

    Knowledge knowledge() {
        int several =
                severalValues < 0 ? severalValues : kept.indexOf(history.operation(severalValues));
        return new Knowledge(
                byStore, shown.length > 0, opaque, several, readDoubt, changeDoubt, refusalDoubt);
    }

    private void keepConstraining() {
        Set<Integer> impossible =
                byStore ? new LinkedHashSet<>() : UnknownSwaps.impossible(history);
        for (Operation operation : history.operations()) {
            boolean never = operation.outcome() == Outcome.FAIL
                    || (!impossible.isEmpty() && impossible.contains(operation.id()));
            if (never || operation.command().locks() || (!operation.ok() && operation.isRead())) {
                if (never && Effect.of(operation) != null) {
                    objectNumber(operation.command().key());
                }
                continue;
            }
            int index = kept.size();
            kept.add(operation);
            refusalsHaveVersions |= byStore
                    && Operations.isRefused(operation)
                    && !operation.version().equals(Version.NONE);
            if (!chosen.isEmpty()) {
                byId.put(operation.id(), index);
            }
            int number = objectNumber(operation.command().key());
            object.add(number);
            byObject.get(number).add(index, operation, versions.version(operation));
        }
    }

    private int objectNumber(String key) {
        return objectNumbers.computeIfAbsent(key, _ -> {
            byObject.add(new ObjectChanges(run.kind(key)));

            return byObject.size() - 1;
        });
    }

    private void findSources() {
        source = new int[kept.size()];
        change = new boolean[kept.size()];
        for (int i = 0; i < source.length; i++) {
            Operation operation = kept.get(i);
            change[i] = !operation.isRead() && !Operations.isRefused(operation);
            ObjectChanges changes = byObject.get(object.get(i));
            SeenElements elements = operation.isRead() && !byStore ? changes.elements() : null;
            source[i] = elements != null && mayShowChanges(operation, elements)
                    ? shownChanges(i, elements)
                    : source(operation, changes);
            if (source[i] == i) {
                source[i] = Source.THIN_AIR;
            }
        }
        if (byStore && byObject.stream().anyMatch(ObjectChanges::repeats)) {
            SessionStep.byClient(kept).values().forEach(this::countAsKnown);
        }
    }

    /**
     * A client cannot notice that it reads an older change than the one that it knows if both left
     * the same value, as two deletions do. So such a read counts as a read of the known change.
     */
    private void countAsKnown(List<SessionStep> session) {
        Map<Integer, Integer> latest = new LinkedHashMap<>();
        for (SessionStep step : session) {
            int current = step.place();
            if (!step.operation().ok() || !byObject.get(object.get(current)).repeats()) {
                continue;
            }
            Integer before = latest.get(object.get(current));
            if (step.answer()
                    && knownFrom(current) >= 0
                    && (before == null || replaces(current, before))) {
                latest.put(object.get(current), current);
            } else if (!step.answer() && step.operation().isRead() && before != null) {
                source[current] = seenAfter(knownFrom(before), current);
            }
        }
    }

    /** The change that a client knows from this operation; negative for none. */
    private int knownFrom(int index) {
        return change[index] ? index : source[index];
    }

    /** Of two overlapping operations, a client goes on from the one with the newer change. */
    private boolean replaces(int current, int before) {
        return kept.get(before).precedesInSession(kept.get(current))
                || !versions.precedes(
                        versions.version(kept.get(knownFrom(current))),
                        versions.version(kept.get(knownFrom(before))));
    }

    /** The source of a read, given that its client already knew the change {@code known}. */
    private int seenAfter(int known, int read) {
        Operation operation = kept.get(read);
        Version version = versions.version(kept.get(known));
        boolean older = source[read] == Source.INITIAL
                || versions.precedes(versions.seen(operation), version);
        if (!older) {
            return source[read];
        }
        if (Effect.remains(kept.get(known), operation)) {
            return known;
        }
        int underWay =
                byObject.get(object.get(read)).ofVersion(versions.seenAfter(version, operation));
        return underWay >= 0 ? underWay : source[read];
    }

    /**
     * False for siblings (concurrent values) that were all written, since they are not one list or
     * set whose changes could be named.
     */
    private static boolean mayShowChanges(Operation read, SeenElements elements) {
        return !(read.value() instanceof Value.Siblings siblings
                && siblings.values().stream().allMatch(value -> elements.shown(value) != null));
    }

    private int shownChanges(int read, SeenElements elements) {
        int[] changes = elements.shown(kept.get(read).value());
        if (changes == null) {
            return Source.THIN_AIR;
        }
        if (shown.length == 0) {
            shown = new int[kept.size()][];
            Arrays.fill(shown, changes);
        }
        shown[read] = changes;
        return Source.SHOWN;
    }

    private int source(Operation operation, ObjectChanges changes) {
        Command command = operation.command();
        if (operation.isRead()) {
            return sourceOfValue(operation, Effect.found(operation.value()), changes);
        }
        if (!command.conditional()) {
            boolean tells = operation.ok() && command.answers() && !byStore;
            opaque |= tells;
            return tells
                    ? doubt(operation, operation.text() + " does not tell which changes it saw.")
                    : Source.NONE;
        }
        Value expected = Effect.expected(operation);
        if (!operation.ok() && !byStore) {
            int found = changes.register() && expected != null
                    ? changes.ofValue(expected)
                    : ObjectChanges.AMBIGUOUS;
            return found == ObjectChanges.AMBIGUOUS ? Source.UNKNOWN : found;
        }
        if (refusalsHaveVersions
                && Operations.isRefused(operation)
                && operation.version().equals(Version.NONE)
                && !command.matches(Value.NIL)) {
            return byVersion(operation.part(command, Outcome.OK, Value.NIL), Value.NIL, changes);
        }
        if (expected == null || (!operation.ok() && operation.version().equals(Version.NONE))) {
            return byStore && operation.ok() && !operation.version().equals(Version.NONE)
                    ? changes.ofVersion(versions.version(operation))
                    : doubt(operation, "It is not known what " + operation.text() + " found.");
        }
        return sourceOfValue(operation, expected, changes);
    }

    /** The change that left this value. */
    private int sourceOfValue(Operation operation, Value value, ObjectChanges changes) {
        int byValue = changes.register() ? changes.ofValue(value) : ObjectChanges.AMBIGUOUS;
        if (byValue == ObjectChanges.AMBIGUOUS && changes.register() && operation.isRead()) {
            byValue = changes.onlyAfter(operation, value, kept);
        }
        if (byValue != ObjectChanges.AMBIGUOUS) {
            return byValue;
        }
        if (byStore && operation.isRead()) {
            return byVersion(operation, value, changes);
        }
        if (byStore && changes.register() && !operation.version().equals(Version.NONE)) {
            int before = changes.before(versions.version(operation));
            if (value.equals(before < 0 ? Value.NIL : Effect.of(kept.get(before)))) {
                return before;
            }
        }
        opaque |= !byStore && !changes.register();
        if (value instanceof Value.Siblings) {
            severalValues = severalValues < 0 ? operation.id() : severalValues;
            return doubt(
                    operation,
                    operation.text()
                            + ": this promise only covers objects with one value at a time.");
        }

        return doubt(
                operation,
                changes.register()
                        ? operation.text() + " may have seen "
                                + changes.both(value, kept, history.words()) + "."
                        : changes.silence(operation.command().key()));
    }

    private int byVersion(Operation read, Value value, ObjectChanges changes) {
        Version version = versions.seen(read);
        if (version.equals(Version.NONE) && value.equals(Value.NIL)) {
            return Source.INITIAL;
        }
        int found = changes.ofVersion(version);
        return found >= 0
                ? found
                : doubt(read, "It is not known which change " + read.text() + " saw.");
    }

    private int doubt(Operation operation, String why) {
        Integer source = chosen.get(operation.id());
        if (source != null) {
            return byId.getOrDefault(source, source);
        }
        if (byStore || operation.isRead()) {
            readDoubt = readDoubt == null ? why : readDoubt;
        } else if (Operations.isRefused(operation)) {
            refusalDoubt = refusalDoubt == null ? why : refusalDoubt;
        } else {
            changeDoubt = changeDoubt == null ? why : changeDoubt;
        }
        return Source.UNKNOWN;
    }

    /**
     * Drops changes of unknown outcome that no operation saw, since they may never have happened.
     */
    private void dropUnseen() {
        boolean[] seen = new boolean[kept.size()];
        for (int i = 0; i < source.length; i++) {
            // What a change of unknown outcome expected was there only if that change was seen,
            // too.
            for (int from = kept.get(i).ok() ? source[i] : Source.NONE;
                    from >= 0 && !seen[from];
                    from = source[from]) {
                seen[from] = true;
            }
            if (source[i] == Source.SHOWN) {
                for (int from : shown[i]) {
                    seen[from] = true;
                }
            }
        }
        int[] newIndex = new int[kept.size()];
        List<Operation> remaining = new ArrayList<>();
        for (int i = 0; i < newIndex.length; i++) {
            boolean stays = kept.get(i).ok() || seen[i];
            newIndex[i] = stays ? remaining.size() : Source.UNKNOWN;
            if (stays) {
                int at = remaining.size();
                remaining.add(kept.get(i));
                object.set(at, object.get(i));
                change[at] = change[i];
                source[at] = source[i];
                if (source[i] == Source.SHOWN) {
                    shown[at] = shown[i];
                }
            }
        }
        object.cut(remaining.size());
        source = Arrays.copyOf(source, remaining.size());
        change = Arrays.copyOf(change, remaining.size());
        for (int i = 0; i < source.length; i++) {
            source[i] = source[i] >= 0 ? newIndex[source[i]] : source[i];
            if (source[i] == Source.SHOWN && remaining.size() < newIndex.length) {
                shown[i] = Arrays.stream(shown[i]).map(from -> newIndex[from]).toArray();
            }
        }
        kept.clear();
        kept.addAll(remaining);
    }

    /**
     * A conditional change of unknown outcome did take effect if an operation saw it. What it found
     * before is uncertain.
     */
    private void doubtUnknownChanges() {
        for (int i = 0; i < source.length; i++) {
            Operation operation = kept.get(i);
            if (!operation.ok() && source[i] == Source.UNKNOWN) {
                doubt(operation, "It is not known what " + operation.text() + " found.");
            }
        }
    }

    /**
     * Fills {@link #storeOrder}. A change without a version of its own has the version under which
     * a read saw it.
     */
    private void orderByVersions() {
        Version[] known = new Version[kept.size()];
        Arrays.fill(known, Version.NONE);
        for (int i = 0; i < known.length; i++) {
            int versioned = change[i] ? i : kept.get(i).isRead() ? source[i] : Source.NONE;
            if (versioned >= 0 && known[versioned].equals(Version.NONE)) {
                known[versioned] = versions.version(kept.get(i));
            }
        }
        List<List<Integer>> changes = new ArrayList<>();
        byObject.forEach(_ -> changes.add(new ArrayList<>()));
        for (int i = 0; i < known.length; i++) {
            if (change[i] && !known[i].equals(Version.NONE)) {
                changes.get(object.get(i)).add(i);
            }
        }
        changes.forEach(ofObject -> storeOrder.add(ofObject, known, versions.leaderless()));
    }
}
