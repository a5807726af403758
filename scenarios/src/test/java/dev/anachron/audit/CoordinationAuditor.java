package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Store;
import dev.anachron.spi.Znodes;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the claims about locks, sessions and watches. */
record CoordinationAuditor(Auditor auditor) {
    boolean isTrue(CoordinationClaim claim) {
        switch (claim) {
            case CoordinationClaim.WrongRelease wrong -> {
                return auditor.happened(wrong.ended(), claim)
                        && new LockAuditor(auditor)
                                .foreignRelease(wrong.ended())
                                .filter(request -> request.client().equals(wrong.client())
                                        && ((Command.Release) request.command()).token()
                                                == wrong.token())
                                .isPresent();
            }
            case CoordinationClaim.Forgotten forgotten -> {
                return wasForgotten(forgotten);
            }
            case CoordinationClaim.EndedEarly early -> {
                return wasEarly(early, (Fact.SessionEnds) early.end().fact());
            }
            case CoordinationClaim.Unlisted unlisted -> {
                List<Fact> then = facts().filter(one -> one.atNanos() == claim.atNanos()
                                && one.node().equals(unlisted.client()))
                        .map(Noted::fact)
                        .toList();
                return IntStream.range(1, then.size())
                        .anyMatch(i -> then.get(i - 1) instanceof Fact.Informed news
                                && news.isNews()
                                && then.get(i) instanceof Fact.Lease);
            }
            case CoordinationClaim.Connected connected -> {
                return auditor.trace
                        .of(Delivered.class)
                        .anyMatch(one -> one.atNanos() == claim.atNanos()
                                && one.from().equals(connected.client())
                                && one.to().equals(connected.server())
                                && one.message() instanceof SessionMessage.Connect connect
                                && connect.seen().position() == connected.seen());
            }
            case CoordinationClaim.SecondNode second -> {
                return nodes(second.client(), second.parent(), claim.atNanos() - 1) == 1
                        && nodes(second.client(), second.parent(), claim.atNanos()) > 1;
            }
            case CoordinationClaim.NotDeleted left -> {
                Operation done = left.operation();
                return done.ok()
                        && done.returnedNanos() == claim.atNanos()
                        && left.untilNanos() > claim.atNanos()
                        && done.command() instanceof Command.Release release
                        && nodes(done.client(), release.key(), left.untilNanos()) > 0
                        && facts().noneMatch(one -> one.atNanos() <= left.untilNanos()
                                && LockAuditor.ends(one, release.token()));
            }
            case CoordinationClaim.SilentOwner silent -> {
                return queue(silent.parent(), claim.atNanos() - 1)
                                .limit(1)
                                .anyMatch(name -> name.startsWith(silent.client() + "-"))
                        && facts().anyMatch(one -> one.atNanos() == claim.atNanos()
                                && one.fact() instanceof Fact.SessionEnds end
                                && Znodes.client(end.session()).equals(silent.client())
                                && end.timeoutNanos() == silent.timeoutNanos());
            }
            case CoordinationClaim.Fetched fetched -> {
                return auditor.happened(fetched.answer(), claim)
                        && fetched.watch() == watches(fetched.answer());
            }
            case CoordinationClaim.OldCopy old -> {
                return wasOld(old, old.operation());
            }
            case CoordinationClaim.Herd herd -> {
                Collection<List<Noted>> byChange = facts().filter(
                                one -> one.fact() instanceof Fact.Informed news && news.isNews())
                        .collect(Collectors.groupingBy(Noted::fact))
                        .values();
                return byChange.stream().mapToLong(List::size).sum() == herd.total()
                        && byChange.stream()
                                .anyMatch(woken -> woken.size() == herd.most()
                                        && woken.get(0).atNanos() == claim.atNanos());
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private Stream<Noted> facts() {
        return auditor.trace.of(Noted.class);
    }

    private boolean wasForgotten(CoordinationClaim.Forgotten claim) {
        List<TraceEvent> between = auditor.before(claim.again(), TraceEvent.class)
                .dropWhile(one -> !one.equals(claim.given()))
                .toList();
        return auditor.happened(claim.again(), claim)
                && between.stream()
                        .anyMatch(one -> one instanceof ProcessChanged start
                                && start.change() == ProcessChanged.Change.RESTARTED
                                && start.node().equals(claim.again().node()))
                && between.stream()
                        .noneMatch(one -> one instanceof Noted noted
                                && LockAuditor.ends(
                                        noted, ((Fact.Lease) claim.given().fact()).token()));
    }

    private boolean wasEarly(CoordinationClaim.EndedEarly early, Fact.SessionEnds end) {
        NodeId leader = early.end().node();
        return auditor.happened(early.end(), early)
                && end.silentNanos() >= end.timeoutNanos()
                && early.atNanos() - early.sinceNanos() < end.timeoutNanos()
                && auditor.before(early.end(), TraceEvent.class)
                        .filter(one -> one.atNanos() == early.sinceNanos())
                        .anyMatch(one -> early.elected()
                                ? one instanceof Noted noted
                                        && noted.node().equals(leader)
                                        && noted.fact() instanceof Fact.Role role
                                        && role.leads()
                                : one instanceof Delivered sign
                                        && sign.to().equals(leader)
                                        && (sign.from().equals(Znodes.client(end.session()))
                                                || sign.message()
                                                        .liveSessions()
                                                        .contains(end.session())
                                                || (sign.message() instanceof Request request
                                                        && request.command()
                                                                .argument()
                                                                .equals(end.session()))));
    }

    private long nodes(NodeId client, String parent, long atNanos) {
        return queue(parent, atNanos)
                .filter(name -> name.startsWith(client + "-"))
                .count();
    }

    /** The names below a node of the tree that the log had made by a moment. */
    private Stream<String> queue(String parent, long atNanos) {
        Store store = new Store();
        Set<Long> applied = new HashSet<>();
        facts().filter(one -> one.atNanos() <= atNanos).forEach(one -> {
            if (one.fact() instanceof Fact.Apply apply
                    && apply.effective()
                    && apply.command() instanceof ZnodeRequest request
                    && applied.add(apply.entry().position())) {
                store.apply(request, apply.entry());
            }
        });
        return Value.items(store.znodes()
                        .look(new ZnodeRequest(ZnodeRequest.Verb.CHILDREN, parent, "")))
                .stream()
                .map(Value::text)
                .sorted(Comparator.comparingLong(Znodes::number));
    }

    /** Whether the request with the serial number of this answer asked for a watch. */
    private boolean watches(Noted answer) {
        Delivered heard = Ledger.before(auditor.trace, answer).of(answer.node()).heard;
        return heard != null
                && heard.message() instanceof Response.Done done
                && auditor.before(answer, Sent.class)
                        .anyMatch(one -> one.from().equals(answer.node())
                                && one.message() instanceof Request request
                                && request.serial() == done.serial()
                                && request.command() instanceof ZnodeRequest asked
                                && asked.watch());
    }

    private boolean wasOld(CoordinationClaim.OldCopy old, Operation read) {
        Noted last = auditor.trace.events().stream()
                .takeWhile(one -> !(one instanceof TraceEvent.Invoked begun
                        && begun.operation() == read.id()))
                .filter(one -> one instanceof Noted noted
                        && noted.node().equals(read.client())
                        && noted.fact() instanceof Fact.Informed)
                .map(Noted.class::cast)
                .reduce((one, later) -> later)
                .orElseThrow();
        Value seen = ((Fact.Informed) last.fact()).seen();
        return old.atNanos() == read.returnedNanos()
                && auditor.isInHistory(old.write())
                && old.write().precedes(read)
                && read.version().precedes(old.write().version())
                && switch (old.why()) {
                    case NOT_READ_YET -> seen == null;
                    case ANSWER_IGNORED -> seen != null && !seen.equals(read.value());
                    case NO_WATCH -> read.value().equals(seen) && !watches(last);
                    case NOT_TOLD -> read.value().equals(seen) && watches(last);
                };
    }
}
