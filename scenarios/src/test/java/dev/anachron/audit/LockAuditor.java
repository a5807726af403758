package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.explain.EventClaim;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the steps about holders of locks and clients of a coordination service. */
record LockAuditor(Auditor auditor) {
    boolean isTrue(EventClaim step) {
        switch (step) {
            case EventClaim.Taken taken -> {
                return auditor.happened(taken.noted(), step)
                        && auditor.run.history().operations().stream()
                                .anyMatch(one -> one.client().equals(taken.client())
                                        && one.command().equals(write(taken.noted())));
            }
            case EventClaim.SentUnderLock sent -> {
                return wasSent(sent, (Command.Write) sent.operation().command());
            }
            case EventClaim.TakenLate late -> {
                return wasTaken(late, (Command.Write) late.operation().command());
            }
            case EventClaim.Holder holder -> {
                return held(holder, (Fact.Lease) holder.noted().fact());
            }
            case EventClaim.Informed informed -> {
                Delivered answer = Ledger.before(auditor.trace, informed.noted())
                        .of(informed.noted().node())
                        .heard;
                return auditor.happened(informed.noted(), step)
                        && answer != null
                        && answer.from().equals(informed.server());
            }
            case EventClaim.Woken woken -> {
                return wereWoken(woken);
            }
            default -> {}
        }
        throw new AssertionError("no check for " + step.getClass());
    }

    /** The request on which a hold was noted as given back, if it had another token. */
    Optional<Request> foreignRelease(Noted noted) {
        if (noted.fact() instanceof Fact.Lease lease
                && lease.change() == Fact.Lease.Change.RELEASED) {
            Delivered heard = Ledger.before(auditor.trace, noted).of(noted.node()).heard;
            if (heard != null
                    && heard.message() instanceof Request request
                    && request.command() instanceof Command.Release release
                    && release.token() != lease.token()) {
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }

    static boolean ends(Noted noted, long token) {
        return noted.fact() instanceof Fact.Lease lease
                && lease.token() == token
                && lease.change() != Fact.Lease.Change.GIVEN;
    }

    private boolean wasSent(EventClaim.SentUnderLock sent, Command.Write write) {
        Noted last = auditor.trace
                .of(Noted.class)
                .filter(one -> one.atNanos() <= sent.atNanos()
                        && one.fact() instanceof Fact.Lease lease
                        && lease.token() == write.token()
                        && lease.client().equals(sent.operation().client()))
                .reduce((one, later) ->
                        ends(one, write.token()) && ends(later, write.token()) ? one : later)
                .orElse(null);
        return last != null
                && Objects.equals(sent.lost(), ends(last, write.token()) ? last : null)
                && auditor.trace
                        .of(Sent.class)
                        .anyMatch(one -> one.atNanos() == sent.atNanos()
                                && one.message() instanceof Request request
                                && request.command().equals(write));
    }

    private boolean wasTaken(EventClaim.TakenLate late, Command.Write write) {
        List<Noted> newer = auditor.before(late.noted(), Noted.class)
                .filter(one -> one.node().equals(late.noted().node())
                        && write(one) instanceof Command.Write other
                        && other.token() > write.token())
                .toList();
        return auditor.happened(late.noted(), late)
                && write.equals(write(late.noted()))
                && (late.newer() == null ? newer.isEmpty() : newer.contains(late.newer()));
    }

    private static @Nullable Command write(Noted noted) {
        return noted.fact() instanceof Fact.Apply apply && apply.effective()
                ? apply.command()
                : null;
    }

    private boolean held(EventClaim.Holder holder, Fact.Lease own) {
        List<Noted> before = auditor.before(holder.noted(), Noted.class)
                .filter(one -> one.fact() instanceof Fact.Lease)
                .toList();
        return auditor.happened(holder.noted(), holder)
                && own.change() == Fact.Lease.Change.GIVEN
                && holder.expired() == before.stream().anyMatch(one -> ends(one, own.token()))
                && (holder.other() == null
                        || before.stream()
                                .map(one -> (Fact.Lease) one.fact())
                                .anyMatch(other -> other.client().equals(holder.other())
                                        && other.lock().equals(own.lock())
                                        && before.stream()
                                                .noneMatch(one -> ends(one, other.token()))));
    }

    /** All were told of the same change, the first of them at that moment. */
    private boolean wereWoken(EventClaim.Woken woken) {
        return auditor.trace
                .of(Noted.class)
                .filter(first -> first.atNanos() == woken.atNanos()
                        && first.fact() instanceof Fact.Informed news
                        && news.isNews()
                        && news.path().equals(woken.waking().path())
                        && news.children() == woken.waking().children())
                .anyMatch(first -> auditor.trace
                        .of(Noted.class)
                        .filter(one -> one.fact().equals(first.fact()))
                        .map(Noted::node)
                        .toList()
                        .containsAll(woken.waking().clients()));
    }
}
