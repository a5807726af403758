package dev.anachron.check.linearizability;

import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a change without a cause, and explains it in a sentence: one operation left or found a
 * value, a later one found another value, and no operation that could have taken effect between
 * them explains the difference.
 *
 * <p>This is a proof by itself, whatever else happened. An operation does not count as a cause if
 * it could only have taken effect on a value that cannot have been there either.
 */
final class Unaccounted {
    private final Aspect aspect;
    private final OperationWords words;
    private final List<Operation> all;
    private final List<Operation> latestFirst;

    private Unaccounted(Aspect aspect, List<Operation> all, OperationWords words) {
        this.aspect = aspect;
        this.words = words;
        this.all = all;
        this.latestFirst = all.stream()
                .filter(Operation::ok)
                .sorted(Comparator.comparingLong(Operation::returnedNanos).reversed())
                .toList();
    }

    /**
     * A value that an operation found, or did not find.
     *
     * @param there whether it found the value
     */
    private record Demand(Value value, boolean there) {
        boolean metBy(Value left) {
            return left.equals(value) == there;
        }
    }

    /** A change without a cause that one of these operations saw; null if there is none. */
    static @Nullable Wording of(
            List<Operation> observers, List<Operation> operations, OperationWords words) {
        List<Operation> all = operations.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        if (WholeValue.of(all)) {
            return new Unaccounted(new WholeValue(words), all, words).seenBy(observers);
        }
        // Only reads and its own changes matter to an item, which keeps a large set from taking
        // quadratic time.
        List<Operation> reads = all.stream().filter(Operation::isRead).toList();
        for (Map.Entry<ItemWithin, List<Operation>> item :
                ItemWithin.changes(all).entrySet()) {
            List<Operation> relevant = Stream.concat(reads.stream(), item.getValue().stream())
                    .sorted(Comparator.comparingInt(Operation::id))
                    .toList();
            Wording wording = new Unaccounted(item.getKey(), relevant, words).seenBy(observers);
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    private @Nullable Wording seenBy(List<Operation> observers) {
        for (int i = observers.size() - 1; i >= 0; i--) {
            Wording wording = seenBy(observers.get(i));
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    private @Nullable Wording seenBy(Operation observer) {
        Demand demand = demandOf(observer);
        if (demand == null) {
            return null;
        }
        Set<Operation> vain =
                mayMeet(null, demand) ? null : impossibleCauses(null, observer, demand);
        if (vain != null) {
            return wording(null, observer, demand, vain);
        }
        Operation earlier = lastInformative(observer);
        vain = earlier == null || mayMeet(earlier, demand)
                ? null
                : impossibleCauses(earlier, observer, demand);
        return vain == null ? null : wording(earlier, observer, demand, vain);
    }

    /**
     * The last operation before the observer that shows anything about the value. An earlier one
     * would leave more time for a change.
     */
    private @Nullable Operation lastInformative(Operation observer) {
        for (Operation earlier : latestFirst) {
            if (earlier.id() != observer.id()
                    && earlier.precedes(observer)
                    && (aspect.left(earlier) != null || aspect.missed(earlier) != null)) {
                return earlier;
            }
        }
        return null;
    }

    private @Nullable Demand demandOf(Operation observer) {
        Value found = aspect.found(observer);
        if (found != null) {
            return new Demand(found, true);
        }
        Value missed = aspect.missed(observer);
        return missed == null ? null : new Demand(missed, false);
    }

    private boolean mayMeet(@Nullable Operation earlier, Demand demand) {
        if (earlier == null) {
            return demand.metBy(aspect.initial());
        }
        Value left = aspect.left(earlier);
        return left != null
                ? demand.metBy(left)
                : !demand.there() || !demand.value().equals(aspect.missed(earlier));
    }

    private @Nullable Set<Operation> impossibleCauses(
            @Nullable Operation earlier, Operation observer, Demand demand) {
        Set<Operation> vain = new LinkedHashSet<>();
        Set<Value> asked = new LinkedHashSet<>();
        asked.add(demand.value());
        return noneMeets(earlier, observer, demand, new Visited(vain, asked)) ? vain : null;
    }

    /**
     * The progress of the search for a cause.
     *
     * @param vain operations that would explain the value, but cannot have taken effect
     * @param asked the values whose causes were already searched for
     */
    private record Visited(Set<Operation> vain, Set<Value> asked) {}

    private boolean noneMeets(
            @Nullable Operation earlier, Operation observer, Demand demand, Visited visited) {
        for (Operation change : all) {
            Value made = between(earlier, change, observer) ? aspect.makes(change) : null;
            if (made == null || !demand.metBy(made)) {
                continue;
            }
            Value taken = aspect.takes(change);
            if (taken == null || mayMeet(earlier, new Demand(taken, true))) {
                return false;
            }
            visited.vain().add(change);
            if (visited.asked().add(taken)
                    && !noneMeets(earlier, observer, new Demand(taken, true), visited)) {
                return false;
            }
        }
        return true;
    }

    private static boolean between(
            @Nullable Operation earlier, Operation change, Operation observer) {
        return change.id() != observer.id()
                && !observer.precedes(change)
                && (earlier == null || (change.id() != earlier.id() && !change.precedes(earlier)));
    }

    private Wording wording(
            @Nullable Operation earlier, Operation observer, Demand demand, Set<Operation> vain) {
        String changed = demand.there()
                ? aspect.leaving(demand.value())
                : aspect.leavingAnythingBut(demand.value());
        String sentence = observer.client().owner() + " " + aspect.text(observer) + " at "
                + words.moment(observer.invokedNanos())
                + ", but "
                + (earlier == null ? "" : returnedText(earlier) + ", and ")
                + (vain.isEmpty()
                        ? "no operation had " + changed
                        : texts(vain) + ", which could have " + changed + ", cannot have succeeded")
                + (earlier == null ? " by then." : " since.");
        return Wording.of(sentence, Stream.of(earlier, observer).filter(Objects::nonNull));
    }

    private String returnedText(Operation earlier) {

        return earlier.client().owner() + "'s " + aspect.text(earlier) + " had already returned at "
                + words.moment(earlier.returnedNanos());
    }

    private String texts(Set<Operation> operations) {
        return operations.stream()
                .map(operation -> operation.client().owner() + "'s " + words.command(operation))
                .collect(Collectors.joining(", "));
    }
}
