package dev.anachron.report.election;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.report.Grouping;
import dev.anachron.report.election.ElectionAttempt.Result;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reconstructs the {@link ElectionAttempt}s of a Raft run. It follows each candidate's requests
 * through the trace, to the votes and refusals that they caused. An input is the number of the
 * message or timer that a node was handling.
 */
final class VoteCounter {
    private final Dossier run;
    private final List<Tally> tallies = new ArrayList<>();

    /** The attempts, by the input in which their server stood for election. */
    private final Map<Integer, Tally> byCandidacyInput = new HashMap<>();

    private final Map<Long, Tally> byRequestId = new HashMap<>();
    private final Map<Long, Tally> byReplyId = new HashMap<>();

    /** The attempts, by the input in which another server handled their request. */
    private final Map<Integer, Tally> byRequestInput = new HashMap<>();

    /** The attempt of each server that is a candidate now. */
    private final Map<NodeId, Tally> currentAttempts = new HashMap<>();

    private static final class Tally {
        private final Noted began;
        private final Fact.Role role;
        private final Set<NodeId> addressed = new HashSet<>();
        private final Set<NodeId> reached = new HashSet<>();
        private final Set<NodeId> heard = new HashSet<>();
        private final Set<NodeId> voted = new HashSet<>();
        private final Map<NodeId, String> refused = new HashMap<>();
        private boolean won;

        /** The candidate's requests, and the answers to them, that are under way. */
        private final Set<Long> underWay = new HashSet<>();

        private final Set<NodeId> answered = new HashSet<>();

        Tally(Noted began, Fact.Role role) {
            this.began = began;
            this.role = role;
        }

        boolean isPreVote() {
            return role.kind() == RoleKind.PRE_CANDIDATE;
        }
    }

    VoteCounter(Dossier run) {
        this.run = run;
        run.trace().events().forEach(this::follow);
        for (Reason reason : run.trace().reasons()) {
            Tally tally = byRequestInput.get(reason.cause());
            if (tally != null && reason.kind() == Reason.Kind.REFUSES) {
                tally.refused.putIfAbsent(reason.node(), reason.why());
            }
        }
    }

    private void follow(TraceEvent event) {
        switch (event) {
            case Noted noted when noted.fact() instanceof Fact.Role role -> follow(noted, role);
            case Noted noted
            when noted.fact() instanceof Fact.Voted ->
                find(byRequestInput, noted.cause())
                        .ifPresent(tally -> tally.voted.add(noted.node()));
            case Sent sent -> {
                find(byCandidacyInput, sent.cause())
                        .filter(tally -> tally.began.node().equals(sent.from()))
                        .ifPresent(tally -> {
                            byRequestId.put(sent.id(), tally);
                            tally.addressed.add(sent.to());
                            tally.underWay.add(sent.id());
                        });
                find(byRequestInput, sent.cause()).ifPresent(tally -> {
                    byReplyId.put(sent.id(), tally);
                    tally.underWay.add(sent.id());
                    tally.answered.add(sent.from());
                });
            }
            case Dropped lost -> arrived(lost.id());
            case Delivered got -> {
                arrived(got.id());
                find(byRequestId, got.id()).ifPresent(tally -> {
                    byRequestInput.put(got.number(), tally);
                    tally.reached.add(got.to());
                });
                find(byReplyId, got.id())
                        .filter(tally -> tally.equals(currentAttempts.get(got.to())))
                        .ifPresent(tally -> tally.heard.add(got.from()));
            }
            default -> {}
        }
    }

    private void follow(Noted noted, Fact.Role role) {
        Tally before = currentAttempts.remove(noted.node());
        if (before != null) {
            before.won = role.leads() || (before.isPreVote() && role.kind() == RoleKind.CANDIDATE);
        }
        if (role.kind() == RoleKind.CANDIDATE || role.kind() == RoleKind.PRE_CANDIDATE) {
            Tally tally = new Tally(noted, role);
            tallies.add(tally);
            currentAttempts.put(noted.node(), tally);
            byCandidacyInput.put(noted.cause(), tally);
        } else {
            byCandidacyInput.remove(noted.cause());
        }
    }

    private void arrived(long message) {
        find(byRequestId, message)
                .or(() -> find(byReplyId, message))
                .ifPresent(tally -> tally.underWay.remove(message));
    }

    private static <K> Optional<Tally> find(Map<K, Tally> tallies, K key) {
        return Optional.ofNullable(tallies.get(key));
    }

    /**
     * The attempts in the order of time. A pre-vote that succeeded is left out, since its election
     * follows.
     */
    List<ElectionAttempt> attempts() {
        return tallies.stream()
                .filter(tally -> !(tally.isPreVote() && tally.won))
                .map(this::attempt)
                .toList();
    }

    private ElectionAttempt attempt(Tally tally) {
        // A server notes no fact for a pre-vote, but a reason for each that it refuses.
        List<NodeId> voters = nodes(node -> tally.isPreVote()
                ? tally.reached.contains(node) && !tally.refused.containsKey(node)
                : tally.voted.contains(node));
        List<NodeId> refusing =
                nodes(node -> tally.refused.containsKey(node) && !voters.contains(node));
        var refusals = Grouping.by(refusing.stream(), node -> tally.refused.getOrDefault(node, ""));
        boolean undecided = tally.equals(currentAttempts.get(tally.began.node()))
                && run.timeline().stop(tally.began.node(), run.trace().events().endNanos()) == null
                && (!tally.underWay.isEmpty()
                        || !tally.answered.containsAll(voters)
                        || (tally.addressed.isEmpty() && run.shard().nodes().size() > 1));
        return new ElectionAttempt(
                tally.began.atNanos(),
                tally.began.node(),
                tally.role.epoch() + (tally.isPreVote() ? 1 : 0),
                tally.isPreVote(),
                tally.won ? Result.WON : undecided ? Result.UNDECIDED : Result.LOST,
                voters,
                nodes(node -> voters.contains(node) && !tally.heard.contains(node)),
                refusals,
                nodes(node -> tally.addressed.contains(node) && !tally.reached.contains(node)));
    }

    private List<NodeId> nodes(Predicate<NodeId> wanted) {
        return run.shard().nodes().stream().filter(wanted).toList();
    }
}
