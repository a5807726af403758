package dev.anachron.audit;

import dev.anachron.base.Interval;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.List;

/** Checks for how long nodes waited. */
record WaitAuditor(Trace trace) {

    /** Each node waited for a quarter of the stretch, and all together for most of it, unless no node led. */
    boolean fill(OutageClaim.Stretch stretch) {
        List<Interval> all = new ArrayList<>();
        for (Path wait : stretch.waits()) {
            if (wait instanceof Path.Leaderless) {
                all.add(new Interval(wait.atNanos(), wait.untilNanos()));
            } else if (wait instanceof Path.Waited waited) {
                if (waited.by().stream()
                        .anyMatch(node -> 4 * nanos(waited.times(node)) < stretch.nanos())) {
                    return false;
                }
                waited.spells().forEach(spell -> all.add(spell.time()));
            }
        }
        return all.stream()
                        .allMatch(one -> one.fromNanos() >= stretch.atNanos()
                                && one.toNanos() <= stretch.untilNanos())
                && (all.isEmpty() || 2 * nanos(all) > stretch.nanos());
    }

    private static long nanos(List<Interval> times) {
        return Interval.union(times).stream().mapToLong(Interval::nanos).sum();
    }

    /** The node had given this reason when the spell began, gave no other one, did not crash, and did not go on. */
    boolean lasted(Path.Spell spell, Path.Waited waited) {
        Interval time = spell.time();
        List<Reason> given = trace.reasons().stream()
                .filter(one -> one.kind() == Reason.Kind.WAITS
                        && one.node().equals(spell.node())
                        && waited.to().contains(one.party())
                        && one.atNanos() < time.toNanos())
                .toList();
        int first = (int) given.stream()
                        .filter(one -> one.atNanos() <= time.fromNanos())
                        .count()
                - 1;
        if (first < 0 || !waited.by().contains(spell.node()) || time.toNanos() > trace.endNanos()) {
            return false;
        }
        for (int i = first; i < given.size(); i++) {
            Reason reason = given.get(i);
            long untilNanos = i + 1 < given.size() ? given.get(i + 1).atNanos() : time.toNanos();
            if (untilNanos > reason.atNanos()
                    && (!reason.why().equals(waited.what()) || wentOn(reason, untilNanos))) {
                return false;
            }
        }
        return trace.of(ProcessChanged.class)
                .noneMatch(one -> one.node().equals(spell.node())
                        && one.change() == ProcessChanged.Change.CRASHED
                        && one.atNanos() > given.get(first).atNanos()
                        && one.atNanos() < time.toNanos());
    }

    /** Whether a transaction that waited for a lock or a decision took another step at that node. */
    private boolean wentOn(Reason reason, long untilNanos) {
        return trace.journal().stream()
                .filter(wait -> wait.cause() == reason.cause()
                        && wait.attempt().client().equals(reason.party())
                        && (wait.is(TransactionStep.Waited.class)
                                || wait.is(TransactionStep.Inquired.class)))
                .anyMatch(wait -> trace.journal().stream()
                        .anyMatch(next -> next.attempt().equals(wait.attempt())
                                && next.node().equals(wait.node())
                                && next.atNanos() > wait.atNanos()
                                && next.atNanos() < untilNanos));
    }
}
