package dev.anachron.check.linearizability;

import static dev.anachron.check.Operations.delta;
import static dev.anachron.check.Operations.sum;

import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.order.Growth;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds simple contradictions in counters that only grow: answers that do not fit the additions
 * before them.
 */
final class Sums {
    private final List<Operation> all;

    private final OperationWords words;

    private Sums(List<Operation> all, OperationWords words) {
        this.words = words;
        this.all = all.stream().filter(other -> other.outcome() != Outcome.FAIL).toList();
    }

    /** A contradiction in the answer of one of these operations; null if there is no simple one. */
    static @Nullable Wording of(List<Operation> core, List<Operation> all, OperationWords words) {
        if (!grows(all)) {
            return null;
        }
        Sums sums = new Sums(all, words);
        for (int i = core.size() - 1; i >= 0; i--) {
            Wording wording = answers(core.get(i)) ? sums.of(core.get(i)) : null;
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    /** An answer above all that can have been added; null if it is not. */
    static @Nullable Wording tooMuch(Operation seer, List<Operation> all, OperationWords words) {
        Sums sums = new Sums(all, words);
        long most = sums.all.stream()
                .filter(other -> !seer.precedes(other))
                .mapToLong(Operations::delta)
                .reduce(0, SimTime::plus);
        return !grows(all) || sum(seer) <= most
                ? null
                : sums.wording(
                        seer,
                        (most == 0 ? "nothing" : "only " + most) + " can have been added by then.");
    }

    private static boolean grows(List<Operation> all) {
        return all.stream().allMatch(Operation::isRead)
                || Growth.of(ObjectKind.ofCommands(all.stream().map(Operation::command)))
                        == Growth.SUM;
    }

    private static boolean answers(Operation operation) {
        return operation.ok() && operation.command().answers();
    }

    private @Nullable Wording of(Operation seer) {
        Wording wording = shrunk(seer);
        wording = wording != null ? wording : sameSum(seer);
        return wording != null ? wording : tooLittle(seer);
    }

    private @Nullable Wording shrunk(Operation seer) {
        return all.stream()
                .filter(other -> answers(other) && other.precedes(seer))
                .filter(other -> sum(other) > sum(seer))
                .findFirst()
                .map(other -> wording(
                        seer,
                        other.client().owner() + "'s " + CommandWords.owned(other.command())
                                + " had already returned "
                                + other.value().text() + " at "
                                + words.moment(other.returnedNanos(), seer.invokedNanos())
                                + ", and the counter only grows.",
                        other))
                .orElse(null);
    }

    private @Nullable Wording sameSum(Operation seer) {
        if (delta(seer) == 0) {
            return null;
        }
        return all.stream()
                .filter(other -> other.id() != seer.id()
                        && answers(other)
                        && delta(other) > 0
                        && sum(other) == sum(seer))
                .findFirst()
                .map(other -> wording(
                        seer,
                        other.client().owner() + "'s " + CommandWords.owned(other.command())
                                + " returned "
                                + other.value().text()
                                + " at " + words.moment(other.returnedNanos(), seer.invokedNanos())
                                + ", too, although one of the two came first.",
                        other))
                .orElse(null);
    }

    private @Nullable Wording tooLittle(Operation seer) {
        long least = delta(seer)
                + all.stream()
                        .filter(other -> other.precedes(seer))
                        .mapToLong(Operations::delta)
                        .sum();
        return sum(seer) >= least
                ? null
                : wording(seer, "what had been added by then makes " + least + ".");
    }

    private Wording wording(Operation seer, String but, Operation... others) {
        String sentence = seer.text() + " at " + words.moment(seer.invokedNanos()) + ", but " + but;
        return Wording.of(sentence, Stream.concat(Stream.of(others), Stream.of(seer)));
    }
}
