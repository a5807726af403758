package dev.anachron.run.bounded;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.engine.Run;
import dev.anachron.report.NoStorms;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a run must keep. */
@FunctionalInterface
public interface Promises {
    /** Judges a run, which may have ended in a storm. */
    Assessment judge(Run run);

    /** Exactly these promises. */
    static Promises named(List<? extends Subject> promises) {
        return run -> {
            Map<Promise, Verdict> all = verdicts(promises, run);
            Map<Subject, Verdict> asked = new LinkedHashMap<>();
            promises.forEach(promise -> asked.put(promise, all.get(promise)));
            return new Assessment(run, asked);
        };
    }

    /** The verdicts of some checkers in the catalogue, and of those on which they depend. */
    static Map<Promise, Verdict> verdicts(List<? extends Subject> promises, Run run) {
        List<Promise> needed = Lattice.related(promises);
        List<Checker> checkers = NoStorms.withAllCheckers().stream()
                .filter(checker ->
                        promises.contains(checker.promise()) || needed.contains(checker.promise()))
                .toList();
        Dossier dossier = new Dossier(run.history(), run.trace());
        return NoStorms.qualified(CheckerRunner.judge(checkers, dossier), dossier);
    }
}
