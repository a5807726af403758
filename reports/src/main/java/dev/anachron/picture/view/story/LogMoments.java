package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Disagreed;
import dev.anachron.explain.ConsensusClaim.Forgot;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.SameBallot;
import dev.anachron.explain.ConsensusClaim.VotedForOlderLog;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the steps of a story at which a picture shows all nodes. */
final class LogMoments {
    private static final int MAX_STEPS = 4;
    private static final int RANK_NOT_SHOWN = 9;

    private LogMoments() {}

    /**
     * The chosen steps in the order of the story; none if the story is not about logs, ballots or
     * votes.
     */
    static List<Claim> of(Claims story) {
        boolean decided = story.all(Decision.class)
                .anyMatch(decision -> !(decision.noted().fact() instanceof Fact.Served));
        if (story.has(GeneralsClaim.class) || (!decided && !story.has(Disagreed.class))) {
            return List.of();
        }
        List<Claim> best = story.list().stream()
                .filter(step -> rank(step, story) < RANK_NOT_SHOWN)
                .sorted(Comparator.comparingInt(step -> rank(step, story)))
                .limit(MAX_STEPS)
                .toList();
        return story.list().stream().filter(best::contains).toList();
    }

    /**
     * A step's rank, where lower ones are chosen first: the wrong step, then the decisions around
     * it, then how it began and ended.
     */
    private static int rank(Claim step, Claims story) {
        return switch (step) {
            case Members _ -> 1;
            case Proposed _ -> story.has(SameBallot.class) ? 2 : 1;
            case Decision _, Reported _, ReplicationClaim.ElectedWithout _ -> 0;
            case ReplicationClaim.Made _ -> story.has(Forgot.class) ? RANK_NOT_SHOWN : 2;
            case ReplicationClaim.InPlace _ -> 3;
            case ReplicationClaim.Gone _ ->
                story.first(ReplicationClaim.Gone.class).equals(Optional.of(step))
                        ? 3
                        : RANK_NOT_SHOWN;
            case Path.Messages _ ->
                story.first(Path.Messages.class).equals(Optional.of(step)) ? 4 : RANK_NOT_SHOWN;
            case EventClaim.Stated stated ->
                stated.noted().fact() instanceof Fact.Role ? roleRank(stated, story) : 2;
            default -> RANK_NOT_SHOWN;
        };
    }

    private static int roleRank(EventClaim.Stated role, Claims story) {
        return story.has(VotedTwice.class)
                        || story.has(SameBallot.class)
                        || story.all(KeptConflictingEntry.class)
                                .anyMatch(kept -> kept.message()
                                        .from()
                                        .equals(role.noted().node()))
                ? 5
                : RANK_NOT_SHOWN;
    }

    /** The fact that a step is about. */
    static Optional<Noted> fact(Claim step) {
        return switch (step) {
            case Decision decision -> Optional.of(decision.noted());
            case Reported report -> Optional.of(report.accepted());
            case ReplicationClaim.Made made -> Optional.of(made.noted());
            case ReplicationClaim.InPlace other -> Optional.of(other.noted());
            case EventClaim.Stated stated -> Optional.of(stated.noted());
            default -> Optional.empty();
        };
    }

    /** The nodes that take a step. */
    static List<NodeId> actors(Claim step) {
        return switch (step) {
            case Proposed proposed -> List.of(proposed.proposer());
            case ReplicationClaim.ElectedWithout elected -> List.of(elected.node());
            case ReplicationClaim.Gone gone -> gone.nodes();
            default -> fact(step).stream().map(Noted::node).toList();
        };
    }

    /** The index or instance that a step is about; 0 for none. */
    static long position(Claim step) {
        return switch (step) {
            case Committed commit -> commit.entry().entry().position();
            case Removed removed -> removed.entry().entry().position();
            case KeptConflictingEntry kept -> kept.entry().entry().position();
            case VotedForOlderLog vote -> vote.own().position();
            case ReplicationClaim.ElectedWithout elected ->
                elected.change().version().position();
            default ->
                fact(step)
                        .map(Noted::fact)
                        .flatMap(fact -> fact instanceof Fact.Snapshot snapshot
                                ? Optional.of(snapshot.last())
                                : Optional.ofNullable(Contents.entry(fact)).map(Fact.Append::entry))
                        .map(Version::position)
                        .orElse(0L);
        };
    }

    /** Whether a step is wrong by itself, and not only the result of another one. */
    static boolean isMistake(Claim step, Claims story) {
        return switch (step) {
            case Committed commit ->
                commit.old()
                        && story.all(Decision.class)
                                .allMatch(decision -> decision instanceof Committed
                                        || decision instanceof ConsensusClaim.Elected);
            case Proposed _ -> story.all(Reported.class).anyMatch(Reported::listed);
            case Forgot forgot -> !forgot.saved();
            case ConsensusClaim.Elected _, ConsensusClaim.Quorum _, Members _ -> false;
            default -> step instanceof Decision;
        };
    }
}
