package dev.anachron.picture.view.chart.messages;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Run.FaultReport;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * The part of a run that a picture of its messages can show, around the decisive moment: the
 * violation of a promise, or else the first fault. Without either, it begins with the first
 * message.
 */
record Extract(long fromNanos, long toNanos) {
    private static final int MESSAGES_AT_MOST = 60;

    /** The possible times on either side of the moment, the longest first. */
    private static final List<Long> MARGINS_NANOS = List.of(
            500 * SimTime.MILLI,
            200 * SimTime.MILLI,
            100 * SimTime.MILLI,
            50 * SimTime.MILLI,
            20 * SimTime.MILLI,
            10 * SimTime.MILLI,
            5 * SimTime.MILLI,
            2 * SimTime.MILLI,
            SimTime.MILLI);

    static Extract of(Judged judged) {
        return moment(judged)
                .map(at -> around(at, judged.run()))
                .orElseGet(() -> from(beginning(judged.run()), judged.run()));
    }

    private static Optional<Long> moment(Judged judged) {
        return judged.shown()
                .map(judged::brokenNanos)
                .or(() -> judged.run().faults().stream().findFirst().map(FaultReport::atNanos));
    }

    private static Extract around(long at, Run run) {
        long margin = margin(run, at, sent -> Math.abs(sent - at));
        return new Extract(Math.max(0, at - margin), Math.min(OverTime.endNanos(run), at + margin));
    }

    private static long beginning(Run run) {
        return run.trace().of(Sent.class).mapToLong(Sent::atNanos).findFirst().orElse(0);
    }

    private static Extract from(long at, Run run) {
        return new Extract(
                at, Math.min(OverTime.endNanos(run), at + margin(run, at, sent -> sent - at)));
    }

    /** The longest of these times with few enough messages. */
    private static long margin(Run run, long at, LongUnaryOperator off) {
        long widest = MARGINS_NANOS.get(0);
        long[] offs = run.trace()
                .of(Sent.class)
                .takeWhile(sent -> sent.atNanos() - at <= widest)
                .mapToLong(sent -> off.applyAsLong(sent.atNanos()))
                .filter(one -> one <= widest)
                .sorted()
                .toArray();
        return MARGINS_NANOS.stream()
                .filter(one -> offs.length <= MESSAGES_AT_MOST || offs[MESSAGES_AT_MOST] > one)
                .findFirst()
                .orElse(SimTime.MILLI);
    }

    boolean has(long atNanos) {
        return atNanos >= fromNanos && atNanos <= toNanos;
    }
}
