package dev.anachron.run.blame;

import dev.anachron.engine.Run;
import dev.anachron.explain.Causes;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.blame.Counterfactual.Answer;
import dev.anachron.spi.Protocol;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the faults that the violations with stories need, as {@link Blaming} does. All of them share the repeated runs. */
public final class StoryCauses {
    /** With more disturbances, or in longer runs, the search would take too long. Then the causes stay unknown. */
    private static final int DISTURBANCES_AT_MOST = 16;

    private static final long EVENTS_AT_MOST = 2_000_000;
    private static final long RUNS_AT_MOST = 60;

    private StoryCauses() {}

    /** Adds the causes of each violation with a story, if they can be found quickly. */
    public static Judged of(Judged judged) {
        List<Finding> told = judged.explained();
        Disturbed disturbed = Disturbed.of(judged);
        Run run = judged.run();
        long runs = Math.min(RUNS_AT_MOST, EVENTS_AT_MOST / Math.max(1, run.events()));
        boolean repeats = judged.variant().setup().cluster().protocol().repeatability()
                != Protocol.Repeatability.NONE;
        if (!repeats
                || told.isEmpty()
                || disturbed.size() > DISTURBANCES_AT_MOST
                || disturbed.size() >= runs) {
            return judged;
        }
        List<Counterfactual> questions = told.stream()
                .map(finding -> Counterfactual.of(finding, judged, disturbed))
                .toList();
        Map<BitSet, List<Answer>> answers = new ConcurrentHashMap<>();
        Map<String, Causes> found = new LinkedHashMap<>();
        for (int i = 0; i < told.size(); i++) {
            int question = i;
            MinimalFaultSets sets = new MinimalFaultSets(
                    disturbed.size(),
                    kept -> {
                        if (!answers.containsKey(kept)) {
                            answers.put(
                                    (BitSet) kept.clone(),
                                    Counterfactual.of(questions, disturbed.with(kept)));
                        }
                        return Objects.requireNonNull(answers.get(kept)).get(question);
                    },
                    runs);
            found.put(
                    told.get(i).checker(),
                    new Causes(
                            sets.enough.stream().map(disturbed::way).toList(),
                            sets.complete,
                            run::hadEffect,
                            run::planned));
        }
        return judged.with(found);
    }
}
