package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the conclusions that count or compare operations of the history. */
record CountAuditor(Auditor auditor) {
    static final List<Class<?>> KINDS = List.of(
            Conclusion.SharedLock.class,
            Conclusion.Empty.class,
            Conclusion.Stormed.class,
            Conclusion.Stalest.class,
            Conclusion.Furthest.class);

    boolean isTrue(Claim claim) {
        switch (claim) {
            case Conclusion.SharedLock shared -> {
                return wasShared(shared, (Command.Write) shared.operation().command());
            }
            case Conclusion.Empty empty -> {
                return wasEmpty(empty, empty.operation());
            }
            case Conclusion.Stormed stormed -> {
                return stormed.storm().equals(auditor.trace.aftermath().storm())
                        && stormed.served()
                                == operations()
                                        .filter(one -> one.ok()
                                                && one.invokedNanos()
                                                        >= stormed.storm().fromNanos())
                                        .count();
            }
            case Conclusion.Stalest stalest -> {
                return stalest.atNanos() == stalest.operation().returnedNanos()
                        && wasStalest(
                                stalest, stalest.operation().invokedNanos() - stalest.staleNanos());
            }
            case Conclusion.Furthest furthest -> {
                return furthest.atNanos() == furthest.operation().returnedNanos()
                        && auditor.isInHistory(furthest.before())
                        && furthest.before()
                                .client()
                                .owner()
                                .equals(furthest.operation().client().owner())
                        && furthest.before().returnedNanos()
                                <= furthest.operation().invokedNanos();
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private Stream<Operation> operations() {
        return auditor.run.history().operations().stream();
    }

    private boolean wasShared(Conclusion.SharedLock shared, Command.Write write) {
        Noted next = null;
        for (Noted noted : auditor.trace
                .of(Noted.class)
                .takeWhile(one ->
                        !(one.fact() instanceof Fact.Apply apply && write.equals(apply.command())))
                .toList()) {
            if (noted.fact() instanceof Fact.Lease lease
                    && lease.change() == Fact.Lease.Change.GIVEN) {
                boolean own = lease.client().equals(shared.operation().client());
                next = own && lease.token() == write.token()
                        ? null
                        : next == null && !own ? noted : next;
            }
        }
        Fact.Lease successor = next == null ? null : (Fact.Lease) next.fact();
        LostUpdate update = shared.update();
        return Objects.equals(shared.successor(), successor == null ? null : successor.client())
                && shared.both()
                        == (successor != null
                                && auditor.trace
                                        .of(Noted.class)
                                        .anyMatch(one -> one.atNanos() <= shared.atNanos()
                                                && FencedWrites.isTaken(one)
                                                && FencedWrites.command(one).token()
                                                        == successor.token()))
                && (update == null || wasUnseen(update.lost(), update.by()));
    }

    private boolean wasUnseen(Operation lost, Operation by) {
        return auditor.isInHistory(lost)
                && auditor.isInHistory(by)
                && (by.ok() ? lost.version().precedes(by.version()) : wasTakenAfter(by, lost))
                && operations()
                        .filter(one -> one.ok()
                                && one.isRead()
                                && one.client().equals(by.client())
                                && one.precedes(by))
                        .reduce((one, later) -> later)
                        .filter(read -> read.version().precedes(lost.version()))
                        .isPresent();
    }

    /** A client that gave up has no version, but the storage has noted one. */
    private boolean wasTakenAfter(Operation write, Operation earlier) {
        return auditor.trace
                .of(Noted.class)
                .anyMatch(noted -> noted.fact() instanceof Fact.Apply apply
                        && write.command().equals(apply.command())
                        && earlier.version().precedes(apply.entry()));
    }

    private boolean wasEmpty(Conclusion.Empty empty, Operation first) {
        List<Operation> all = operations()
                .filter(read -> read.ok()
                        && read.isRead()
                        && read.value().equals(Value.NIL)
                        && operations()
                                .anyMatch(one -> one.ok()
                                        && one.command() instanceof Command.Write write
                                        && write.key().equals(read.command().key())
                                        && one.returnedNanos() < read.invokedNanos()))
                .toList();
        return all.contains(first)
                && auditor.isInHistory(empty.deletion())
                && empty.deletion()
                        .command()
                        .equals(new Command.Delete(first.command().key()))
                && empty.deletion().invokedNanos() < first.returnedNanos();
    }

    private boolean wasStalest(Conclusion.Stalest stalest, long sinceNanos) {
        List<ReadStaleness> stale =
                Staleness.of(auditor.run).stream().filter(ReadStaleness::stale).toList();
        return stale.size() == stalest.count()
                && stale.stream().allMatch(one -> one.staleNanos() <= stalest.staleNanos())
                && (operations().anyMatch(one -> one.ok() && one.returnedNanos() == sinceNanos)
                        || auditor.trace
                                .of(Noted.class)
                                .anyMatch(one -> one.atNanos() == sinceNanos));
    }
}
