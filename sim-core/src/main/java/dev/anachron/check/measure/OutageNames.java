package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Outage.Kind;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;

import java.util.List;

/**
 * Classifies an outage of one client by what still worked meanwhile: it may concern only reads,
 * only writes, one shard or some keys.
 *
 * @param all all series of the client's requests
 */
record OutageNames(NodeId client, List<RequestSeries> all) {
    private static final long EDGE_NANOS = ClientDeadline.LEAST_NANOS;
    private static final Dossier.Question<RequestSeries> ALL_READS =
            part -> ofAll(part, Kind.READS);
    private static final Dossier.Question<RequestSeries> ALL_WRITES =
            part -> ofAll(part, Kind.WRITES);

    private static RequestSeries ofAll(Dossier part, Kind kind) {
        return new RequestSeries(
                part,
                kind,
                List.of(),
                part.history().operations().stream().filter(Operation::ok).toList());
    }

    /** @param missed the series that showed the outage */
    Outage name(RequestSeries missed, Interval whole) {
        Interval measured = whole.within(missed.part.load().measuring().window());
        Interval time = measured.nanos() > 0 ? measured : whole;
        boolean ofOneKind = missed.kind != Kind.ALL
                && all.stream()
                        .filter(other -> other.part.equals(missed.part)
                                && other.kind == missed.kind.other()
                                && other.replicas.equals(missed.replicas))
                        .anyMatch(other -> worked(other, time)
                                || (!other.missedIn(time) && workedForOthers(missed, time)));
        return new Outage(
                client,
                missed.part.shard().name(),
                whole,
                ofOneKind && missed.missedIn(whole) ? missed.kind : Kind.ALL,
                all.stream()
                        .anyMatch(other -> !other.part.equals(missed.part) && worked(other, time)),
                missed.replicas);
    }

    /**
     * Whether another series worked during the outage. If it missed requests too, answers at the
     * outage's edges do not count.
     */
    private static boolean worked(RequestSeries other, Interval time) {
        Interval inner = new Interval(time.fromNanos() + EDGE_NANOS, time.toNanos() - EDGE_NANOS);
        return other.workedIn(other.missedIn(time) ? inner : time);
    }

    private static boolean workedForOthers(RequestSeries missed, Interval time) {
        Interval early = firstHalf(time);
        return ofAllClients(missed.part, missed.kind.other()).workedIn(early)
                && !ofAllClients(missed.part, missed.kind).workedIn(early);
    }

    private static RequestSeries ofAllClients(Dossier part, Kind kind) {
        return part.answer(kind == Kind.READS ? ALL_READS : ALL_WRITES);
    }

    /**
     * Clients notice the end of an outage at different times, so its first half, after the onset,
     * shows best what else worked.
     */
    static Interval firstHalf(Interval time) {
        return new Interval(time.fromNanos() + EDGE_NANOS, time.fromNanos() + time.nanos() / 2);
    }
}
