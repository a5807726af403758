package dev.anachron.explain;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.text.Narrator;
import dev.anachron.subject.Subject;

import java.util.List;

/** Stories in words, for tests that make no other runs. */
public final class Stories {
    private Stories() {}

    public static List<Evidence> of(Verdict verdict, Dossier run) {
        return new Narrator(run).sentences(Explanation.of(verdict, run));
    }

    /** The story of a number. */
    public static List<Evidence> of(Subject measure, Dossier run) {
        return of(Verdict.invalid("", List.of()).with(new Violation.Exceeded(measure)), run);
    }
}
