package dev.anachron.explain.text;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the faults that other runs have confirmed as the cause of a story. */
record FaultSummary(Notation say) implements Summary {
    private static final int FAULTS_AT_MOST = 3;

    @Override
    public Optional<String> outcome(List<Claim> story) {
        return Optional.empty();
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        return Optional.of(faults(story))
                .filter(faults -> !faults.isEmpty())
                .map(Enumerations::all);
    }

    /** A clause about a mechanism, with the faults that led to it in a further sentence. */
    String appendedTo(String mechanism, Claims story) {
        return new CopyFaultSummary(say, story).withOthers(mechanism);
    }

    private static Stream<Conclusion.Cause.Way> way(Claims story) {
        return story.all(Conclusion.Cause.class)
                .flatMap(cause -> cause.ways().stream().limit(1));
    }

    private List<String> faults(Claims story) {
        List<String> all = way(story)
                .flatMap(way -> Stream.concat(
                        way.clocks().stream()
                                .map(node -> "the clock of " + say.name(node) + " was wrong"),
                        way.faults().stream().map(this::clause)))
                .distinct()
                .toList();
        return all.size() <= FAULTS_AT_MOST
                ? all
                : List.of(all.get(0), all.get(1), "further faults struck");
    }

    private String clause(FaultChanged strike) {
        List<NodeId> parties = strike.description().parties();
        String who = parties.isEmpty() ? "a node" : say.names(parties);
        String was = Notation.were(Math.max(1, parties.size()));
        return switch (strike.description().type()) {
            case PARTITION -> "the network was split";
            case LOSS -> "messages were lost";
            case DELAY -> "messages were delayed";
            case JAM, HOLD -> "messages were held back";
            case REORDERING -> "messages overtook each other";
            case DUPLICATION -> "messages arrived more than once";
            case CORRUPTION -> "messages were corrupted";
            case BANDWIDTH -> "the bandwidth was limited";
            case SPARING -> "some messages were spared by the other faults";
            case CRASH, EXCEPTION -> who + " crashed";
            case POWER_CUT -> who + " lost power";
            case RESTART -> who + " restarted";
            case ROLLING_RESTART -> "nodes restarted one after another";
            case UPGRADE -> "nodes were upgraded";
            case PAUSE -> who + was + " paused";
            case GARBAGE_COLLECTION -> who + " paused for garbage collection";
            case SLOWNESS -> who + was + " slow";
            case FAILOVERS -> "leaders failed one after another";
            case TIMEOUT -> who + " timed out early";
            case DISK -> who + " had a faulty disk";
            case CLOCK -> who + " had a wrong clock";
            case BYZANTINE -> who + " broke the protocol on purpose";
            case TRANSFER -> "the leader was asked to hand over";
            case MEMBERSHIP, REMOVAL -> "a change of members began";
            case OTHER -> "a fault struck at " + SimTime.moment(strike.atNanos());
        };
    }
}
