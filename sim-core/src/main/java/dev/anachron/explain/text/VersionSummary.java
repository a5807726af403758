package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.Path;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.Step;
import dev.anachron.explain.copy.VersionConflicts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The cause of a story in which versions competed, or a read asked the wrong replicas. */
record VersionSummary(Notation say, Claims story, CopyFaultSummary faults) {

    private static final int NAMES_AT_MOST = 3;

    /** The rule by which one write displaced another. */
    Optional<String> conflict() {
        return crossed()
                .or(() -> story.first(Copy.Outnumbered.class)
                        .map(lost -> won(lost.winner(), lost.loser())))
                .or(() -> story.first(Copy.Replaced.class)
                        .filter(this::isFirstLoss)
                        .map(this::replaced))
                .or(() -> story.first(Copy.Decided.class).map(new CopySentences(say)::decision))
                .or(() -> story.first(Copy.Merged.class).map(this::merged))
                .or(() -> story.first(Copy.HintDiscarded.class).map(this::discarded))
                .or(this::siblings);
    }

    private boolean isFirstLoss(Copy.Replaced replaced) {
        return story.all(Copy.Gone.class).allMatch(gone -> gone.atNanos() > replaced.atNanos());
    }

    private Optional<String> crossed() {
        List<NodeId> nodes =
                story.all(Copy.KeptLast.class).map(Copy.KeptLast::node).sorted().toList();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        say.names(nodes)
                                + " got two writes in opposite orders, and each kept the one that arrived last");
    }

    private String replaced(Copy.Replaced replaced) {
        Optional<Stamp> winner = stamp(replaced.by());
        Optional<Stamp> loser = stamp(replaced.held());
        if (winner.isPresent()
                && loser.isPresent()
                && replaced.by().version().compareTo(replaced.held().version()) > 0) {
            return won(winner.get(), loser.get());
        }
        return say.names(replaced.nodes()) + " replaced the write with "
                + say.name(replaced.by().client()) + "'s "
                + replaced.by().command().text() + ", which arrived last"
                + (replaced.by().version().compareTo(replaced.held().version()) < 0
                        ? " but had an older version"
                        : "");
    }

    private Optional<Stamp> stamp(Fact.Written write) {
        return story.all(Copy.Stamped.class)
                .map(Copy.Stamped::stamp)
                .filter(stamp -> stamp.version().equals(write.version()))
                .findFirst();
    }

    private String won(Stamp winner, Stamp loser) {
        String noun = VersionSentences.noun(winner);
        String write = new VersionSentences(say).write(winner);
        boolean overwrites = VersionConflicts.overwrites(loser.command());
        if (!overwrites && !faults.needsClock()) {
            return say.name(winner.node()) + " executed " + write + " on a copy without it"
                    + (story.all(Path.Messages.class)
                                    .allMatch(some -> some.to().contains(winner.node()))
                            ? faults.obstacle()
                            : "")
                    + ", and the last writer's value replaces the whole object";
        } else if (winner.version().position() == loser.version().position()) {
            return write + " had the same " + noun + ", " + winner.text(winner)
                    + ", and won the tie";
        }
        boolean earlier = winner.atNanos() < loser.atNanos();
        String result = say.name(winner.client()) + (earlier ? "'s earlier " : "'s ")
                + winner.command().text() + " had the greater " + noun + " and won";
        Stamp wrong = winner.errorNanos() > -loser.errorNanos() ? winner : loser;
        if (earlier && winner.isTime() && winner.errorNanos() > loser.errorNanos()) {
            faults.mention(FaultType.CLOCK);
            return "the clock of " + say.name(wrong.node()) + " was " + wrong.error() + ", so "
                    + result;
        }
        return result;
    }

    private String merged(Copy.Merged merged) {
        return say.name(merged.message().to()) + " merged its copy with that of "
                + say.name(merged.message().from()) + ", which still had the item";
    }

    private String discarded(Copy.HintDiscarded discarded) {
        return "only stand-ins had it, as a hint" + faults.obstacle() + ", and "
                + say.name(discarded.node())
                + " discarded its hint before any replica had the write";
    }

    private Optional<String> siblings() {
        return story.first(Conclusion.Unexplained.class)
                .filter(odd -> odd.operation().value() instanceof Value.Siblings)
                .map(odd -> "the store keeps writes side by side if neither replaced the other");
    }

    /** How the replicas of a read relate to those of the write. */
    Optional<String> quorum() {
        return story.first(Step.Answered.class)
                .flatMap(answered -> story.all(Copy.Heard.class)
                        .filter(heard -> heard.operation().equals(answered.operation()))
                        .findFirst())
                .map(this::quorum);
    }

    private String quorum(Copy.Heard read) {
        List<NodeId> asked = HeldVersion.nodes(read.replicas());
        List<NodeId> current = HeldVersion.currentNodes(read.replicas());
        if (current.equals(asked) && read.change().command() instanceof Command.Remove) {
            return say.names(current)
                    + " had the removal, but merged with a version that still had the item";
        } else if (!current.isEmpty()) {
            return say.names(current) + " reported the write, but the result did not show it"
                    + faults.loweredGuarantee().orElse("");
        } else if (story.has(Conclusion.Diverged.class)) {
            return say.names(asked) + " missed the write" + faults.obstacle()
                    + ", and nothing repaired that before the read";
        }
        return story.first(Copy.Confirmed.class)
                .filter(write -> Collections.disjoint(write.replicas(), asked))
                .map(write -> disjoint(write, asked))
                .or(() -> story.first(Copy.Holders.class)
                        .filter(then -> !then.with().isEmpty())
                        .map(then -> partial(then, read)))
                .orElseGet(() -> "the read heard only " + say.names(asked)
                        + ", which lacked the write" + faults.obstacle());
    }

    private String disjoint(Copy.Confirmed write, List<NodeId> asked) {
        String sets = "the write quorum of " + counted(write.replicas())
                + " and the read quorum of " + counted(asked) + " did not overlap";
        if (!write.hints().isEmpty()) {
            return sets + ", since a hint at " + say.names(write.hints()) + " counted as a replica";
        } else if (story.all(Step.Stated.class)
                .anyMatch(one -> one.noted().fact() instanceof Fact.Ring)) {
            return sets + ", since the ring of replicas was changed";
        }
        return sets
                + faults.loweredGuarantee()
                        .orElseGet(() -> " (R + W ≤ N)" + faults.obstacleMeanwhile());
    }

    private String partial(Copy.Holders then, Copy.Heard read) {
        String asked = say.names(HeldVersion.nodes(read.replicas()));
        return "the write had reached only " + say.names(then.with()) + " so far"
                + story.all(Copy.Heard.class)
                        .filter(other -> other.atNanos() < read.atNanos())
                        .map(other -> HeldVersion.currentNodes(other.replicas()))
                        .filter(nodes -> !nodes.isEmpty())
                        .findFirst()
                        .map(nodes -> ": the first read heard of it from " + say.names(nodes)
                                + ", but the second read heard only " + asked)
                        .orElse(", and the read heard " + asked);
    }

    private String counted(List<NodeId> replicas) {
        return replicas.size()
                + (replicas.size() > NAMES_AT_MOST ? "" : " (" + say.names(replicas) + ")");
    }
}
