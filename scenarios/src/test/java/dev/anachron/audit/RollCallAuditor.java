package dev.anachron.audit;

import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Peer;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Each message of a roll call belongs to its wait and ended as told, and "because" names enough
 * obstacles.
 */
record RollCallAuditor(Auditor auditor, RollCall call) {
    boolean isTrue() {
        if (call.atNanos() >= call.untilNanos()
                || call.untilNanos() > auditor.trace.endNanos()
                || !call.peers().stream().allMatch(this::isTrue)) {
            return false;
        }
        return call.what().isEmpty()
                ? !call.tooFew()
                : auditor.trace.reasons().stream()
                        .anyMatch(one -> one.kind() == Reason.Kind.WAITS
                                && one.node().equals(call.caller())
                                && one.atNanos() <= call.atNanos()
                                && one.why().equals(call.what())
                                && isLinked(one)
                                && (!call.tooFew() || suffice(one)));
    }

    /**
     * Any message of a leader carries its log on; other nodes must have sent theirs when they began
     * to wait.
     */
    private boolean isLinked(Reason wait) {
        Fact.Role role = role();
        boolean forAnotherWait = !call.tooFew()
                && !wait.party().equals(wait.node())
                && auditor.trace.reasons().stream()
                        .anyMatch(one -> one.cause() == wait.cause()
                                && one.party().equals(wait.node())
                                && one.needed() > 0);
        return call.peers().stream()
                .allMatch(peer -> (peer.message().cause() == wait.cause() && !forAnotherWait)
                        || (role != null && role.leads()));
    }

    private Fact.@Nullable Role role() {
        return Ledger.after(auditor.trace, call.atNanos()).of(call.caller()).role;
    }

    /**
     * A coordinator without a role needs answers from the replicas that it asked, and any other
     * node from the whole cluster.
     */
    private boolean suffice(Reason wait) {
        long others = role() == null
                ? call.peers().size()
                : auditor.run.shard().nodes().size() - 1;
        return others - call.peers().stream().filter(Peer::isObstacle).count() < wait.needed();
    }

    private boolean isTrue(Peer peer) {
        Sent sent = peer.message();
        TraceEvent end = end(sent);
        if (!auditor.isInTrace(sent)
                || !auditor.isInTrace(peer.fault())
                || (peer.received() && !(end instanceof Delivered))
                || !sent.from().equals(call.caller())
                || (sent.atNanos() < call.atNanos() && peer.isObstacle())
                || sent.atNanos() > call.untilNanos()) {
            return false;
        }
        List<Sent> back = auditor.trace
                .of(Sent.class)
                .filter(one -> end instanceof Delivered
                        && one.from().equals(sent.to())
                        && one.to().equals(sent.from())
                        && one.atNanos() >= end.atNanos()
                        && one.atNanos() <= call.untilNanos())
                .toList();
        List<Sent> replies =
                back.stream().filter(one -> answers(one, sent, end)).limit(1).toList();
        boolean answered = replies.stream()
                .anyMatch(one ->
                        end(one) instanceof Delivered got && got.atNanos() <= call.untilNanos());
        if (peer.fate().compareTo(RollCall.ReplyStatus.LATE) > 0
                && end != null
                && !isPauseTold(peer, replies.isEmpty() ? end : replies.get(0))) {
            return false;
        }
        PathAuditor states = new PathAuditor(auditor.trace);
        return switch (peer.fate()) {
            case UNDER_WAY -> end == null;
            case DOWN ->
                !answered
                        && states.was(
                                sent.to(),
                                ProcessChanged.Change.CRASHED,
                                sent.atNanos(),
                                end instanceof Dropped ? end.atNanos() : call.untilNanos());
            case PAUSED ->
                !answered
                        && states.was(
                                sent.to(),
                                ProcessChanged.Change.PAUSED,
                                sent.atNanos(),
                                call.untilNanos());
            case LOST, QUEUE_FULL -> end instanceof Dropped;
            case LATE ->
                end instanceof Delivered got
                        && !answered
                        && peer.delay() != null
                        && isRefusalTold(peer, got);
            case SILENT -> end instanceof Delivered && back.isEmpty();
            case RECEIVED -> end instanceof Delivered;
            case ANSWER_LOST -> replies.stream().anyMatch(one -> end(one) instanceof Dropped);
            case REFUSED ->
                end instanceof Delivered
                        && (peer.why().isEmpty()
                                ? replies.stream()
                                        .anyMatch(one -> PathAuditor.response(one.message())
                                                .equals(Optional.ofNullable(peer.answer())))
                                : auditor.trace.reasons().stream()
                                        .anyMatch(one -> one.node().equals(sent.to())
                                                && one.party().equals(sent.from())
                                                && one.atNanos() >= end.atNanos()
                                                && one.why().equals(peer.why())));
            case ANSWERED -> answered;
        };
    }

    /** A peer that acted only after a pause must not seem to have acted in it. */
    private boolean isPauseTold(Peer peer, TraceEvent acted) {
        return auditor.trace
                .of(ProcessChanged.class)
                .filter(one -> one.node().equals(peer.node())
                        && one.change() == ProcessChanged.Change.RESUMED
                        && one.atNanos() > peer.message().atNanos()
                        && one.atNanos() <= acted.atNanos())
                .reduce((one, later) -> later)
                .equals(Optional.ofNullable(peer.resumed()));
    }

    /** A late refusal must not pass for a late vote. */
    private boolean isRefusalTold(Peer peer, Delivered got) {
        List<Reason> refusals = auditor.trace.reasons().stream()
                .filter(one -> one.kind() == Reason.Kind.REFUSES
                        && one.node().equals(peer.node())
                        && one.party().equals(call.caller())
                        && one.cause() >= got.number())
                .toList();
        return peer.why().isEmpty()
                ? refusals.stream().noneMatch(one -> one.cause() == got.number())
                        || auditor.trace
                                .of(Sent.class)
                                .anyMatch(one -> one.cause() == got.number()
                                        && one.message().isAcknowledgement())
                : refusals.stream().anyMatch(one -> one.why().equals(peer.why()));
    }

    private static boolean answers(Sent reply, Sent sent, @Nullable TraceEvent end) {
        Optional<Response> response = PathAuditor.response(reply.message());
        return (sent.message() instanceof Request request
                        && request.client().equals(sent.from())
                        && response.isPresent())
                ? response.get().serial() == request.serial()
                        && response.get().attempt() == request.attempt()
                : end instanceof Delivered got && reply.cause() == got.number();
    }

    private @Nullable TraceEvent end(Sent sent) {
        return auditor.trace.events().stream()
                .filter(one -> (one instanceof Delivered got && got.id() == sent.id())
                        || (one instanceof Dropped lost && lost.id() == sent.id()))
                .findFirst()
                .orElse(null);
    }
}
