package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Compares;
import dev.anachron.scenario.Expectation.Near;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.trace.Visibility;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scenarios {@code pbs} and {@code pbs-replicas} over many seeds. They have up to 100,000 probes a
 * variant, and their bands are as wide as chance makes them for so many. Here each seed has a few
 * thousand, and the band of each expectation follows from their number; all seeds together have
 * more than one run of the scenario, and there the bands are the scenario's own.
 * {@code -Danachron.seeds=200} tries so many.
 */
@Tag("long")
class ManyProbesTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 2);
    private static final long PROBES = 4_000;
    /** The share of reads or writes that is asked for. */
    private static final double TAIL = 0.999;

    /** So many standard deviations off is a share by chance once in 150,000 times. */
    private static final double DEVIATIONS = 4.5;

    /**
     * Of 4,000 probes 4 are beyond the tail's quantile; more than 16 are by chance once in a
     * million times.
     */
    private static final double RANKS = 12.0 / PROBES;

    static List<Variant> variants() throws Exception {
        List<Variant> variants = new ArrayList<>();
        for (String name : List.of("pbs", "pbs-replicas")) {
            variants.addAll(ScenarioLoader.load(
                            new Library().find(name),
                            new Overrides(List.of("duration=1s"), null, List.of()))
                    .scenario()
                    .variants());
        }
        return variants;
    }

    @ParameterizedTest
    @MethodSource("variants")
    void holdsOverSeeds(Variant variant) {
        Setup setup = few(variant.setup());
        List<String> wrong = new ArrayList<>();
        List<Together> together =
                variant.expectations().stream().map(Together::new).toList();
        for (long seed = 1; seed <= SEEDS; seed++) {
            long number = seed;
            Visibility seen = SecondLook.probed(Simulation.run(setup, seed), setup)
                    .trace()
                    .visibility();
            variant.expectations().stream()
                    .filter(expectation -> !isMet(expectation, seen))
                    .forEach(one -> wrong.add("seed " + number + ": " + one.text()));
            together.forEach(one -> one.add(seen));
        }
        if (SEEDS * PROBES > 100_000) {
            together.stream()
                    .filter(one -> !one.isMet())
                    .forEach(one -> wrong.add("all seeds together: " + one));
        }
        assertThat(wrong).as(variant.name()).isEmpty();
    }

    /** The probes of all seeds, as far as one expectation is about them. */
    private static final class Together {
        private final Expectation expectation;
        private final double low;
        private final double high;
        /**
         * Of shares: how many are fresh, or are not above the least and the greatest that is
         * allowed.
         */
        private double fresh;

        private double upToLow;
        private double upToHigh;

        Together(Expectation expectation) {
            this.expectation = expectation;
            double wanted = wanted(expectation);
            double tolerance = expectation.demand() instanceof Near near ? near.tolerance() : 0;
            this.low = wanted * (1 - tolerance);
            this.high = wanted * (1 + tolerance);
        }

        void add(Visibility seen) {
            if (isShare()) {
                fresh += number(expectation.subject().key(), 0, seen) / SEEDS;
            } else {
                upToLow += shareUpTo(low, seen) / SEEDS;
                upToHigh += shareUpTo(high, seen) / SEEDS;
            }
        }

        private boolean isShare() {
            return expectation.subject().key().startsWith("fresh-at");
        }

        /**
         * The quantile is within the band when not too many are below it, and enough up to its end.
         */
        boolean isMet() {
            return isShare()
                    ? low <= fresh && fresh <= high
                    : (low == 0 || upToLow <= TAIL) && upToHigh >= TAIL;
        }

        /** The greatest share whose quantile is not above that. */
        private double shareUpTo(double millis, Visibility seen) {
            double below = 0;
            double above = 1;
            if (number(expectation.subject().key(), above - TAIL, seen) <= millis) {
                return above;
            }
            while (above - below > 1e-7) {
                double middle = (below + above) / 2;
                if (number(expectation.subject().key(), middle - TAIL, seen) <= millis) {
                    below = middle;
                } else {
                    above = middle;
                }
            }
            return below;
        }

        @Override
        public String toString() {
            return expectation.text() + ": " + (isShare() ? fresh : upToLow + ".." + upToHigh);
        }
    }

    private static double wanted(Expectation expectation) {
        return expectation.demand() instanceof Near near
                ? near.value()
                : ((Compares) expectation.demand()).bound();
    }

    private static Setup few(Setup setup) {
        ClientPlan plan = setup.clients().get(0);
        ClientPlan fewer = new ClientPlan(
                plan.settings(), plan.workload(), plan.workloadSettings().with("trials", PROBES));
        return new Setup(
                setup.durationNanos(),
                setup.cluster(),
                setup.network(),
                List.of(fewer),
                List.of(),
                List.of());
    }

    /** A share may deviate, and a quantile's rank. */
    private static boolean isMet(Expectation expectation, Visibility seen) {
        String subject = expectation.subject().key();
        double wanted = wanted(expectation);
        if (subject.startsWith("fresh-at")) {
            double share = wanted / 100;
            return Math.abs(number(subject, 0, seen) - wanted) <= 100 * deviation(share);
        }
        return number(subject, -RANKS, seen) <= wanted; // it is no wonder when none is beyond it
    }

    private static double deviation(double share) {
        return DEVIATIONS * Math.sqrt(share * (1 - share) / PROBES);
    }

    private static double number(String subject, double ranks, Visibility seen) {
        double share = TAIL + ranks;
        return switch (subject) {
            case "fresh-at.0ms" -> 100 * seen.freshAt(0);
            case "fresh-after.p999" -> SimTime.toMillis(seen.freshAfterNanos(share));
            case "probe.read.p999" -> SimTime.toMillis(seen.readNanos(share));
            case "probe.write.p999" -> SimTime.toMillis(seen.writeNanos(share));
            default -> throw new IllegalArgumentException(subject);
        };
    }
}
