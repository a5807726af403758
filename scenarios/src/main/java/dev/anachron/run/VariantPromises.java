package dev.anachron.run;

import dev.anachron.run.bounded.Assessment;
import dev.anachron.report.Judged;
import dev.anachron.engine.SecondLook;

import dev.anachron.engine.Run;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.run.bounded.Promises;

/** All promises that apply to a variant, with its measures and expectations. */
public record VariantPromises(Variant variant) implements Promises {
    @Override
    public Assessment judge(Run run) {
        Judged judged =
                Judgement.inShort(new Simulated(variant, SecondLook.probed(run, variant.setup())));
        return new Assessment(run, judged.verdicts(), null, judged);
    }
}
