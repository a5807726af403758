package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Phases.Phase;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the requests of one client show about one shard. A {@linkplain Deadline missed} request counts from its call to its
 * end. The rest of this class decides about the pauses between requests.
 *
 * <p>Rare requests are a sample, so each moment of a pause counts like the nearer request. That is right on average
 * for any rate, but a guess for a single outage. So an outage takes only the part of a pause in which nothing changed.
 */
final class ClientOutages {
    /** A client that fails again this soon has kept asking. */
    static final long PAUSE_NANOS = SimTime.SECOND;

    /** A client with a single operation is idle, and must not shorten the outages of others. */
    private static final Dossier.Question<Long> LAST_ANSWER_NANOS =
            run -> run.byClient().values().stream()
                    .filter(own -> own.size() > 1)
                    .flatMap(List::stream)
                    .filter(Operation::ok)
                    .mapToLong(Operation::returnedNanos)
                    .max()
                    .orElse(-1);

    /** The times without an answer. */
    final List<Interval> outages = new ArrayList<>();

    /** The parts of a workload's pauses that are nearest to a missed request. */
    final List<Interval> estimated = new ArrayList<>();

    private final Dossier part;
    private final List<Interval> down;
    private final Interval workload;

    /** Whether its mean pause outlasts the deadline, so that its requests miss some outages. */
    private final boolean sampled;

    /** The phases within which the client was answered in time, so that their conditions explain no outage. */
    private final BitSet harmless = new BitSet();

    /** A request, or the edge of the run if it has no operation. */
    private record Request(@Nullable Operation operation, Interval time, boolean missed) {
        boolean unanswered() {
            return missed && operation != null && !operation.ok();
        }
    }

    /** @param down the times in which no node was up */
    ClientOutages(NodeId client, List<Operation> operations, List<Interval> down, Dossier part) {
        this.part = part;
        this.down = down;
        this.workload = part.load().client(client).workload();
        // The time after the last call is no pause between requests.
        Interval asking = new Interval(
                        0,
                        operations.stream()
                                .mapToLong(Operation::invokedNanos)
                                .max()
                                .orElse(0))
                .within(workload);
        long busyNanos = operations.stream()
                .mapToLong(one -> asking.overlapNanos(one.invokedNanos(), one.returnedNanos()))
                .sum();
        this.sampled = (asking.nanos() - busyNanos) / Math.max(1, operations.size())
                >= Deadline.nanos(part);

        if (operations.stream().noneMatch(one -> Deadline.isMissed(one, part))) {
            return;
        }
        List<Request> requests = requests(operations);
        Phases phases = Phases.of(part);
        for (Request one : requests) {
            int at = phases.at(one.time.fromNanos());
            if (one.operation != null && !one.missed && at == phases.at(one.time.toNanos())) {
                harmless.set(at);
            }
        }
        for (int i = 1; i < requests.size(); i++) {
            Request before = requests.get(i - 1);
            Request next = requests.get(i);
            if (before.missed || next.missed) {
                pause(before, next);
            }
        }
        outages.removeIf(outage -> outage.nanos() <= 0);
    }

    /** The requests of an open client overlap. A failed one then ends at the next call, and a late one at a later one's answer. */
    private List<Request> requests(List<Operation> operations) {
        long callNanos = part.endNanos();
        long answerNanos = part.endNanos();
        List<Request> requests = new ArrayList<>();
        requests.add(new Request(null, new Interval(callNanos, callNanos), false));
        for (int i = operations.size() - 1; i >= 0; i--) {
            Operation one = operations.get(i);
            boolean missed =
                    Deadline.isMissed(one, part) || (i > 0 && waitsOn(operations.get(i - 1), one));
            if (missed || one.ok()) {
                long toNanos =
                        Math.min(one.returnedNanos(), one.ok() && missed ? answerNanos : callNanos);
                Interval time = new Interval(one.invokedNanos(), toNanos);
                requests.add(new Request(
                        one,
                        missed && one.ok() && !Deadline.isGiven(part)
                                ? withoutOwnRetry(time)
                                : time,
                        missed));
                callNanos = one.invokedNanos();
                answerNanos = one.ok() ? Math.min(answerNanos, one.returnedNanos()) : answerNanos;
            }
        }
        requests.add(new Request(null, new Interval(0, 0), false));
        Collections.reverse(requests);
        return requests;
    }

    /** Whether the request after a failed one was late, or answered only when the trouble had changed. */
    private boolean waitsOn(Operation before, Operation next) {
        Phases phases = Phases.of(part);
        int at = phases.at(next.invokedNanos());
        return !before.ok()
                && next.ok()
                && (next.latencyNanos() >= Deadline.nanos(part)
                        || (!phases.get(at).troubles().isEmpty()
                                && phases.at(next.returnedNanos()) > at));
    }

    /** Whether a phase has a trouble under which the client was not answered just before. */
    private boolean explains(int at) {
        Phases phases = Phases.of(part);
        int before = harmless.previousSetBit(at - 1);
        Set<Phases.Trouble> known =
                before < 0 ? Collections.emptySet() : phases.get(before).troubles();
        return !known.containsAll(phases.get(at).troubles());
    }

    /** After a short fault, a client waits for its own next retry rather than for the store. */
    private Interval withoutOwnRetry(Interval wait) {
        Phases phases = Phases.of(part);
        Interval troubled = wait.within(phases.troubleAround(wait));
        return troubled.nanos() > 0
                        && troubled.nanos() < Outages.NOTABLE_NANOS
                        && wait.nanos() - troubled.nanos() <= Deadline.nanos(part)
                        && phases.get(phases.at(troubled.toNanos() - 1)).hasFault()
                ? troubled
                : wait;
    }

    private void pause(Request before, Request next) {
        Interval pause = new Interval(
                before.time.toNanos(), Math.max(before.time.toNanos(), next.time.fromNanos()));
        long forwardNanos =
                before.unanswered() ? lastsUntil(before, pause, next) : pause.fromNanos();
        long backNanos = next.missed ? lastsSince(before, pause, next) : pause.toNanos();
        if (sampled && workload.overlapNanos(pause.fromNanos(), pause.toNanos()) > 0) {
            long middleNanos = before.operation == null
                    ? pause.fromNanos()
                    : next.operation == null
                            ? pause.toNanos()
                            : pause.fromNanos() + pause.nanos() / 2;
            estimate(before, new Interval(pause.fromNanos(), middleNanos));
            estimate(next, new Interval(middleNanos, pause.toNanos()));
            forwardNanos = next.missed ? forwardNanos : Math.min(forwardNanos, middleNanos);
            backNanos = before.missed ? backNanos : Math.max(backNanos, middleNanos);
        }
        if (before.unanswered()
                && next.missed
                && (pause.nanos() <= PAUSE_NANOS || forwardNanos >= backNanos)) {
            extend(next.time.toNanos());
            return;
        }
        if (before.unanswered()) {
            extend(forwardNanos);
        }
        if (next.missed) {
            long sinceNanos = outages.isEmpty()
                    ? backNanos
                    : Math.max(backNanos, outages.get(outages.size() - 1).toNanos());
            // A late answer on another connection does not shorten a request that gets none.
            if (next.unanswered()) {
                sinceNanos = Math.min(sinceNanos, next.time.fromNanos());
            }
            outages.add(new Interval(sinceNanos, Math.max(sinceNanos, next.time.toNanos())));
        }
    }

    /** The time without a running node is known exactly, and needs no estimate. */
    private void estimate(Request request, Interval nearest) {
        if (request.missed
                && !new Interval(request.time.fromNanos(), request.time.fromNanos() + 1)
                        .overlaps(down)) {
            estimated.add(nearest.within(workload));
        }
    }

    private void extend(long toNanos) {
        Interval last = outages.remove(outages.size() - 1);
        outages.add(new Interval(last.fromNanos(), Math.max(last.toNanos(), toNanos)));
    }

    /** Until something improves, unless the next request shows that these conditions were not the reason. */
    private long lastsUntil(Request failed, Interval pause, Request next) {
        Phases phases = Phases.of(part);
        int at = phases.at(failed.time.fromNanos());
        while (!explains(at) && phases.get(at).toNanos() < pause.fromNanos()) {
            at++;
        }
        Phase cause = phases.get(at);
        boolean explained = explains(at);
        while (phases.get(at).toNanos() < pause.toNanos()
                && phases.get(at + 1).isNoBetterThan(cause)) {
            at++;
        }
        long untilNanos = Math.max(
                pause.fromNanos(), Math.min(pause.toNanos(), phases.get(at).toNanos()));
        boolean refuted =
                next.operation != null && (untilNanos == pause.toNanos() || harmless.get(at));
        return !next.missed && (refuted || (!explained && !isLast(failed, next)))
                ? pause.fromNanos()
                : untilNanos;
    }

    /** Whether it went unanswered, and no client was answered afterwards. */
    private boolean isLast(Request failed, Request next) {
        return next.operation == null
                && !part.clientsOnly()
                && failed.time.nanos() >= Deadline.nanos(part)
                && part.answer(LAST_ANSWER_NANOS) < failed.time.toNanos();
    }

    /** Since the conditions began, unless the client was answered under them. */
    private long lastsSince(Request before, Interval pause, Request missed) {
        Phases phases = Phases.of(part);
        int at = phases.at(missed.time.fromNanos());
        Phase cause = phases.get(at);
        boolean explained = explains(at);
        while (phases.get(at).fromNanos() > pause.fromNanos()
                && at > 0
                && phases.get(at - 1).isNoBetterThan(cause)) {
            at--;
        }
        long sinceNanos = phases.get(at).fromNanos();
        boolean answered = missed.operation != null
                && missed.operation.ok()
                && missed.operation.returnedNanos() < cause.toNanos();
        return !explained || answered || sinceNanos < before.time.fromNanos()
                ? pause.toNanos()
                : Math.max(sinceNanos, pause.fromNanos());
    }
}
