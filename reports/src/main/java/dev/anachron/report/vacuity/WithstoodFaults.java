package dev.anachron.report.vacuity;

import dev.anachron.report.FaultComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.scenario.Setup;

import java.util.List;

/**
 * Tells a good design from a run that tested nothing: a variant withstood its faults if they had no
 * effect there, but harmed another variant.
 */
public final class WithstoodFaults {
    private WithstoodFaults() {}

    /** What the comparison needs of a run. A sweep keeps it after it has closed the trace. */
    public record Seen(
            Setup setup,
            int faults,
            boolean hadEffect,
            boolean hadTargets,
            List<Harm> harms,
            boolean outage) {
        public static Seen of(Judged judged) {
            return new Seen(
                    judged.setup(),
                    judged.faults().size(),
                    !judged.run().vacuous(),
                    judged.faults().stream().allMatch(fault -> fault.nobody().isEmpty()),
                    Harm.of(judged),
                    LongestOutage.isNotable(judged));
        }

        /** @param partial whether some variants did not run */
        public FaultComparison among(List<Seen> all, boolean partial) {
            // A fault that found no target tested nothing.
            if (hadEffect || !hadTargets) {
                return FaultComparison.NONE;
            } else if (all.stream().anyMatch(this::wasSparedUnlike)) {
                return FaultComparison.WITHSTOOD;
            }
            return partial ? FaultComparison.OPEN : FaultComparison.NONE;
        }

        private boolean wasSparedUnlike(Seen other) {
            // With other steps or less time, the faults may simply have missed the requests.
            return setup.faults().equals(other.setup.faults())
                    && setup.script().equals(other.setup.script())
                    && setup.durationNanos() == other.setup.durationNanos()
                    && other.faults == faults
                    && other.hadEffect
                    && (!harms.containsAll(other.harms) || (other.outage && !outage));
        }
    }

    /**
     * The variants of one scenario and seed, with those marked that withstood their faults or may
     * have.
     *
     * @param selected whether a command chose them from the scenario's variants
     */
    public static List<Judged> mark(List<Judged> variants, boolean selected) {
        if (variants.stream().noneMatch(variant -> variant.run().vacuous())) {
            return variants;
        }
        List<Seen> all = variants.stream().map(Seen::of).toList();
        return variants.stream()
                .map(variant -> variant.compared(Seen.of(variant).among(all, selected)))
                .toList();
    }
}
