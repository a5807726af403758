package dev.anachron.load.section;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.register.RegisterWorkload;

/**
 * Gives notices about settings that are valid but probably spoil a run: a client's timeout too
 * short for a sloppy quorum, an election timeout without a range, or Raft messages too small for
 * the round trips and the load.
 */
public final class DistanceNotices {
    private DistanceNotices() {}

    /** @param written a valid variant */
    public static void find(Mapping written, Setup setup, Problems problems) {
        Setup.Cluster cluster = setup.cluster();
        long amongNodes = new DefaultTimeouts(setup).amongNodesNanos();
        Mapping given = written.section("cluster");
        noticeSmallMessages(given, setup, amongNodes, problems);
        noticeFixedTimeout(given, written.value("expect") != null, cluster, problems);
        int before = problems.notices().size();
        for (Mapping client : written.maps("clients")) {
            Setup.ClientPlan plan = UnusedSettings.plan(client, setup);
            if (plan != null && problems.notices().size() == before) {
                noticeLateStandIns(
                        client, plan.settings().timeoutNanos(), setup, amongNodes, problems);
            }
        }
    }

    /** A sloppy quorum helps only a client that is still waiting when the stand-ins answer. */
    private static void noticeLateStandIns(
            Mapping client, long timeoutNanos, Setup setup, long tripNanos, Problems problems) {
        Settings settings = setup.cluster().settings();
        if (!(setup.cluster().protocol() instanceof QuorumProtocol) || !settings.flag("sloppy")) {
            return;
        }
        long askedNanos = settings.duration(DefaultTimeouts.REPLICA_TIMEOUT);
        if (timeoutNanos <= SimTime.plus(askedNanos, tripNanos)) {
            problems.notice(
                    client.place(),
                    (client.find("timeout") == null ? "the default" : "the") + " 'timeout' of "
                            + SimTime.length(timeoutNanos)
                            + (timeoutNanos > askedNanos ? " may leave" : " leaves")
                            + " no time for stand-ins, which are asked after "
                            + SimTime.length(askedNanos)
                            + "; set a longer one, or a shorter '" + DefaultTimeouts.REPLICA_TIMEOUT
                            + "'");
        }
    }

    /** Raft needs random timeouts to end split votes (section 5.2 of its paper). */
    private static void noticeFixedTimeout(
            Mapping given, boolean expects, Setup.Cluster cluster, Problems problems) {
        String key = "election-timeout";
        Tree value = given.section("settings").value(key);
        // A file with expectations may show split votes on purpose.
        if (value != null
                && (!expects || value.place().line() == 0)
                && cluster.protocol().settings().stream()
                        .anyMatch(setting -> setting.name().equals(key)
                                && setting.kind() == Setting.Kind.DURATION_RANGE)
                && cluster.nodes().size() > 1
                && !Tree.textOf(value).contains("..")) {
            problems.notice(
                    value.place(),
                    "'" + key
                            + "' has no range, so nodes may time out together and never elect a leader;"
                            + " write for example 150ms..300ms, or under 'vary' [150ms..300ms, 300ms..600ms]");
        }
    }

    /**
     * Without pipelining, a follower of Raft gets one full message per round trip, and may fall
     * behind for ever.
     */
    private static void noticeSmallMessages(
            Tree cluster, Setup setup, long tripNanos, Problems problems) {
        Settings settings = setup.cluster().settings();
        if (!(setup.cluster().protocol() instanceof RaftProtocol raft)
                || settings.has("entries-per-message")
                || settings.flag("pipelining")
                || GroupCommit.isOn(raft, settings)) {
            return;
        }
        double most = RaftProtocol.ENTRIES_PER_MESSAGE * (double) SimTime.SECOND / tripNanos;
        double writes = setup.clients().stream()
                .mapToDouble(client -> writesPerSecond(client, setup))
                .sum();
        if (writes > most) {
            problems.notice(
                    cluster.place(),
                    "with the default 'entries-per-message', the farthest follower gets at most "
                            + Digits.grouped(Math.round(most))
                            + " entries per second, and clients may write more; set a greater one, or 'group-commit'");
        }
    }

    private static double writesPerSecond(Setup.ClientPlan client, Setup setup) {
        long latencyNanos = setup.network().topology().standard().typicalNanos();
        double perSecond = switch (client.settings().pace()) {
            case Pace.Rate rate -> rate.perSecond();
            case Pace.Think think -> SimTime.SECOND / (think.nanos() + 4.0 * latencyNanos);
            case Pace.Scripted _ -> 0;
        };
        boolean alsoReads = RegisterWorkload.KIND.equals(client.workload());
        return perSecond * (alsoReads ? 1 - client.workloadSettings().share("reads") : 1);
    }
}
