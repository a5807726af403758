package dev.anachron.check.order.dependency;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks whether the versions of a store without a leader explain the answers to its clients. They
 * do if the changes of each object, applied in {@link VersionOrder}, produce every answer. They do
 * not if two additions were made to the same sum, or if concurrent values were kept side by side.
 * Then only the answers can be judged.
 */
final class Replay {
    private Replay() {}

    static boolean explains(Dossier run) {
        return !run.history().circumstances().leaderless()
                || run.byObject().stream()
                        .allMatch(object -> explains(object.operations(), run.kind(object)));
    }

    /**
     * Whether the changes of each counter, list and set, applied in the store's order, give every
     * answer. They do not if the store lost a change or applied it twice, or if it applied one of
     * unknown outcome.
     */
    static boolean givesSums(Dossier run) {
        boolean hasLog = !run.history().circumstances().leaderless();
        return run.byObject().stream()
                .allMatch(object -> run.kind(object) instanceof ObjectKind.Register
                        || givesSums(object.operations(), hasLog));
    }

    private static boolean givesSums(List<Operation> operations, boolean hasLog) {
        List<Operation> changes = changesByVersion(operations);
        Set<Version> known = new LinkedHashSet<>();
        Map<NodeId, Operation> lastOfClient = new LinkedHashMap<>();
        Version last = Version.NONE;
        for (Operation change : changes) {
            Version version = change.version();
            if (hasLog ? !last.precedes(version) : last.compareTo(version) >= 0) {
                return false;
            }
            // A store that has lost a client's change may give the next one an older version.
            Operation later = lastOfClient.merge(
                    change.client().owner(),
                    change,
                    (left, right) -> left.id() > right.id() ? left : right);
            if (change.precedesInSession(later)) {
                return false;
            }
            known.add(version);
            last = version;
        }
        boolean everyReadKnown = operations.stream()
                .filter(read -> read.ok() && read.isRead())
                .allMatch(read -> known.contains(read.version())
                        || (read.version().equals(Version.NONE) && Value.isEmpty(read.value())));
        return everyReadKnown && givesAnswers(operations, changes);
    }

    private static boolean explains(List<Operation> operations, ObjectKind kind) {
        if (operations.stream()
                .anyMatch(operation -> operation.value() instanceof Value.Siblings)) {
            return false;
        }
        if (kind instanceof ObjectKind.Register
                && operations.stream()
                        .noneMatch(operation -> operation.command().conditional())) {
            return true; // no write depends on the value before
        }
        List<Operation> changes = changesByVersion(operations);
        changes.removeIf(change -> change.version().equals(Version.NONE));
        return givesAnswers(operations, changes);
    }

    private static List<Operation> changesByVersion(List<Operation> operations) {
        List<Operation> changes = new ArrayList<>(operations);
        changes.removeIf(operation -> !operation.ok() || operation.command().readsOnly());
        changes.sort(Comparator.comparing(Operation::version));
        return changes;
    }

    private static boolean givesAnswers(List<Operation> operations, List<Operation> changes) {
        Map<Version, Value> heldAt = new LinkedHashMap<>();
        Value held = Value.NIL;
        for (Operation change : changes) {
            Command command = change.command();
            boolean refused = change.value().equals(Value.of(false));
            held = refused
                    ? held
                    : Objects.requireNonNullElse(Effect.of(change), command.appliedTo(held));
            heldAt.put(change.version(), held);
            boolean counts = command instanceof Command.Add && command.answers();
            if (counts && !Effect.found(change.value()).equals(Effect.found(held))) {
                return false;
            }
        }
        for (Operation read : operations) {
            Value heldThen = heldAt.get(read.version());
            if (read.ok()
                    && read.isRead()
                    && heldThen != null
                    && !Effect.found(read.value()).equals(Effect.found(heldThen))) {
                return false;
            }
        }
        return true;
    }
}
