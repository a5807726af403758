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
 * Finds a change without a cause: one operation left or found a value, a later one found another
 * value, and no operation that could have taken effect between them explains the difference.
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
            List<Operation> seers, List<Operation> operations, OperationWords words) {
        List<Operation> all = operations.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        if (WholeValue.of(all)) {
            return new Unaccounted(new WholeValue(words), all, words).seenBy(seers);
        }
        // Only reads and its own changes matter to an item, which keeps a large set from taking
        // quadratic time.
        List<Operation> reads = all.stream().filter(Operation::isRead).toList();
        for (Map.Entry<ItemWithin, List<Operation>> item :
                ItemWithin.changes(all).entrySet()) {
            List<Operation> relevant = Stream.concat(reads.stream(), item.getValue().stream())
                    .sorted(Comparator.comparingInt(Operation::id))
                    .toList();
            Wording wording = new Unaccounted(item.getKey(), relevant, words).seenBy(seers);
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    private @Nullable Wording seenBy(List<Operation> seers) {
        for (int i = seers.size() - 1; i >= 0; i--) {
            Wording wording = seenBy(seers.get(i));
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    private @Nullable Wording seenBy(Operation seer) {
        Demand demand = demandOf(seer);
        if (demand == null) {
            return null;
        }
        Set<Operation> vain = mayMeet(null, demand) ? null : inVain(null, seer, demand);
        if (vain != null) {
            return wording(null, seer, demand, vain);
        }
        Operation earlier = lastToTell(seer);
        vain = earlier == null || mayMeet(earlier, demand) ? null : inVain(earlier, seer, demand);
        return vain == null ? null : wording(earlier, seer, demand, vain);
    }

    /**
     * The last operation before this one whose answer tells something. Earlier ones would leave
     * more time for a change.
     */
    private @Nullable Operation lastToTell(Operation seer) {
        for (Operation earlier : latestFirst) {
            if (earlier.id() != seer.id()
                    && earlier.precedes(seer)
                    && (aspect.left(earlier) != null || aspect.missed(earlier) != null)) {
                return earlier;
            }
        }
        return null;
    }

    private @Nullable Demand demandOf(Operation seer) {
        Value found = aspect.found(seer);
        if (found != null) {
            return new Demand(found, true);
        }
        Value missed = aspect.missed(seer);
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

    private @Nullable Set<Operation> inVain(
            @Nullable Operation earlier, Operation seer, Demand demand) {
        Set<Operation> vain = new LinkedHashSet<>();
        Set<Value> asked = new LinkedHashSet<>();
        asked.add(demand.value());
        return noneMeets(earlier, seer, demand, new Visited(vain, asked)) ? vain : null;
    }

    /**
     * The progress of the search for a cause.
     *
     * @param vain operations that would explain the value, but cannot have taken effect
     * @param asked the values whose causes were already searched for
     */
    private record Visited(Set<Operation> vain, Set<Value> asked) {}

    private boolean noneMeets(
            @Nullable Operation earlier, Operation seer, Demand demand, Visited visited) {
        for (Operation change : all) {
            Value made = between(earlier, change, seer) ? aspect.makes(change) : null;
            if (made == null || !demand.metBy(made)) {
                continue;
            }
            Value taken = aspect.takes(change);
            if (taken == null || mayMeet(earlier, new Demand(taken, true))) {
                return false;
            }
            visited.vain().add(change);
            if (visited.asked().add(taken)
                    && !noneMeets(earlier, seer, new Demand(taken, true), visited)) {
                return false;
            }
        }
        return true;
    }

    private static boolean between(@Nullable Operation earlier, Operation change, Operation seer) {
        return change.id() != seer.id()
                && !seer.precedes(change)
                && (earlier == null || (change.id() != earlier.id() && !change.precedes(earlier)));
    }

    private Wording wording(
            @Nullable Operation earlier, Operation seer, Demand demand, Set<Operation> vain) {
        String changed = demand.there()
                ? aspect.leaving(demand.value())
                : aspect.leavingAnythingBut(demand.value());
        String sentence = seer.client().owner() + " " + aspect.text(seer) + " at "
                + words.moment(seer.invokedNanos())
                + ", but "
                + (earlier == null ? "" : happened(earlier) + ", and ")
                + (vain.isEmpty()
                        ? "no operation had " + changed
                        : texts(vain) + ", which could have " + changed + ", cannot have succeeded")
                + (earlier == null ? " by then." : " since.");
        return Wording.of(sentence, Stream.of(earlier, seer).filter(Objects::nonNull));
    }

    private String happened(Operation earlier) {

        return earlier.client().owner() + "'s " + aspect.text(earlier) + " had already returned at "
                + words.moment(earlier.returnedNanos());
    }

    private String texts(Set<Operation> operations) {
        return operations.stream()
                .map(operation -> operation.client().owner() + "'s " + words.command(operation))
                .collect(Collectors.joining(", "));
    }
}
