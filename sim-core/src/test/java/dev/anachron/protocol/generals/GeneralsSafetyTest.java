package dev.anachron.protocol.generals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.invariant.Agreement;
import dev.anachron.check.invariant.InvariantChecker;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Theorem 1 of the paper: OM(m) keeps loyal generals together if there are more than 3m of them and
 * at most m traitors. Each seed is another way to lie. With {@code -Danachron.seeds=1000} over as
 * many.
 */
@Tag("long")
class GeneralsSafetyTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", SampleSize.of(3, 40));

    private static long broken(
            int generals, long depth, long traitors, boolean commander, String bug) {
        long broken = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Run run = Simulation.run(
                    Setups.of(new GeneralsProtocol(), generals)
                            .latency(Latency.lognormal(SimTime.millis(1), SimTime.millis(5)))
                            .set("depth", depth)
                            .set("round", SimTime.millis(50))
                            .set("traitors", traitors)
                            .set("disloyal-commander", commander)
                            .set("bugs", bug.isEmpty() ? List.of() : List.of(bug))
                            .registerClient("c1", 20, 0.5)
                            .seconds(2)
                            .build(),
                    seed);
            Status status = new InvariantChecker(new Agreement())
                    .check(new Dossier(run.history(), run.trace()))
                    .status();
            broken += status == Status.INVALID ? 1 : 0;
        }
        return broken;
    }

    @Brief(rows = 2)
    @ParameterizedTest(name = "{0} generals, OM({1}), {2} traitors, the commander among them: {3}")
    @CsvSource({
        "4, 1, 1, false",
        "4, 1, 1, true",
        "5, 1, 1, true",
        "7, 2, 2, false",
        "7, 2, 2, true",
    })
    void enoughGeneralsAgree(int generals, long depth, long traitors, boolean commander) {
        assertThat(broken(generals, depth, traitors, commander, "")).isZero();
    }

    @ParameterizedTest(name = "{0} generals, OM({1}), {2} traitors, the commander among them: {3}")
    @CsvSource({
        "3, 1, 1, false",
        "4, 0, 1, true",
        "7, 1, 2, true",
    })
    void tooFewOrTooHastyGeneralsDoNot(int generals, long depth, long traitors, boolean commander) {
        assertThat(broken(generals, depth, traitors, commander, "")).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"obey-at-once", "ties-for-commander"})
    void everyRuleIsNeeded(String bug) {
        assertThat(broken(4, 1, 1, true, bug)).isPositive();
    }
}
