package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to a story which write won against a change because of its greater version number, and how
 * both writes got their numbers.
 */
public record VersionConflicts(StoryBuilder story, Change change) {

    /** Tells the numbers of a version and of the one that replaced it. */
    void tellStamps(ReplicationClaim.Replaced replaced) {
        Optional<Stamp> loser =
                Stamps.of(replaced.held().version(), replaced.atNanos(), story.trace());
        Optional<Stamp> winner =
                Stamps.of(replaced.by().version(), replaced.atNanos(), story.trace());
        if (loser.isPresent()
                && winner.isPresent()
                && (winner.get().isTime()
                        || winner.get().version().compareTo(loser.get().version()) > 0
                        || !winner.get().node().equals(loser.get().node()))) {
            tell(loser.get(), winner.get(), story);
        }
    }

    static void tell(Stamp first, Stamp second, StoryBuilder story) {
        story.add(new ReplicationClaim.Stamped(first.atNanos(), first.comparedWith(second)));
        story.add(new ReplicationClaim.Stamped(second.atNanos(), second.comparedWith(first)));
    }

    /** If no node has taken the change, tells the version that they kept instead. */
    LossCause tellKept(Copies copiesThen, VersionPresence versions, long atNanos) {
        Noted made = versions.made();
        if (made == null || made.atNanos() > atNanos || !copiesThen.gains.isEmpty()) {
            return LossCause.UNKNOWN;
        }
        Optional<Stamp> winner = copiesThen.states.values().stream()
                .flatMap(state -> state.versions(versions.key()).stream())
                .filter(version -> version.position() >= change.version().position())
                .max(Comparator.naturalOrder())
                .flatMap(version -> Stamps.of(version, atNanos, story.trace()));
        return winner.map(won -> tellWinner(
                        atNanos,
                        Stamps.of(made, story.trace()),
                        won,
                        copiesThen.states.values().stream()
                                .filter(state ->
                                        state.versions(versions.key()).contains(won.version()))
                                .map(ReplicaState::node)
                                .filter(reached(made, atNanos)::contains)
                                .toList()))
                .orElse(LossCause.UNKNOWN);
    }

    /** The node that made a version, and those that have handled a message of that step. */
    private List<NodeId> reached(Noted made, long untilNanos) {
        List<Long> ids = story.facts
                .upTo(Sent.class, untilNanos)
                .filter(sent -> sent.cause() == made.cause())
                .map(Sent::id)
                .toList();
        Stream<NodeId> receivers = story.facts
                .upTo(Delivered.class, untilNanos)
                .filter(delivered -> ids.contains(delivered.id()))
                .map(Delivered::to);
        return Stream.concat(Stream.of(made.node()), receivers).toList();
    }

    /**
     * Tells of a write that had ended before the change began, and has a greater number.
     *
     * @param survived whether a write is known to have outlasted the change
     */
    LossCause tellEarlierWinner(Predicate<Operation> survived) {
        Operation loser = change.operation();
        if (loser == null || !overwrites(loser)) {
            return LossCause.UNKNOWN;
        }
        Optional<Stamp> winner = story.acknowledgedChanges(loser.command().key())
                .filter(operation -> overwrites(operation)
                        && operation.precedes(loser)
                        && operation.version().compareTo(loser.version()) > 0
                        && survived.test(operation))
                .max(Comparator.comparing(Operation::version))
                .map(operation -> Stamps.of(operation, story.trace()))
                .filter(stamp -> stamp.isTime() || WriteOrder.of(story.part).leaderless());
        return winner.map(won -> tellWinner(
                        loser.returnedNanos(), Stamps.of(loser, story.trace()), won, List.of()))
                .orElse(LossCause.UNKNOWN);
    }

    private static boolean overwrites(Operation operation) {
        return operation.servedBy() != null && overwrites(operation.command());
    }

    /** Whether the effect of a command does not depend on the value before. */
    public static boolean overwrites(Command command) {
        return command instanceof Command.Write || command instanceof Command.Delete;
    }

    private LossCause tellWinner(long atNanos, Stamp loser, Stamp winner, List<NodeId> nodes) {
        tell(loser, winner, story);
        story.add(new ReplicationClaim.Outnumbered(
                atNanos, loser.comparedWith(winner), winner.comparedWith(loser), nodes));
        return winner.atNanos() <= loser.atNanos()
                ? LossCause.EARLIER_WRITE_WON
                : LossCause.LATER_WRITE_WON;
    }
}
