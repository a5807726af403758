package dev.anachron.check.session;

import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.subject.Promise;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Monotonic reads (Terry and others, 1994): once a client has read a change, its later reads return
 * this change or a newer one. Judged by the versions of the values; reads without a known version
 * are skipped. In a history without any versions, judged by which change each read returned.
 */
public final class MonotonicReads extends AbstractChecker {
    private static final Dossier.Retained<SortedSet<Integer>> WENT_BACK =
            run -> run.parts().stream()
                    .flatMap(part -> BackwardReads.of(part).reads().stream())
                    .collect(Collectors.toCollection(TreeSet::new));

    public MonotonicReads() {
        super(
                Promise.MONOTONIC_READS,
                "A client never reads an older version of an object than it has read before.");
    }

    @Override
    public Verdict check(Dossier part) {
        return BackwardReads.of(part).verdict();
    }

    @Override
    public Verdict judge(Dossier run) {
        wentBack(run); // reports ask for it after the dossier has dropped the dependencies
        return super.judge(run);
    }

    /**
     * The numbers of all reads that went back, which the verdict counts; none unless it is
     * violated.
     */
    public static SortedSet<Integer> wentBack(Dossier run) {
        return run.answer(WENT_BACK);
    }
}
