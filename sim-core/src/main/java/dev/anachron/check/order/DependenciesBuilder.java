package dev.anachron.check.order;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.Dependencies.Knowledge;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.history.SessionStep;
import dev.anachron.trace.Timestamps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which change each operation saw: by the value, if only one change wrote it; otherwise
 * by the version, if the run recorded versions.
 */
final class DependenciesBuilder {
    final History history;
    final Supplier<VersionNotation> notation;
    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final List<ObjectChanges> byObject = new ArrayList<>();
    final Dossier run;
    private final boolean byStore;
    final VersionOrder versions;

    final List<Operation> kept = new ArrayList<>();
    /** By object, when its first change was invoked. */
    final List<Long> firstChangeNanos = new ArrayList<>();

    final IntList object = new IntList();
    final IntList storeBefore = new IntList();
    final IntList storeAfter = new IntList();
    boolean[] change = {};
    int[] source = {};
    int[][] shown = {};
    int[] chain = {};
    int[] place = {};
    int[] after = {};
    int[][] chains = {};
    int sessions;
    int objects;
    private boolean opaque;
    private int severalValues = Dependencies.NONE;
    private boolean withUnseen;
    /** If so, a failed condition without a version has found nothing. */
    private boolean refusalsHaveVersions;

    private Map<Integer, Integer> chosen = new LinkedHashMap<>();
    private final Map<Integer, Integer> byId = new LinkedHashMap<>();

    private @Nullable String ofReads;
    private @Nullable String ofChanges;
    private @Nullable String ofRefusals;

    DependenciesBuilder(Dossier run) {
        this.run = run;
        this.history = run.history();
        this.notation = () -> Timestamps.notation(run.trace());
        this.versions = VersionOrder.of(run);
        this.byStore = Dependencies.isByStore(run);
    }

    /** Uses only the answers to clients, and no versions. */
    DependenciesBuilder(History history) {
        this.run = Dossier.of(history);
        this.history = history;
        this.notation = () -> VersionNotation.PLAIN;
        this.byStore = false;
        this.versions = VersionOrder.ofLog();
    }

    /** Keeps changes of unknown outcome even if no operation is known to have seen them. */
    DependenciesBuilder keepingUnseen() {
        withUnseen = true;
        return this;
    }

    /**
     * Decides which change an operation saw if its answer does not tell.
     *
     * @param seen from an operation to the change that it saw, both by their numbers in the history
     */
    DependenciesBuilder choosing(Map<Integer, Integer> seen) {
        chosen = seen;
        return this;
    }

    Dependencies build() {
        keep();
        findSources();
        if (!withUnseen) {
            dropUnseen();
        }
        doubtUnknownChanges();
        order();
        buildChains();
        return new Dependencies(this);
    }

    Knowledge knowledge() {
        int several =
                severalValues < 0 ? severalValues : kept.indexOf(history.operation(severalValues));
        return new Knowledge(
                byStore, shown.length > 0, opaque, several, ofReads, ofChanges, ofRefusals);
    }

    List<ObjectKind> kinds() {
        return byObject.stream().map(changes -> changes.kind).toList();
    }

    boolean[] byObject(Predicate<ObjectChanges> property) {
        boolean[] has = new boolean[objects];
        for (int i = 0; i < objects; i++) {
            has[i] = property.test(byObject.get(i));
        }
        return has;
    }

    private void keep() {
        Set<Integer> impossible =
                byStore ? new LinkedHashSet<>() : UnknownSwaps.impossible(history);
        for (Operation operation : history.operations()) {
            boolean never = operation.outcome() == Outcome.FAIL
                    || (!impossible.isEmpty() && impossible.contains(operation.id()));
            if (never || operation.command().locks() || (!operation.ok() && operation.isRead())) {
                if (never && Effect.of(operation) != null) {
                    number(operation.command().key());
                }
                continue;
            }
            int index = kept.size();
            kept.add(operation);
            refusalsHaveVersions |=
                    byStore && refused(operation) && !operation.version().equals(Version.NONE);
            if (!chosen.isEmpty()) {
                byId.put(operation.id(), index);
            }
            int number = number(operation.command().key());
            object.add(number);
            byObject.get(number).add(index, operation, versions.version(operation));
            if (!operation.isRead() && !refused(operation)) {
                long began = operation.invokedNanos();
                firstChangeNanos.set(number, Math.min(firstChangeNanos.get(number), began));
            }
        }
        objects = byObject.size();
    }

    private int number(String key) {
        return numbers.computeIfAbsent(key, _ -> {
            byObject.add(new ObjectChanges(run.kind(key)));
            firstChangeNanos.add(SimTime.NEVER);
            return byObject.size() - 1;
        });
    }

    private void findSources() {
        source = new int[kept.size()];
        change = new boolean[kept.size()];
        for (int i = 0; i < source.length; i++) {
            Operation operation = kept.get(i);
            change[i] = !operation.isRead() && !refused(operation);
            source[i] = operation.isRead() && !byStore && tells(i)
                    ? contents(i)
                    : source(operation, byObject.get(object.get(i)));
            if (source[i] == i) {
                source[i] = Dependencies.THIN_AIR;
            }
        }
        if (byStore && byObject.stream().anyMatch(ObjectChanges::repeats)) {
            SessionStep.byClient(kept).values().forEach(this::countAsKnown);
        }
    }

    /**
     * A client cannot notice that it reads an older change than the one that it knows if both left the same value, as two
     * deletions do. So such a read counts as one of the latter.
     */
    private void countAsKnown(List<SessionStep> session) {
        Map<Integer, Integer> latest = new LinkedHashMap<>();
        for (SessionStep step : session) {
            int now = step.place();
            if (!step.operation().ok() || !byObject.get(object.get(now)).repeats()) {
                continue;
            }
            Integer before = latest.get(object.get(now));
            if (step.answer() && known(now) >= 0 && (before == null || replaces(now, before))) {
                latest.put(object.get(now), now);
            } else if (!step.answer() && step.operation().isRead() && before != null) {
                source[now] = seenAfter(known(before), now);
            }
        }
    }

    /** The change that a client knows from this operation; negative for none. */
    private int known(int index) {
        return change[index] ? index : source[index];
    }

    /** Of two overlapping operations, a client goes on from the one with the newer change. */
    private boolean replaces(int now, int before) {
        return kept.get(before).precedesInSession(kept.get(now))
                || !versions.precedes(
                        versions.version(kept.get(known(now))),
                        versions.version(kept.get(known(before))));
    }

    /** The change that a read saw whose client knew this one. */
    private int seenAfter(int known, int read) {
        Operation operation = kept.get(read);
        Version version = versions.version(kept.get(known));
        boolean older = source[read] == Dependencies.INITIAL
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

    /** Siblings are no single list or set, so they tell only if one of them was never written. */
    private boolean tells(int read) {
        Elements elements = byObject.get(object.get(read)).elements();
        return elements != null
                && !(kept.get(read).value() instanceof Value.Siblings siblings
                        && siblings.values().stream()
                                .allMatch(value -> elements.shown(value) != null));
    }

    private int contents(int read) {
        Elements elements = byObject.get(object.get(read)).elements();
        int[] changes = elements == null ? null : elements.shown(kept.get(read).value());
        if (changes == null) {
            return Dependencies.THIN_AIR;
        }
        if (shown.length == 0) {
            shown = new int[kept.size()][];
            Arrays.fill(shown, changes);
        }
        shown[read] = changes;
        return Dependencies.SHOWN;
    }

    private static boolean refused(Operation operation) {
        return operation.command().conditional() && operation.value().equals(Value.of(false));
    }

    private int source(Operation operation, ObjectChanges changes) {
        Command command = operation.command();
        if (operation.isRead()) {
            return seen(operation, Effect.found(operation.value()), changes);
        }
        if (!command.conditional()) {
            boolean tells = operation.ok() && command.answers() && !byStore;
            opaque |= tells;
            return tells
                    ? unknown(operation, operation.text() + " does not tell which changes it saw.")
                    : Dependencies.NONE;
        }
        Value expected = Effect.expected(operation);
        if (!operation.ok() && !byStore) {
            int found = changes.register() && expected != null
                    ? changes.ofValue(expected)
                    : ObjectChanges.AMBIGUOUS;
            return found == ObjectChanges.AMBIGUOUS ? Dependencies.UNKNOWN : found;
        }
        if (refusalsHaveVersions
                && refused(operation)
                && operation.version().equals(Version.NONE)
                && !command.matches(Value.NIL)) {
            return byVersion(operation.part(command, Outcome.OK, Value.NIL), Value.NIL, changes);
        }
        if (expected == null || (!operation.ok() && operation.version().equals(Version.NONE))) {
            return byStore && operation.ok() && !operation.version().equals(Version.NONE)
                    ? changes.ofVersion(versions.version(operation))
                    : unknown(operation, "It is not known what " + operation.text() + " found.");
        }
        return seen(operation, expected, changes);
    }

    /** The change that left this value. */
    private int seen(Operation operation, Value value, ObjectChanges changes) {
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
            return unknown(
                    operation,
                    operation.text()
                            + ": this promise only covers objects with one value at a time.");
        }

        return unknown(
                operation,
                changes.register()
                        ? operation.text() + " may have seen "
                                + changes.both(value, kept, history.words()) + "."
                        : changes.silence(operation.command().key()));
    }

    private int byVersion(Operation read, Value value, ObjectChanges changes) {
        Version version = versions.seen(read);
        if (version.equals(Version.NONE)) {
            return value.equals(Value.NIL)
                    ? Dependencies.INITIAL
                    : unknown(read, "It is not known which change " + read.text() + " saw.");
        }
        int found = changes.ofVersion(version);
        return found >= 0
                ? found
                : unknown(read, "It is not known which change " + read.text() + " saw.");
    }

    private int unknown(Operation operation, String why) {
        Integer source = chosen.get(operation.id());
        if (source != null) {
            return byId.getOrDefault(source, source);
        }
        if (byStore || operation.isRead()) {
            ofReads = ofReads == null ? why : ofReads;
        } else if (refused(operation)) {
            ofRefusals = ofRefusals == null ? why : ofRefusals;
        } else {
            ofChanges = ofChanges == null ? why : ofChanges;
        }
        return Dependencies.UNKNOWN;
    }

    /**
     * Drops changes of unknown outcome that no operation saw, since they may never have happened.
     */
    private void dropUnseen() {
        boolean[] seen = new boolean[kept.size()];
        for (int i = 0; i < source.length; i++) {
            // What a change of unknown outcome expected was there only if that change was seen,
            // too.
            for (int from = kept.get(i).ok() ? source[i] : Dependencies.NONE;
                    from >= 0 && !seen[from];
                    from = source[from]) {
                seen[from] = true;
            }
            if (source[i] == Dependencies.SHOWN) {
                for (int from : shown[i]) {
                    seen[from] = true;
                }
            }
        }
        int[] moved = new int[kept.size()];
        List<Operation> left = new ArrayList<>();
        for (int i = 0; i < moved.length; i++) {
            boolean stays = kept.get(i).ok() || seen[i];
            moved[i] = stays ? left.size() : Dependencies.UNKNOWN;
            if (stays) {
                int at = left.size();
                left.add(kept.get(i));
                object.set(at, object.get(i));
                change[at] = change[i];
                source[at] = source[i];
                if (source[i] == Dependencies.SHOWN) {
                    shown[at] = shown[i];
                }
            }
        }
        object.cut(left.size());
        source = Arrays.copyOf(source, left.size());
        change = Arrays.copyOf(change, left.size());
        for (int i = 0; i < source.length; i++) {
            source[i] = source[i] >= 0 ? moved[source[i]] : source[i];
            if (source[i] == Dependencies.SHOWN && left.size() < moved.length) {
                shown[i] = Arrays.stream(shown[i]).map(from -> moved[from]).toArray();
            }
        }
        kept.clear();
        kept.addAll(left);
    }

    /**
     * A conditional change of unknown outcome did take effect if an operation saw it. What it found
     * before is uncertain.
     */
    private void doubtUnknownChanges() {
        for (int i = 0; i < source.length && !byStore; i++) {
            Operation operation = kept.get(i);
            if (!operation.ok() && source[i] == Dependencies.UNKNOWN) {
                unknown(operation, "It is not known what " + operation.text() + " found.");
            }
        }
    }

    private void order() {
        if (!byStore) {
            return;
        }
        Version[] known = new Version[kept.size()];
        List<IntList> changes = new ArrayList<>();
        byObject.forEach(_ -> changes.add(new IntList()));
        for (int i = 0; i < known.length; i++) {
            Operation operation = kept.get(i);
            if (change[i]) {
                changes.get(object.get(i)).add(i);
                known[i] = known(known[i], versions.version(operation));
            }
            if (source[i] >= 0 && operation.isRead()) {
                known[source[i]] = known(known[source[i]], versions.version(operation));
            }
        }
        StoreOrder order = new StoreOrder(known, storeBefore, storeAfter);
        changes.forEach(ofObject -> order.add(ofObject.toArray(), versions.leaderless()));
    }

    private static @Nullable Version known(@Nullable Version before, Version now) {
        return before != null || now.equals(Version.NONE) ? before : now;
    }

    private void buildChains() {
        Map<String, Integer> clients = new LinkedHashMap<>();
        kept.forEach(o -> clients.putIfAbsent(o.client().name(), clients.size()));
        sessions = clients.size();
        List<IntList> all = new ArrayList<>();
        clients.forEach((name, _) -> all.add(new IntList()));
        chain = new int[kept.size()];
        place = new int[kept.size()];
        after = new int[kept.size()];
        for (int i = 0; i < chain.length; i++) {
            int session = clients.getOrDefault(kept.get(i).client().name(), 0);
            IntList own = all.get(session);
            after[i] = Dependencies.NONE;
            if (kept.get(i).ok()) {
                chain[i] = session;
            } else {
                after[i] = own.size() == 0 ? Dependencies.NONE : own.last();
                chain[i] = all.size();
                own = new IntList();
                all.add(own);
            }
            own.add(i);
            place[i] = own.size();
        }
        chains = all.stream().map(IntList::toArray).toArray(int[][]::new);
        beginAfterContents();
    }

    /** What objects held before the history began comes before everything else, even for models without real time. */
    private void beginAfterContents() {
        int last = 0;
        while (last < kept.size() && kept.get(last).process() == Operation.BEFORE_ALL) {
            last++;
        }
        for (int i = last; last > 0 && i < kept.size(); i++) {
            if (place[i] == 1 && after[i] == Dependencies.NONE) {
                after[i] = last - 1;
            }
        }
    }
}
