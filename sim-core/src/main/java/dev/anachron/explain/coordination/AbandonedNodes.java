package dev.anachron.explain.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.check.Dossier;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.explain.Claim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Znodes;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Explains a long wait for a ZooKeeper lock. Each waiting client has a numbered node in a queue;
 * this finds a first node that its owner abandoned.
 */
final class AbandonedNodes {
    private AbandonedNodes() {}

    /**
     * The claim about an abandoned node that headed the queue in the second half of a client's
     * wait; empty if there was none.
     */
    static Optional<Claim> blocking(NodeId client, long fromNanos, long toNanos, Dossier run) {
        if (!Wakings.possible(run)) {
            return Optional.empty();
        }
        long middleNanos = fromNanos + (toNanos - fromNanos) / 2;
        return run.history().operations().stream()
                .filter(operation -> operation.client().equals(client)
                        && operation.command() instanceof Command.Acquire
                        && operation.invokedNanos() <= middleNanos
                        && operation.returnedNanos() >= toNanos)
                .findFirst()
                .map(operation -> operation.command().key())
                .flatMap(lock -> abandoned(
                                lock, queue(lock, middleNanos, toNanos, run.trace()), toNanos, run)
                        .or(() -> timedOut(lock, middleNanos, toNanos, run.trace())
                                .filter(owner -> !owner.client().equals(client))));
    }

    /** The creations of the nodes that were there from one moment to another, in their order. */
    private static List<Noted> queue(String lock, long fromNanos, long toNanos, Trace trace) {
        NavigableMap<Long, Noted> byToken = new TreeMap<>();
        Set<Long> endedTokens = new TreeSet<>();
        trace.of(Noted.class).takeWhile(noted -> noted.atNanos() <= toNanos).forEach(noted -> {
            if (noted.atNanos() <= fromNanos
                    && noted.fact() instanceof Fact.Apply apply
                    && apply.effective()
                    && apply.command() instanceof ZnodeRequest request
                    && request.verb() == ZnodeRequest.Verb.CREATE_NUMBERED
                    && request.key().startsWith(lock + "/")) {
                byToken.putIfAbsent(apply.entry().position(), noted);
            } else if (noted.fact() instanceof Fact.Lease lease
                    && lease.change() != Fact.Lease.Change.GIVEN) {
                endedTokens.add(lease.token());
            }
        });
        endedTokens.forEach(byToken::remove);
        return List.copyOf(byToken.values());
    }

    /**
     * The claim that the owner of the first node had released the lock, or had queued a second
     * time.
     */
    private static Optional<Claim> abandoned(
            String lock, List<Noted> queue, long untilNanos, Dossier run) {
        if (queue.isEmpty()) {
            return Optional.empty();
        }
        Fact.Apply head = (Fact.Apply) queue.getFirst().fact();
        ZnodeRequest creation = creation(queue.getFirst());
        Command release = new Command.Release(lock, head.entry().position());
        boolean stillListed = run.trace()
                .of(Noted.class)
                .noneMatch(noted -> noted.atNanos() <= untilNanos
                        && noted.fact() instanceof Fact.Apply apply
                        && apply.command() instanceof ZnodeRequest request
                        && request.session().equals(creation.session())
                        && head.entry().precedes(apply.entry())
                        && (request.verb() == ZnodeRequest.Verb.DELETE
                                || request.verb() == ZnodeRequest.Verb.END));
        return run.history().operations().stream()
                .filter(operation -> operation.ok()
                        && operation.command().equals(release)
                        && operation.returnedNanos() < untilNanos)
                .findFirst()
                .<Claim>map(operation -> new CoordinationClaim.NotDeleted(
                        operation.returnedNanos(), operation, untilNanos))
                .or(() -> queue.stream()
                        .skip(1)
                        .filter(noted -> creation.equals(creation(noted)))
                        .findFirst()
                        .map(noted -> new CoordinationClaim.SecondNode(
                                noted.atNanos(), Znodes.client(creation.session()), lock)))
                .filter(claim -> stillListed); // only a leader notes that a node is gone
    }

    /**
     * The claim that the first node's owner fell silent: its session timed out in the second half
     * of the wait, and the timeout is at least that long.
     */
    private static Optional<CoordinationClaim.SilentOwner> timedOut(
            String lock, long middleNanos, long toNanos, Trace trace) {
        Optional<Noted> head =
                queue(lock, middleNanos, middleNanos, trace).stream().findFirst();
        for (Noted noted : trace.events().noted(Fact.SessionEnds.class)) {
            Fact.SessionEnds end = (Fact.SessionEnds) noted.fact();
            if (head.isPresent()
                    && creation(head.get()).session().equals(end.session())
                    && noted.atNanos() >= middleNanos
                    && noted.atNanos() <= toNanos
                    && end.timeoutNanos() >= toNanos - middleNanos
                    && queue(lock, middleNanos, noted.atNanos() - 1, trace).contains(head.get())) {
                return Optional.of(new CoordinationClaim.SilentOwner(
                        noted.atNanos(), Znodes.client(end.session()), lock, end.timeoutNanos()));
            }
        }
        return Optional.empty();
    }

    private static ZnodeRequest creation(Noted applied) {
        return (ZnodeRequest) Objects.requireNonNull(((Fact.Apply) applied.fact()).command());
    }
}
