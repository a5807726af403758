package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.subject.Family;

/** The longest queue of requests at any node. */
public final class LongestQueue extends AbstractMeasure {
    private static final Dossier.Retained<Integer> QUESTION =
            run -> run.trace().events().longestQueue();

    public LongestQueue() {
        super(
                "longest-queue",
                Family.NONE,
                MeasureWording.count(
                        "queued request(s)", "the longest queue at a node had # request(s)"),
                "How many requests of clients a node had not taken up, at most; those on their way count, too.");
    }

    @Override
    public double measure(Dossier run) {
        return of(run);
    }

    public static int of(Dossier run) {
        return run.answer(QUESTION);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Waits.longestOutage(run);
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        return new QueueGrowth().measure(run) > 0;
    }
}
