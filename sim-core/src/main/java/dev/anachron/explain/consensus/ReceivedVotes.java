package dev.anachron.explain.consensus;

import dev.anachron.base.NodeId;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the votes that had reached a leader when it was elected. A vote that was lost or came later
 * elected no one.
 */
final class ReceivedVotes {
    private final Noted election;
    private final List<Noted> castVotes = new ArrayList<>();
    /**
     * By voter, the type of its first message to the candidate after its vote. Messages of that
     * type are taken to carry the vote.
     */
    private final Map<NodeId, String> voteTypes = new TreeMap<>();

    private final Set<Long> voteMessageIds = new TreeSet<>();
    private final Set<NodeId> heardVoters = new TreeSet<>();

    ReceivedVotes(Noted election) {
        this.election = election;
    }

    List<Noted> findIn(Trace trace) {
        trace.events().stream()
                .takeWhile(event -> event.atNanos() <= election.atNanos())
                .forEach(this::take);
        return castVotes.stream()
                .filter(vote -> heardVoters.contains(vote.node()))
                .toList();
    }

    private void take(TraceEvent event) {
        switch (event) {
            case Noted noted
            when noted.fact() instanceof Fact.Voted vote
                    && vote.candidate().equals(election.node())
                    && vote.epoch() == NodeFacts.epoch(election)
                    && !noted.node().equals(election.node()) -> castVotes.add(noted);
            case Sent sent when carriesVote(sent) -> voteMessageIds.add(sent.id());
            case Delivered got
            when voteMessageIds.contains(got.id()) && got.number() <= election.cause() ->
                heardVoters.add(got.from());
            default -> {}
        }
    }

    private boolean carriesVote(Sent sent) {
        String type = sent.message().type();
        return sent.to().equals(election.node())
                && castVotes.stream()
                        .anyMatch(vote ->
                                vote.node().equals(sent.from()) && vote.cause() <= sent.cause())
                && voteTypes.computeIfAbsent(sent.from(), voter -> type).equals(type);
    }
}
