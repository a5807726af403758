package dev.anachron.audit;

import dev.anachron.audit.Ledger.Book;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Compares claims about the copies of a change with a {@link Ledger}. */
final class CopyAuditor {

    private final Auditor auditor;
    private final Trace trace;
    private final Holdings holdings;
    private final LossAuditor losses;

    CopyAuditor(Auditor auditor) {
        this.auditor = auditor;
        this.trace = auditor.trace;
        this.holdings = new Holdings(trace);
        this.losses = new LossAuditor(auditor, trace, holdings);
    }

    boolean isTrue(ReplicationClaim claim) {
        switch (claim) {
            case ReplicationClaim.OfVersions one -> {
                return new VersionAuditor(auditor, trace, holdings).isTrue(one);
            }
            case ReplicationClaim.OfRequest one -> {
                return new RequestAuditor(trace, one.operation()).isTrue(one);
            }
            case ReplicationClaim.Made made -> {
                return exists(made.change())
                        && isAt(made.noted(), made)
                        && place(made.noted()) == made.change().version().position();
            }
            case ReplicationClaim.Holders holders -> {
                return exists(holders.change()) && areHolders(holders, after(claim));
            }
            case ReplicationClaim.Lacked lacked -> {
                return exists(lacked.change())
                        && acts(lacked.node(), claim)
                        && around(claim)
                                .anyMatch(then -> !holdings.surelyHas(
                                        then.of(lacked.node()), lacked.change()));
            }
            case ReplicationClaim.Unrepaired left -> {
                return exists(left.change()) && isUnrepaired(left);
            }
            case ReplicationClaim.Behind behind -> {
                return exists(behind.change())
                        && acts(behind.node(), claim)
                        && around(claim).anyMatch(then -> isBehind(behind, then));
            }
            case ReplicationClaim.ElectedWithout without -> {
                return exists(without.change()) && isElected(without);
            }
            case ReplicationClaim.Gone gone -> {
                return exists(gone.change()) && losses.isGone(gone);
            }
            case ReplicationClaim.Replaced replaced -> {
                return exists(replaced.change())
                        && isNoted(replaced.by())
                        && losses.isReplaced(replaced);
            }
            case ReplicationClaim.InPlace other -> {
                return exists(other.change())
                        && isAt(other.noted(), other)
                        && other.noted().fact() instanceof Fact.Apply apply
                        && apply.entry().position() == other.change().version().position()
                        && (apply.command() == null
                                || !apply.command().equals(other.change().command()));
            }
            case ReplicationClaim.Older older -> {
                return isNoted(older.older()) && losses.isReceived(older);
            }
            case ReplicationClaim.Merged merged -> {
                return losses.isMerged(merged);
            }
            case ReplicationClaim.Unsaved unsaved -> {
                return losses.isUnsaved(unsaved);
            }
            case ReplicationClaim.LedOn led -> {
                return ledOn(led);
            }
            case ReplicationClaim.ClockError clock -> {
                return acts(clock.node(), claim)
                        && clock.errorNanos()
                                == holdings.clockErrorNanos(clock.node(), clock.atNanos());
            }
            case ReplicationClaim.Rule rule -> {
                return trace.reasons().contains(rule.reason())
                        && rule.reason().kind() == Reason.Kind.ACTS
                        && rule.reason().atNanos() == rule.atNanos();
            }
            case ReplicationClaim.Unflushed lost -> {
                return exists(lost.change())
                        && !lost.nodes().isEmpty()
                        && lost.nodes().stream().allMatch(node -> losses.isUnflushed(lost, node));
            }
            case ReplicationClaim.Decided decided -> {
                Reason reason = decided.reason();
                return trace.reasons().contains(reason)
                        && reason.atNanos() == decided.atNanos()
                        && trace.of(Delivered.class)
                                .anyMatch(got -> got.number() == reason.cause()
                                        && got.from().equals(reason.party())
                                        && losses.mayDropAddition(got));
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private boolean exists(Change change) {
        return holdings.exists(change, auditor);
    }

    private boolean isAt(Noted noted, ReplicationClaim claim) {
        return auditor.isInTrace(noted) && noted.atNanos() == claim.atNanos();
    }

    private boolean isNoted(Fact fact) {
        return trace.of(Noted.class).anyMatch(noted -> noted.fact().equals(fact));
    }

    /** A claim about the state of a node is made when that node answers or notes something. */
    private boolean acts(NodeId node, ReplicationClaim claim) {
        return trace.events().stream()
                        .anyMatch(event -> event.atNanos() == claim.atNanos()
                                && event.place().equals(node.name()))
                || auditor.run.history().operations().stream()
                        .anyMatch(one -> node.equals(one.servedBy())
                                && one.returnedNanos() == claim.atNanos());
    }

    private static long place(Noted noted) {
        if (noted.fact() instanceof Fact.Written written) {
            return written.version().position();
        } else if (noted.fact() instanceof Fact.Apply apply) {
            return apply.entry().position();
        }
        Fact.Append append = Ledger.entry(noted.fact());
        return append == null ? -1 : append.entry().position();
    }

    private Ledger after(ReplicationClaim claim) {
        return Ledger.after(trace, Math.min(claim.atNanos(), trace.events().endNanos()));
    }

    /** A node may handle several inputs in one instant. */
    private Stream<Ledger> around(ReplicationClaim claim) {
        return Stream.of(after(claim), Ledger.after(trace, claim.atNanos() - 1));
    }

    /** A summary says that only these had it. */
    private boolean areHolders(ReplicationClaim.Holders holders, Ledger then) {
        return auditor.run.history().operations().stream()
                        .anyMatch(one -> one.invokedNanos() == holders.atNanos()
                                || one.returnedNanos() == holders.atNanos())
                && holders.with().stream()
                        .allMatch(node -> holdings.mayHave(then.of(node), holders.change()))
                && Collections.disjoint(holders.with(), holders.without())
                && auditor.run.shard().nodes().containsAll(holders.without())
                && then.nodes().stream()
                        .filter(node -> !holders.with().contains(node)
                                && !trace.aftermath().liars().contains(node))
                        .noneMatch(node -> holdings.surelyHas(then.of(node), holders.change()));
    }

    private boolean isBehind(ReplicationClaim.Behind behind, Ledger then) {
        Book book = then.of(behind.node());
        return book.applied.equals(behind.applied())
                && book.applied.position() < behind.change().version().position()
                && (behind.logged()
                        ? book.has(behind.change().version())
                        : !holdings.surelyHas(book, behind.change()));
    }

    private boolean isElected(ReplicationClaim.ElectedWithout without) {
        return trace.of(Noted.class)
                .filter(noted -> noted.atNanos() == without.atNanos()
                        && noted.node().equals(without.node())
                        && Roles.leads(noted.fact()))
                .map(election -> Ledger.before(trace, election).of(without.node()))
                .anyMatch(book -> !holdings.surelyHas(book, without.change())
                        && (book.log.isEmpty() || book.end().equals(without.last())));
    }

    private boolean ledOn(ReplicationClaim.LedOn led) {
        Fact.Role own = after(led).of(led.own().node()).role;
        Delivered message = led.message();
        return Stream.of(led.own(), led.later(), message).allMatch(auditor::isInTrace)
                && acts(led.own().node(), led)
                && own != null
                && own.equals(led.own().fact())
                && own.leads()
                && led.later().fact() instanceof Fact.Role later
                && later.leads()
                && later.epoch() > own.epoch()
                && message.to().equals(led.own().node())
                && led.later().atNanos() <= message.atNanos()
                && message.atNanos() < led.atNanos()
                && (message.from().equals(led.later().node())
                        || DescriptionSearch.saysNumber(
                                message.message(), later.era(), later.epoch()));
    }

    private boolean isUnrepaired(ReplicationClaim.Unrepaired left) {
        Operation read = left.read();
        Ledger then = after(left);
        List<Operation> all = auditor.run.history().operations();
        List<NodeId> outdated = trace.of(Noted.class)
                .filter(noted -> read.invokedNanos() <= noted.atNanos()
                        && noted.atNanos() <= read.returnedNanos())
                .flatMap(noted -> noted.fact() instanceof Fact.Served served
                                && served.client().equals(read.client())
                        ? served.heard().stream()
                        : Stream.empty())
                .filter(heard -> !heard.version().equals(read.version()))
                .map(Fact.Served.Heard::replica)
                .toList();
        return all.contains(read)
                && read.version().equals(left.change().version())
                && all.stream()
                        .anyMatch(later ->
                                later.invokedNanos() == left.atNanos() && read.precedes(later))
                && !left.nodes().isEmpty()
                && outdated.containsAll(left.nodes())
                && left.nodes().stream()
                        .noneMatch(node -> holdings.surelyHas(then.of(node), left.change()));
    }
}
