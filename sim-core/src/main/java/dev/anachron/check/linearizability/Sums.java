package dev.anachron.check.linearizability;

import static dev.anachron.check.Operations.delta;
import static dev.anachron.check.Operations.sum;

import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.order.ambiguous.search.Growth;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an answer of a growing counter that does not fit the additions before it, and explains it
 * in a sentence. For example, a read returns 3 after another one has returned 4.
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
            Wording wording = hasAnswer(core.get(i)) ? sums.of(core.get(i)) : null;
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    /** An answer above all that can have been added; null if it is not. */
    static @Nullable Wording tooMuch(Operation suspect, List<Operation> all, OperationWords words) {
        Sums sums = new Sums(all, words);
        long most = sums.all.stream()
                .filter(other -> !suspect.precedes(other))
                .mapToLong(Operations::delta)
                .reduce(0, SimTime::plus);
        return !grows(all) || sum(suspect) <= most
                ? null
                : sums.wording(
                        suspect,
                        (most == 0 ? "nothing" : "only " + most) + " can have been added by then.");
    }

    private static boolean grows(List<Operation> all) {
        return all.stream().allMatch(Operation::isRead)
                || Growth.of(ObjectKind.ofCommands(all.stream().map(Operation::command)))
                        == Growth.SUM;
    }

    private static boolean hasAnswer(Operation operation) {
        return operation.ok() && operation.command().answers();
    }

    private @Nullable Wording of(Operation suspect) {
        Wording wording = belowEarlierSum(suspect);
        wording = wording != null ? wording : sameSum(suspect);
        return wording != null ? wording : tooLittle(suspect);
    }

    private @Nullable Wording belowEarlierSum(Operation suspect) {
        return all.stream()
                .filter(other -> hasAnswer(other) && other.precedes(suspect))
                .filter(other -> sum(other) > sum(suspect))
                .findFirst()
                .map(other -> wording(
                        suspect,
                        other.client().owner() + "'s " + CommandWords.owned(other.command())
                                + " had already returned "
                                + other.value().text() + " at "
                                + words.moment(other.returnedNanos(), suspect.invokedNanos())
                                + ", and the counter only grows.",
                        other))
                .orElse(null);
    }

    private @Nullable Wording sameSum(Operation suspect) {
        if (delta(suspect) == 0) {
            return null;
        }
        return all.stream()
                .filter(other -> other.id() != suspect.id()
                        && hasAnswer(other)
                        && delta(other) > 0
                        && sum(other) == sum(suspect))
                .findFirst()
                .map(other -> wording(
                        suspect,
                        other.client().owner() + "'s " + CommandWords.owned(other.command())
                                + " returned "
                                + other.value().text()
                                + " at "
                                + words.moment(other.returnedNanos(), suspect.invokedNanos())
                                + ", too, although one of the two came first.",
                        other))
                .orElse(null);
    }

    private @Nullable Wording tooLittle(Operation suspect) {
        long least = delta(suspect)
                + all.stream()
                        .filter(other -> other.precedes(suspect))
                        .mapToLong(Operations::delta)
                        .sum();
        return sum(suspect) >= least
                ? null
                : wording(suspect, "what had been added by then makes " + least + ".");
    }

    private Wording wording(Operation suspect, String objection, Operation... others) {
        String sentence = suspect.text() + " at " + words.moment(suspect.invokedNanos()) + ", but "
                + objection;
        return Wording.of(sentence, Stream.concat(Stream.of(others), Stream.of(suspect)));
    }
}
