package dev.anachron.check.lock;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.lock.Holds.Hold;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Mutual exclusion, by effects and true time: a lock is not given to a client while another one has
 * it, and after it was given to another client, no write of the earlier holder takes effect. It
 * does not matter what clients believe, and a late write that the storage refuses breaks nothing.
 */
public final class MutualExclusion extends TraceChecker {
    private static final String NOTHING =
            "Nothing to judge: no client asked for a lock while another one had it.";

    /** A late write: another client had the lock by then. */
    private record Late(Hold own, Hold successor, Noted taken) {}

    public MutualExclusion() {
        super(
                Promise.MUTUAL_EXCLUSION,
                "A lock has one holder at a time, and no write of a holder takes effect after the lock was"
                        + " given to another.");
    }

    @Override
    public Verdict check(Dossier run) {
        if (!run.trace().events().noted(Fact.Lease.class).iterator().hasNext()) {
            return Verdict.untested(NOTHING);
        }
        Holds holds = new Holds();
        List<Late> late = new ArrayList<>();
        int writes = 0;
        boolean contended = false;
        for (TraceEvent event : run.trace().events()) {
            if (event instanceof Invoked invoked
                    && invoked.command() instanceof Command.Acquire acquire) {
                contended |= holds.heldByAnother(acquire.key(), invoked.client());
            } else if (event instanceof Noted noted) {
                Verdict overlap = twoAtOnce(noted, holds);
                if (overlap != null) {
                    return overlap;
                }
                Hold own =
                        FencedWrites.isTaken(noted) ? holds.of(FencedWrites.command(noted)) : null;
                Hold successor = own == null ? null : own.successor();
                writes += own == null ? 0 : 1;
                if (own != null && successor != null) {
                    late.add(new Late(own, successor, noted));
                }
            }
        }
        if (!late.isEmpty()) {
            return invalid(late, run);
        }
        if (holds.isEmpty() || !(contended || refusedLateWrite(run, holds))) {
            return Verdict.untested(NOTHING);
        }
        return Verdict.validFor(
                writes, "write", "under the lock took effect before another client was given it.");
    }

    /**
     * Whether the storage refused a write after the lock had passed on. Taking it would have broken
     * the promise.
     */
    private static boolean refusedLateWrite(Dossier run, Holds holds) {
        return UnacknowledgedWrites.of(run).refusalNanos().entrySet().stream()
                .anyMatch(entry -> Optional.ofNullable(
                                holds.of((Command.Write) entry.getKey().command()))
                        .map(Hold::successor)
                        .filter(next -> next.given().atNanos() < entry.getValue())
                        .isPresent());
    }

    private static @Nullable Verdict twoAtOnce(Noted noted, Holds holds) {
        boolean taken = noted.fact() instanceof Fact.Lease lease
                && lease.change() == Fact.Lease.Change.GIVEN
                && holds.heldByAnother(lease.lock(), lease.client());
        Hold held = taken ? holds.newest(((Fact.Lease) noted.fact()).lock()) : null;
        Hold fresh = holds.take(noted);
        if (held == null || fresh == null) {
            return null;
        }
        return Verdict.invalid(
                fresh.client() + " was given the " + fresh.lock() + " with token " + fresh.token()
                        + " at " + SimTime.moment(noted.atNanos()) + ", while " + held.client()
                        + " still had it with token " + held.token() + ".",
                List.of(Evidence.of(held.given()), Evidence.of(noted)));
    }

    private static Verdict invalid(List<Late> late, Dossier run) {
        Late first = late.getFirst();
        Command.Write write = FencedWrites.command(first.taken());
        Noted ended = first.own().ended();
        String end = ended == null
                ? ""
                : howItEnded(first.own(), ended, run.trace()) + SimTime.moment(ended.atNanos())
                        + " and ";
        String more = late.size() == 1 ? "" : " (and " + (late.size() - 1) + " more)";
        List<Evidence> evidence = new ArrayList<>();
        evidence.add(Evidence.of(first.own().given()));
        if (ended != null) {
            evidence.add(Evidence.of(ended));
        }
        evidence.add(Evidence.of(first.successor().given()));
        evidence.add(FencedWrites.evidence(first.taken(), run.history()));
        return Verdict.invalid(
                first.own().client() + " still wrote " + write.key() + "="
                        + write.value().text()
                        + " with token " + write.token() + " at "
                        + SimTime.moment(first.taken().atNanos()) + ", but " + end
                        + first.successor().client() + " had been given the lock with token "
                        + first.successor().token() + " at "
                        + SimTime.moment(first.successor().given().atNanos()) + more + ".",
                evidence);
    }

    private static String howItEnded(Hold hold, Noted ended, Trace trace) {
        if (hold.endedBy(Fact.Lease.Change.SESSION_ENDED)) {
            return "its session had ended at ";
        }
        if (hold.expired()) {
            return "its lease had ended at ";
        }
        // A service notes a release as that of the holder, whichever client asked for it.
        return trace.of(Delivered.class)
                .takeWhile(input -> input.atNanos() <= ended.atNanos())
                .filter(input -> input.number() == ended.cause())
                .findFirst()
                .map(input -> input.message() instanceof Request request
                                && request.command() instanceof Command.Release
                                && !request.client().equals(hold.client())
                        ? "a release by " + request.client() + " had freed its lock at "
                        : null)
                .orElse("it had given the lock back at ");
    }
}
