package dev.anachron.report;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.Outages;
import java.util.Comparator;
import java.util.Optional;

/** The outage that stories, cards and the titles of charts mention. Its length is the measure {@code unavailable-for}. */
public record LongestOutage(NodeId client, Interval time) {
    /** Empty if the store is not to blame for it: the cluster was starting, or the client was stopped or queued for a lock. */
    public static Optional<LongestOutage> of(Judged judged) {
        Interval window = judged.dossier().load().measuring().window();
        return Outages.of(judged.dossier()).byClient().entrySet().stream()
                .flatMap(client -> client.getValue().stream()
                        .map(time -> new LongestOutage(client.getKey(), time.within(window))))
                .filter(one -> one.time.nanos() > 0 && !one.isStartUp(judged))
                .max(Comparator.comparingLong(one -> one.time.nanos()))
                .filter(one -> !one.isOfStoppedClient(judged) && !queuesForLocks(judged));
    }

    /** Whether it took a second or half of the run, so that a good result must not hide it. */
    public static boolean isLong(Judged judged) {
        long leastNanos = Math.min(SimTime.SECOND, judged.run().simulatedNanos() / 2);
        return of(judged).filter(one -> one.time.nanos() >= leastNanos).isPresent();
    }

    /** Clients that queue for a lock are meant to wait. */
    public static boolean queuesForLocks(Judged judged) {
        return judged.run().history().operations().stream()
                .anyMatch(one -> one.ok() && one.command().locks());
    }

    private boolean isStartUp(Judged judged) {
        return judged.dossier().timeline().leaderships().stream()
                        .limit(1)
                        .anyMatch(first -> time.contains(first.fromNanos()))
                && time.nanos() < judged.run().simulatedNanos() / 4
                && judged.run().faults().stream()
                        .allMatch(
                                fault -> fault.atNanos() == 0 || fault.atNanos() > time.toNanos());
    }

    private boolean isOfStoppedClient(Judged judged) {
        return 2
                        * judged.dossier()
                                .timeline()
                                .stoppedNanos(client, time.fromNanos(), time.toNanos())
                > time.nanos();
    }
}
