package dev.anachron.check.clock;

import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.subject.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Clock Condition (Lamport, 1978): if a happened before b, then the time of a is less. */
public final class ClockCondition extends TraceChecker {
    static final Verdict NOBODY_COUNTS =
            Verdict.untested("Nothing to judge: no node gives its events a logical time.");

    public ClockCondition() {
        super(
                Promise.CLOCK_CONDITION,
                "If one event happened before another, its logical time is less.");
    }

    @Override
    public Verdict check(Dossier run) {
        List<Happening> all = run.answer(Happenings.QUESTION).all();
        Verdict breach = breach(all);
        if (breach != null) {
            return breach;
        }
        return all.isEmpty()
                ? NOBODY_COUNTS
                : Verdict.validFor(
                        all.size(),
                        "event",
                        "has a greater time than whatever happened before it.");
    }

    /**
     * The first breach, or null. Comparing each event with its direct causes is enough, since the
     * order of times is transitive.
     */
    static @Nullable Verdict breach(List<Happening> all) {
        for (Happening happening : all) {
            for (Happening cause : happening.causes()) {
                if (!cause.time().isBefore(happening.time())) {
                    return Verdict.invalid(
                            cause.text() + ", happened before " + happening.text()
                                    + "; its time is not less.",
                            List.of(cause.evidence(), happening.evidence()));
                }
            }
        }
        return null;
    }
}
