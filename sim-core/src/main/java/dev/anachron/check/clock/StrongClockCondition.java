package dev.anachron.check.clock;

import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.subject.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Strong Clock Condition (Babaoğlu and Marzullo, "Consistent global states of distributed
 * systems", 1993): a happened before b if, and only if, the time of a is less. Vector clocks
 * satisfy it. Lamport's clock satisfies, and promises, only the first half.
 */
public final class StrongClockCondition extends TraceChecker {
    public StrongClockCondition() {
        super(
                Promise.STRONG_CLOCK_CONDITION,
                "One event's logical time is less than another's just when it happened before it.");
    }

    @Override
    public Verdict check(Dossier run) {
        Happenings happenings = run.answer(Happenings.QUESTION);
        List<Happening> all = happenings.all();
        if (all.isEmpty()) {
            return ClockCondition.NOBODY_COUNTS;
        }
        Verdict breach = ClockCondition.breach(all);
        if (breach != null) {
            return breach;
        }
        long concurrent = 0;
        for (Happening happening : all) {
            for (List<Happening> others : happenings.byNode().values()) {
                Happening other = firstNotBefore(happening, others);
                if (other != null && other.time().isBefore(happening.time())) {
                    return lessButConcurrent(other, happening);
                }
                concurrent += other != null && !happening.time().isBefore(other.time()) ? 1 : 0;
            }
        }
        return concurrent == 0
                ? Verdict.untested(
                        "Nothing to judge: of any two events one happened before the other.")
                : Verdict.valid(
                        "Of " + all.size()
                                + " events, each has a greater time than those that happened before it, and than no other.");
    }

    /**
     * The first of another node's events that did not happen before this one; null if there is
     * none. Its later events need no check.
     */
    private static @Nullable Happening firstNotBefore(Happening happening, List<Happening> others) {
        int before = happening.past().getOrDefault(others.getFirst().node(), 0);
        boolean sameNode = others.getFirst().node().equals(happening.node());
        return sameNode || before == others.size() ? null : others.get(before);
    }

    private static Verdict lessButConcurrent(Happening less, Happening greater) {
        return Verdict.invalid(
                less.text() + ", did not happen before " + greater.text()
                        + ", nor did that happen before it: neither could know of the other. Its time is less all"
                        + " the same.",
                List.of(less.evidence(), greater.evidence()));
    }
}
