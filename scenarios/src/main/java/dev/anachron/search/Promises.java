package dev.anachron.search;

import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario.Variant;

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
            Map<String, Verdict> all = Judgement.verdicts(names, run);
            Map<String, Verdict> asked = new LinkedHashMap<>();
            names.forEach(name -> asked.put(name, all.get(name)));
            return new Assessment(run, asked, null, null);
        };
    }

    /** All promises that apply to a variant, with its measures and expectations. */
    static Promises of(Variant variant) {
        return run -> {
            Judged judged = Judgement.inShort(
                    new Simulated(variant, SecondLook.probed(run, variant.setup())));
            return new Assessment(run, judged.verdicts(), null, judged);
        };
    }
}
