package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hunt in a system tries the faults that the system accepts, and no others. */
class SystemHuntTest {

    @ParameterizedTest
    @CsvSource({
        "cosmos-db, BoundedStaleness, CLOCK, false",
        "cosmos-db, Strong,  CLOCK, true",
        "zookeeper, read,    DISK,  false",
        "redis,     master,  CRASH, true",
        "cassandra, QUORUM,  CRASH, true"
    })
    void aNamedFaultStrikesUnlessItIsRefused(
            String system, String level, RandomFaultKind kind, boolean strikes) {
        HuntedScenario hunted = new HuntedScenario(
                EditableScenario.of("""
                        name: t
                        duration: 1s
                        cluster: { system: %s, nodes: 5 }
                        clients: [{ name: c1, workload: register, rate: 5/s, consistency: %s }]
                        """.formatted(system, level)),
                new Scope(
                        List.of(kind, RandomFaultKind.PARTITION),
                        List.of(5),
                        List.of(),
                        List.of(),
                        Map.of(),
                        false));
        RandomStream random = RandomStream.root(1);
        Vocabulary vocabulary = new Vocabulary(hunted.calibration.vocabulary);
        List<RandomFault> tried = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            Experiment drawn = new FaultSampler(
                            Configuration.draw(hunted, random), vocabulary, random)
                    .fresh();
            assertThat(new ExperimentReader(hunted).setup(drawn).isPresent())
                    .isEqualTo(drawn.draft(hunted).setup().isPresent());
            assertThat(drawn.accepted(hunted).draft(hunted).setup()).isPresent();
            tried.addAll(drawn.accepted(hunted).faults());
        }
        assertThat(tried).anyMatch(fault -> fault.kind() == RandomFaultKind.PARTITION);
        assertThat(tried.stream().anyMatch(fault -> fault.kind() == kind)).isEqualTo(strikes);
    }

    @Test
    void aPromiseThatTheUserNamesMustSurviveACrash() {
        EditableScenario redis = EditableScenario.of("""
                name: t
                duration: 1s
                cluster: { system: redis, nodes: 5 }
                clients: [{ name: c1, workload: register, rate: 5/s }]
                faults: [{ at: 500ms, for: 100ms, crash: n1 }]
                """);
        HuntedScenario hunted = new HuntedScenario(
                redis,
                new Scope(List.of(), List.of(), List.of("durability"), List.of(), Map.of(), false));
        assertThat(Configuration.draw(hunted, RandomStream.root(1)).kinds())
                .contains(RandomFaultKind.CRASH);
        assertThat(hunted.requiredPromises.promises(redis.setup().orElseThrow()))
                .contains(Promise.DURABILITY);
    }
}
