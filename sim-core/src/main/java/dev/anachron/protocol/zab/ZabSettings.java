package dev.anachron.protocol.zab;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;

import java.util.Set;

/**
 * The settings of {@link ZabProtocol}, typed.
 *
 * @param heartbeatNanos between two pings of a leader
 * @param syncLimitNanos how long a leader or its quorum may be silent
 * @param connections whether nodes watch their connections
 * @param tickNanos the least time between two counts of a leader's quorum
 * @param finalizeWaitNanos how long a node that sees a quorum waits for a better vote
 * @param epochSize how many transactions an epoch has numbers for
 * @param sessionTimeoutNanos the silence after which a client's session ends; 0 if there are no
 *     sessions
 * @param deduplicates whether a repeated change is executed only once
 * @param bugs the broken rules
 */
record ZabSettings(
        long heartbeatNanos,
        long syncLimitNanos,
        boolean connections,
        long tickNanos,
        long finalizeWaitNanos,
        long epochSize,
        long sessionTimeoutNanos,
        boolean deduplicates,
        Set<Bug> bugs) {
    static ZabSettings of(Settings settings) {
        return new ZabSettings(
                settings.duration("heartbeat"),
                settings.duration("sync-limit"),
                settings.has("connections") && settings.flag("connections"),
                settings.duration("tick", 0),
                settings.duration("finalize-wait"),
                settings.number("epoch-size", Long.MAX_VALUE),
                settings.has(ZabProtocol.SESSION_TIMEOUT) ? negotiated(settings) : 0,
                !settings.has("deduplicate") || settings.flag("deduplicate"),
                Spelling.constants(Bug.class, settings.names("bugs")));
    }

    /** Programmer's guide, ZooKeeper sessions: a server grants between 2 and 20 ticks. */
    private static long negotiated(Settings settings) {
        long asked = settings.duration(ZabProtocol.SESSION_TIMEOUT);
        long tick = settings.duration("tick", 0);
        if (tick == 0) {
            return asked;
        }
        return asked / 20 >= tick ? 20 * tick : Math.max(asked, SimTime.plus(tick, tick));
    }
}
