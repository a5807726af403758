package dev.anachron.run;

import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.report.Judged;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.Promises;
import dev.anachron.scenario.Scenario.Variant;

import java.util.LinkedHashMap;

/** All promises that apply to a variant, with its measures and expectations. */
public record VariantPromises(Variant variant) implements Promises {
    @Override
    public Assessment judge(Run run) {
        // A search draws no pictures, so it can count the requests of all trials of a probe.
        Judged judged =
                Judgement.inShort(new Simulated(variant, SecondLook.probed(run, variant.setup())));
        return new Assessment(judged.run(), new LinkedHashMap<>(judged.verdicts()), null, judged);
    }
}
