package dev.anachron.report.violation;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A client gets a lock or the lead while the last holder has not heard that its session ended. This
 * breaks no promise of the service, but both may act.
 *
 * @param earlier the last holder's request for the lock
 * @param later the next holder's request
 * @param heardNanos when the last holder gave up; {@link SimTime#NEVER} if it did not
 */
public record TwoHolders(Operation earlier, Operation later, long heardNanos) {
    /** The first time that this happened in a run. */
    public static Optional<TwoHolders> of(Judged judged) {
        List<Operation> all = judged.operations();
        List<Operation> granted = all.stream()
                .filter(operation ->
                        operation.ok() && operation.command() instanceof Command.Acquire)
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .toList();
        for (Noted noted : judged.trace().events().noted(Fact.Lease.class)) {
            if (noted.fact() instanceof Fact.Lease lease
                    && lease.change() == Fact.Lease.Change.SESSION_ENDED) {
                Optional<TwoHolders> found = after(lease, noted.atNanos(), granted, all);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<TwoHolders> after(
            Fact.Lease ended, long atNanos, List<Operation> granted, List<Operation> all) {
        Command release = new Command.Release(ended.lock(), ended.token());
        long heard = all.stream()
                .filter(operation -> operation.client().equals(ended.client())
                        && operation.command().equals(release))
                .mapToLong(Operation::invokedNanos)
                .min()
                .orElse(SimTime.NEVER);
        List<Operation> same = granted.stream()
                .filter(operation -> operation.command().key().equals(ended.lock()))
                .toList();
        return same.stream()
                .filter(operation -> operation.client().equals(ended.client())
                        && operation.returnedNanos() <= atNanos)
                .reduce((before, last) -> last)
                .flatMap(earlier -> same.stream()
                        .filter(operation -> !operation.client().equals(ended.client()))
                        .filter(operation -> operation.returnedNanos() >= atNanos
                                && operation.returnedNanos() < heard)
                        .findFirst()
                        .map(later -> new TwoHolders(earlier, later, heard)));
    }

    private boolean lead() {
        return later.command().key().equals(Command.Acquire.ELECTION);
    }

    /** A few words for a card. */
    public String brief() {
        return "two clients believed that they " + (lead() ? "led" : "had the lock");
    }

    /** The clients and times as a clause. */
    public String clause() {
        return later.client() + " took over at "
                + SimTime.moment(later.returnedNanos())
                + ", and " + earlier.client()
                + (heardNanos == SimTime.NEVER
                        ? " never heard"
                        : " heard only at " + SimTime.moment(heardNanos))
                + " that its session had ended";
    }
}
