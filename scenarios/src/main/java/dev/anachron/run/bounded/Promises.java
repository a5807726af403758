package dev.anachron.run.bounded;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.engine.Run;
import dev.anachron.report.NoStorms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a run must keep. */
@FunctionalInterface
public interface Promises {
    /** Judges a run, which may have ended in a storm. */
    Assessment judge(Run run);

    /** The promises of the checkers with these names. */
    static Promises named(List<String> names) {
        return run -> {
            Map<String, Verdict> all = verdicts(names, run);
            Map<String, Verdict> asked = new LinkedHashMap<>();
            names.forEach(name -> asked.put(name, all.get(name)));
            return new Assessment(run, asked);
        };
    }

    /** The verdicts of some checkers in the catalogue, and of those on which they depend. */
    static Map<String, Verdict> verdicts(List<String> names, Run run) {
        List<String> needed = Lattice.related(names);
        List<Checker> checkers = NoStorms.withAllCheckers().stream()
                .filter(checker ->
                        names.contains(checker.name()) || needed.contains(checker.name()))
                .toList();
        Dossier dossier = new Dossier(run.history(), run.trace());
        return NoStorms.qualified(CheckerRunner.judge(checkers, dossier), dossier);
    }
}
