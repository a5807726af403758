package dev.anachron.load.section;

import dev.anachron.base.SimTime;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.scenario.Setup.Cluster;

import java.util.Map;
import java.util.Set;

/**
 * Words the settings in which 0 is a code and no amount, for descriptions of a set-up:
 * {@code snapshot-every: 0} is shown as "never".
 */
final class ZeroCodes {
    private static final Set<String> ZEROS = Set.of("0", "0s", "0ms", "0us", "0ns");
    private static final String NEVER = "never";
    private static final String NO_LIMIT = "no limit";

    /** The keys are a protocol's name and that of its setting. */
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("cache gossip", NEVER),
            Map.entry("primary-backup degrade-after", NEVER),
            Map.entry("quorum anti-entropy", NEVER),
            Map.entry("quorum down-after", NEVER),
            Map.entry("quorum hint-expiry", NEVER),
            Map.entry("quorum hint-window", NO_LIMIT),
            Map.entry("quorum max-siblings", NO_LIMIT),
            Map.entry("quorum tombstone-expiry", NEVER),
            Map.entry("raft leaseholder", "the leader"),
            Map.entry("raft members", "all"),
            Map.entry("raft preferred", "none"),
            Map.entry("raft snapshot-every", NEVER));

    private ZeroCodes() {}

    /** What a setting amounts to, if it has this text; mostly the text itself. */
    static String effective(Cluster cluster, String setting, String text) {
        if (cluster.protocol() instanceof RaftProtocol && setting.equals("lease")) {
            // The length may be derived or written in any unit, and equal leases must read alike.
            return SimTime.span(RaftProtocol.leaseNanos(cluster.settings()));
        }
        return ZEROS.contains(text)
                ? WORDS.getOrDefault(cluster.protocol().name() + " " + setting, text)
                : text;
    }
}
