package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.fault.Faults;
import dev.anachron.load.Vocabulary;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Setting;
import dev.anachron.workload.Workloads;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An addition to the language that the generator cannot draw fails here. */
@Tag("long")
class GeneratorCoverageTest {
    private static final int SCENARIOS_AT_MOST = 20_000;

    /**
     * These scenarios have the rarest words. If the generator changes, the test only takes longer.
     */
    private static final int[] FIRST = {
        310, 351, 409, 430, 433, 443, 446, 508, 519, 722, 811, 1493, 1833, 2464, 4996
    };

    /**
     * Only programs serve these, and a scenario cannot name a program. MaelstromTest runs their
     * workloads.
     */
    private static final List<String> FOR_PROGRAMS =
            List.of("unique-ids", "generate", "kafka", "poll", "commit-offsets", "list-offsets");

    private final Set<String> missing = new TreeSet<>(Vocabulary.SYSTEMS);

    @Test
    void everyWordOfTheLanguageIsInAScenarioThatTheLoaderAccepts() {
        Vocabulary.KEYS.values().forEach(missing::addAll);
        Protocols.ALL.forEach(protocol -> declare(protocol.name(), protocol.settings()));
        Faults.ALL.forEach(fault -> declare(fault.name(), fault.settings()));
        Workloads.ALL.forEach(workload -> declare(workload.name(), workload.settings()));
        assertThat(Protocols.ALL)
                .as("protocols that serve what is left to programs")
                .noneMatch(one -> one.serves(Command.Generate.class))
                .noneMatch(one -> one.serves(LogRequest.class));
        FOR_PROGRAMS.forEach(missing::remove);
        IntStream.concat(IntStream.of(FIRST), IntStream.rangeClosed(1, SCENARIOS_AT_MOST))
                .takeWhile(number -> !missing.isEmpty())
                .mapToObj(ScenarioGenerator::numbered)
                .filter(scenario -> scenario.setup() != null)
                .forEach(scenario ->
                        List.of(scenario.yaml().split("[^\\w-]+")).forEach(missing::remove));
        assertThat(missing).isEmpty();
    }

    private void declare(String name, List<Setting> settings) {
        missing.add(name);
        settings.forEach(setting -> missing.add(setting.name()));
    }
}
