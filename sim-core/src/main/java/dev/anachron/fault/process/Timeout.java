package dev.anachron.fault.process;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * A timer fires now, before its time, so the process believes that it has waited.
 *
 * @param timer the first word of its description; empty for the one that is due first
 */
public record Timeout(List<String> targets, String timer) implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "timeout",
            "Lets a timer that is set fire at once, the one that is due first; at a follower of Raft that begins an"
                    + " election.",
            FaultKind.Shape.PARTIES,
            List.of(Setting.word(
                    "timer",
                    "Which one, by the first word that a transcript says of it, for example"
                            + " `Heartbeat`.")),
            FaultKind.Timing.INSTANT,
            arguments -> new Timeout(
                    arguments.targets(),
                    arguments.settings().has("timer") ? arguments.settings().word("timer") : ""));

    @Override
    public FaultType type() {
        return FaultType.TIMEOUT;
    }

    @Override
    public List<List<String>> sides() {
        return List.of(targets);
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> parties = Targets.resolve(world, targets);
        parties.forEach(party -> world.timeout(party, timer));
        String which = timer.isEmpty() ? "" : " of " + timer;
        String fired = timer.isEmpty() ? "The next timer" : "The timer " + timer;
        return Strike.instant("timeout" + which + " at " + Targets.text(parties), parties)
                .labelled("early timeout" + which + " at " + FaultWords.parties(parties))
                .withSentences(fired + " of " + NodeId.list(parties) + " fired early.", "");
    }
}
