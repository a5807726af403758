package dev.anachron.check.order.dependency;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Guesses which unanswered changes of a register took effect, and with which versions, by replaying
 * the answered operations in the store's order. A model that holds for the guessed history also
 * holds for the real one. A violation in the guessed history proves nothing.
 */
public final class UnansweredChanges {
    /** The run in which each unanswered change of a register either has a version or has failed. */
    public static final Dossier.Question<Dossier> GUESSED = UnansweredChanges::guessed;

    /**
     * The changes that are not placed yet, by the value that they leave. The earliest fits most
     * places.
     */
    private final Map<@Nullable Value, List<Operation>> unplaced = new LinkedHashMap<>();

    /** The values that an answer shows the register to have had. */
    private final Set<@Nullable Value> observedValues = new LinkedHashSet<>();

    private final Map<Integer, Operation> guesses;
    private Value held = Value.NIL;
    private Version last = Version.NONE;

    private UnansweredChanges(Map<Integer, Operation> guesses) {
        this.guesses = guesses;
    }

    private static Dossier guessed(Dossier run) {
        Map<Integer, Operation> guesses = new LinkedHashMap<>();
        for (History object : run.byObject()) {
            if (run.kind(object) instanceof ObjectKind.Register) {
                new UnansweredChanges(guesses).replay(object.operations());
            }
        }
        List<Operation> operations = new ArrayList<>(run.history().operations());
        operations.replaceAll(operation -> guesses.getOrDefault(operation.id(), operation));
        return guesses.isEmpty() ? run : new Dossier(run.history().with(operations), run.trace());
    }

    private void replay(List<Operation> operations) {
        TreeMap<Version, List<Operation>> answered = new TreeMap<>();
        for (Operation operation : operations) {
            if (operation.ok() && !operation.version().equals(Version.NONE)) {
                answered.computeIfAbsent(operation.version(), _ -> new ArrayList<>())
                        .add(operation);
                observedValues.add(
                        operation.isRead() ? operation.value() : Effect.expected(operation));
            } else if (!operation.ok() && operation.mayChange()) {
                unplaced.computeIfAbsent(Effect.of(operation), _ -> new ArrayList<>())
                        .add(operation);
                guesses.put(
                        operation.id(),
                        operation.part(operation.command(), Outcome.FAIL, Value.NIL));
            }
        }
        answered.forEach((version, atVersion) -> {
            Operation change =
                    atVersion.stream().filter(Operation::mayChange).findFirst().orElse(null);
            Operation read =
                    atVersion.stream().filter(Operation::isRead).findFirst().orElse(null);
            if (change != null) {
                execute(change, version);
            } else if (read != null) {
                placeChangeTo(read.value(), version);
            } else {
                Map.Entry<Version, List<Operation>> next = answered.higherEntry(version);
                placeChangeTo(
                        valueThatRefuses(atVersion, next == null ? List.of() : next.getValue()),
                        version);
            }
            last = version;
        });
    }

    /** Executes a change, after the unanswered ones that its condition needs. */
    private void execute(Operation change, Version version) {
        if (!change.command().matches(held)) {
            placeChangeTo(
                    Effect.expected(change), new Version(version.epoch(), version.position() - 1));
        }
        held = change.command().appliedTo(held);
    }

    /** Gives the version to an unanswered change that leaves this value, if there is one. */
    private void placeChangeTo(@Nullable Value value, Version version) {
        List<Operation> changes = unplaced.get(value);
        if (changes != null && !changes.isEmpty() && last.compareTo(version) < 0) {
            Operation change = changes.removeFirst();
            guesses.put(change.id(), change.with(version));
            execute(change, version);
        }
    }

    /**
     * A value that an unanswered change can leave now, and that fails these conditions. The best is
     * one that the next change expects. The worst is one that other answers show, since its change
     * is needed there.
     */
    private @Nullable Value valueThatRefuses(List<Operation> refusals, List<Operation> next) {
        List<@Nullable Value> expected = next.stream().map(Effect::expected).toList();
        return unplaced.values().stream()
                .flatMap(changes -> changes.stream().limit(1))
                .filter(change -> change.command().matches(held))
                .filter(change -> refusals.stream()
                        .noneMatch(refusal -> refusal.precedes(change)
                                || refusal.command().matches(change.command().appliedTo(held))))
                .map(change -> change.command().appliedTo(held))
                .min(Comparator.comparing((Value value) -> !expected.contains(value))
                        .thenComparing(observedValues::contains))
                .orElse(null);
    }
}
