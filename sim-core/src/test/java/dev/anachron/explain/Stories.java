package dev.anachron.explain;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.text.Narrator;

import java.util.List;

/** Stories in words, for tests that make no other runs. */
public final class Stories {
    private Stories() {}

    /** The story of a verdict, without the remark about its cause. */
    public static List<Evidence> of(String subject, Verdict verdict, Dossier run) {
        return of(subject, verdict, run, Causes.UNKNOWN);
    }

    public static List<Evidence> of(String subject, Verdict verdict, Dossier run, Causes causes) {
        return new Narrator(run)
                .sentences(Explanation.of(subject, verdict, run, causes).stream()
                        .filter(claim -> !(claim instanceof Conclusion.Cause))
                        .toList());
    }
}
