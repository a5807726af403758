package dev.anachron.load.section;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Targets;
import dev.anachron.fault.process.RollingRestart;
import dev.anachron.fault.process.Upgrade;
import dev.anachron.load.yaml.Problems;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Gives a notice if a rolling restart or an upgrade has no time for all its nodes before the fault
 * or the run ends.
 */
record RestartTurns(Setup setup, PlannedFault planned, SourcePosition place, Problems problems) {

    void check() {
        if (planned.fault() instanceof RollingRestart rolling) {
            List<String> nodes = nodes(rolling.targets());
            fits("the rolling restart", nodes, 0, rolling.everyNanos(), rolling.downNanos());
        } else if (planned.fault() instanceof Upgrade upgrade) {
            List<String> nodes = nodes(upgrade.targets());
            nodes = nodes.subList(0, upgrade.turns(nodes.size()));
            long everyNanos = upgrade.everyNanos();
            if (fits("the upgrade", nodes, 0, everyNanos, upgrade.downNanos())
                    && upgrade.backNanos() > 0) {
                fits("the way back", nodes, upgrade.backNanos(), everyNanos, upgrade.downNanos());
            }
        }
    }

    /** Returns whether all nodes are up again in time, and gives a notice if not. */
    private boolean fits(
            String what, List<String> nodes, long fromNanos, long everyNanos, long downNanos) {
        long runNanos = setup.durationNanos() - planned.atNanos();
        long faultNanos = Math.min(planned.forNanos(), planned.everyNanos());
        long stopNanos = fromNanos;
        for (int done = 0; done < nodes.size(); done++) {
            // The end of the fault starts a node that is down; the end of the run does not.
            boolean faultEnds = stopNanos >= faultNanos && faultNanos < runNanos;
            if (faultEnds || Math.min(SimTime.plus(stopNanos, downNanos), faultNanos) >= runNanos) {
                long endNanos = planned.atNanos() + Math.min(runNanos, faultNanos);
                problems.notice(
                        place,
                        what + " does not fit into the " + (faultEnds ? "fault" : "run")
                                + ", which ends at " + SimTime.span(endNanos) + ": "
                                + missed(nodes, done) + " not restarted by then");
                return false;
            }
            stopNanos = SimTime.plus(stopNanos, everyNanos);
        }
        return true;
    }

    private static String missed(List<String> nodes, int done) {
        List<String> rest = nodes.subList(done, nodes.size());
        String who = nodes.contains("")
                ? rest.size() + " of " + Counts.of(nodes.size(), "node")
                : NodeId.list(Parties.ids(rest));
        return who + (rest.size() == 1 ? " is" : " are");
    }

    /**
     * The names in the order of their turns; an empty one for each node that only the run
     * determines.
     */
    private List<String> nodes(List<String> targets) {
        List<String> all = Parties.names(setup.cluster().nodes());
        List<String> nodes = new ArrayList<>();
        for (String word : targets) {
            List<String> among = setup.cluster().shards().all().stream()
                    .filter(shard -> Targets.shard(word).equals(shard.name())
                            && !Targets.shard(word).isEmpty())
                    .findFirst()
                    .map(shard -> Parties.names(shard.nodes()))
                    .orElse(all);
            int minority = (among.size() - 1) / 2;
            List<String> targeted = switch (Targets.role(word)) {
                case "all", Targets.OTHERS -> among;
                case "leader", "primary", "one", Targets.FOLLOWER -> unknown(1);
                case "followers", "backups" -> unknown(among.size() - 1);
                case "minority" -> unknown(minority);
                case "majority" -> unknown(among.size() - minority);
                default -> List.of(word);
            };
            for (String node : targeted) {
                if (nodes.size() < all.size() && (node.isEmpty() || !nodes.contains(node))) {
                    nodes.add(node);
                }
            }
        }
        return nodes;
    }

    private static List<String> unknown(int count) {
        return Collections.nCopies(count, "");
    }
}
