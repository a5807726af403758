package dev.anachron.report.election;

import dev.anachron.report.Judged;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.InitialLogs;
import dev.anachron.subject.Trait;
import dev.anachron.trace.FaultType;

import java.util.List;

/** Decides whether a scenario stages its elections, that is, forces them in order to show them. */
public final class StagedElections {
    /** A first election and a split vote may come by themselves, even in a staged run. */
    private static final int UNFORCED_AT_MOST = 4;

    private StagedElections() {}

    /**
     * Whether the file stages Raft's elections: it gives logs, or fires timeouts for more than to
     * pick the leader of its script.
     */
    public static boolean areStaged(Judged judged) {
        return areForced(judged) && (hasGivenLogs(judged) || !onlyPickLeaders(judged));
    }

    /** Whether a file without a workload gives Raft its logs or fires its timeouts. */
    static boolean areForced(Judged judged) {
        Setup.Cluster cluster = judged.setup().cluster();
        return cluster.protocol().name().equals("raft")
                && !cluster.shards().divided()
                && !OfferedLoad.hasWorkload(judged)
                && (hasGivenLogs(judged) || !timeouts(judged).isEmpty());
    }

    /**
     * Whether the forced timeouts only choose the leader for a script about something else. They
     * must precede the script. Also, either a single timeout comes before all other faults, or many
     * attempts were not forced. The winner is ignored, since variants differ in exactly that.
     */
    private static boolean onlyPickLeaders(Judged judged) {
        Setup setup = judged.setup();

        List<Long> timeouts = timeouts(judged);
        long lastNanos = timeouts.stream().reduce(0L, Math::max);
        if (setup.script().isEmpty()
                || judged.asked().has(Trait.OF_ELECTIONS)
                || judged.operations().stream().anyMatch(step -> step.invokedNanos() < lastNanos)) {
            return false;
        }
        long faultsSoFar = judged.timeline().faults().stream()
                .filter(fault -> fault.fromNanos() <= lastNanos)
                .count();
        return (timeouts.size() == 1 && faultsSoFar == 1)
                || new VoteCounter(judged.dossier()).attempts().size() - timeouts.size()
                        > UNFORCED_AT_MOST;
    }

    /** The moment of each forced timeout, once for each of its nodes. */
    private static List<Long> timeouts(Judged judged) {
        return judged.timeline().faults().stream()
                .filter(fault -> fault.began().description().type() == FaultType.TIMEOUT)
                .flatMap(fault -> fault.began().description().parties().stream()
                        .map(node -> fault.fromNanos()))
                .toList();
    }

    public static boolean hasGivenLogs(Judged judged) {
        return !InitialLogs.of(judged.setup().cluster().settings()).isEmpty();
    }

    /** The attempts of a run in the order of time; none unless its elections are staged. */
    public static List<ElectionAttempt> attempts(Judged judged) {
        return areStaged(judged) ? new VoteCounter(judged.dossier()).attempts() : List.of();
    }
}
