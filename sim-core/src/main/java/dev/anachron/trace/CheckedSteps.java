package dev.anachron.trace;

import dev.anachron.spi.StepRule;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking the rules of single steps during a run.
 *
 * @param tests for each rule that was checked, the number of steps that could have broken it
 * @param broken in the order of time
 * @param contradiction facts that contradicted each other before a rule seemed broken, which ended
 *     the checks; null for none
 */
public record CheckedSteps(
        Map<StepRule, Long> tests,
        Map<StepRule, BrokenRule> broken,
        @Nullable BrokenRule contradiction) {
    /** No rule was checked. */
    public static final CheckedSteps NONE =
            new CheckedSteps(Collections.emptyMap(), Collections.emptyMap(), null);

    CheckedSteps asKeptIn(Events events) {
        Map<StepRule, BrokenRule> kept = new LinkedHashMap<>();
        broken.forEach((rule, step) -> kept.put(rule, step.asKeptIn(events)));
        return new CheckedSteps(
                tests, kept, contradiction == null ? null : contradiction.asKeptIn(events));
    }
}
