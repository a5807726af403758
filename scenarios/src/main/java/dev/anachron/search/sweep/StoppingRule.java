package dev.anachron.search.sweep;

import dev.anachron.base.Digits;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Measure;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Spread;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Variables;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends a sweep early when the confidence intervals of its answer are narrow enough, as in {@code
 * --until 2%}. This is checked after fixed numbers of seeds, so the result does not depend on the
 * number of cores.
 *
 * @param half the greatest half width of a confidence interval; 0 to run all seeds
 * @param unit the unit of the measure, or {@code %}: percentage points of a share, or a percentage
 *     of any other mean
 */
public record StoppingRule(double half, String unit) {
    /** Never ends a sweep early. */
    public static final StoppingRule NEVER = new StoppingRule(0, "%");

    private static final long SEED_STEP_FOR_CHANCES = 100;
    private static final long SEED_STEP_FOR_MEANS = 10;

    /** Fewer seeds often all miss a rare event, and then agree on a wrong mean. */
    private static final long SEEDS_AT_LEAST = 50;

    /** This rule as an option of the command line, after a space; empty for {@link #NEVER}. */
    public String option() {
        return half == 0 ? "" : " --until " + Digits.plain(half, 6) + unit;
    }

    /** Whether its unit suits the variables. */
    public boolean fits(Variables variables) {
        return unit.equals("%") || Quantity.of(variables.about()).unit().equals(unit);
    }

    boolean reached(long seeds, Variables variables, List<Tally> tallies) {
        if (half <= 0) {
            return false;
        }
        long step = averagedMeasure(variables).isPresent()
                ? SEED_STEP_FOR_MEANS
                : SEED_STEP_FOR_CHANCES;
        return seeds % step == 0 && isPrecise(variables, tallies);
    }

    public boolean isPrecise(Variables variables, List<Tally> tallies) {
        Optional<Measure> averaged = averagedMeasure(variables);
        boolean chances = averaged.isEmpty() || (!variables.planned() && unit.equals("%"));
        return half == 0
                || tallies.stream()
                        .allMatch(tally -> tally.runs() >= SEEDS_AT_LEAST
                                && averaged.stream().allMatch(measure -> isNarrow(tally, measure))
                                && (!chances || isNarrow(tally, variables, averaged.isPresent())));
    }

    /**
     * The measure whose mean must be precise; empty if the question is how often something happens,
     * as with counted errors and no planned sweep.
     */
    private Optional<Measure> averagedMeasure(Variables variables) {
        return Optional.ofNullable(Quantity.of(variables.about()).measure())
                .filter(measure -> variables.planned()
                        || !unit.equals("%")
                        || !(measure instanceof CountedErrors));
    }

    /**
     * More seeds do not help a number that is missing or infinite, or that depends on the length of
     * an overloaded run.
     */
    private boolean isNarrow(Tally tally, Measure measure) {
        Spread spread = tally.measures().get(measure.key());
        if (spread == null || spread.endless() > 0 || tally.overloaded() == tally.runs()) {
            return true;
        }
        double fullScale =
                Double.isFinite(measure.most()) ? measure.most() : Math.abs(spread.mean());
        return spread.moments().half() <= (unit.equals("%") ? half / 100 * fullScale : half);
    }

    private boolean isNarrow(Tally tally, Variables variables, boolean onlyPromises) {
        return Stream.of(
                        tally.cell().expectations().stream().map(expected -> expected.subject()),
                        tally.violated().keySet().stream(),
                        Stream.of(variables.about()).filter(about -> variables.planned()))
                .flatMap(subjects -> subjects)
                .filter(subject -> !onlyPromises || Quantity.of(subject).isChance())
                .allMatch(promise -> tally.violated(promise).half() <= half / 100);
    }
}
