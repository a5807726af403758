package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Faults;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.FaultType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Every kind of fault has an effect in a run, and a section in the manual. */
class EveryFaultTest {
    /** A fault as it is written, with its type and an effect that it must count. */
    record Example(String key, String argument, FaultType type, String effect) {
        static Example of(String row) {
            String[] cells = row.split(" *\\| *", -1);
            return new Example(cells[0], cells[1], FaultType.valueOf(cells[2]), cells[3]);
        }
    }

    private static final List<Example> EXAMPLES = """
            bandwidth       | { rate: 1KB/s }           | BANDWIDTH          | messagesQueued
            byzantine       | { on: n2, mute: true }    | BYZANTINE          | messagesMuted
            clock           | { on: n2, drift: -50% }   | CLOCK              | clockReadsOff
            corrupt         | { share: 50% }            | CORRUPTION         | messagesCorrupted
            crash           | n2                        | CRASH              | crashes
            delay           | { by: 20ms }              | DELAY              | messagesDelayed
            disk            | { on: all, stall: true }  | DISK               | writesStalled
            duplicate       | { share: 50% }            | DUPLICATION        | messagesDuplicated
            failovers       | { on: leader }            | FAILOVERS          | crashes
            gc              | { on: all, every: 50ms }  | GARBAGE_COLLECTION | messagesWaited
            hold            | { at-most: 1 }            | HOLD               | messagesHeld
            intercept       | { then: lose }            | LOSS               | messagesDropped
            jam             | { to: n2 }                | JAM                | messagesHeld
            loss            | { share: 50% }            | LOSS               | messagesDropped
            membership      | { add: n4 }               | MEMBERSHIP         | instructionsGiven
            membership      | { remove: n3 }            | REMOVAL            | instructionsGiven
            partition       | [[n1], [others]]          | PARTITION          | messagesDropped
            pause           | n2                        | PAUSE              | messagesWaited
            power-cut       | n2                        | POWER_CUT          | crashes
            reorder         | { share: 50% }            | REORDERING         | messagesHeldBack
            replay          | { share: 50% }            | DUPLICATION        | messagesDuplicated
            restart         | n2                        | RESTART            | restarts
            rolling-restart | { on: n2, down: 50ms }    | ROLLING_RESTART    | restarts
            slow            | { on: all }               | SLOWNESS           | handlersSlowed
            spare           | { within: 100us }         | SPARING            | messagesSpared
            timeout         | follower                  | TIMEOUT            | timersFired
            transfer        | follower                  | TRANSFER           | instructionsGiven
            upgrade         | { on: n2, version: new }  | UPGRADE            | crashes
            """.lines().map(Example::of).toList();

    @ParameterizedTest
    @FieldSource("EXAMPLES")
    void aFaultHasItsTypeAndItsEffect(Example example) throws InvalidScenarioException {
        String yaml = """
                duration: 1500ms
                cluster:
                  protocol: raft
                  nodes: 4
                  settings: { members: 3 }
                  versions: { new: { settings: { pre-vote: true } } }
                network: { latency: 5ms }
                clients: [{ name: c1, workload: register, think: 1ms }]
                faults: [{ at: 1s, %s: %s }]
                """.formatted(example.key(), example.argument());
        Setup setup = ScenarioLoader.load(new Source("fault.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .getFirst()
                .setup();

        FaultReport fault = Simulation.run(setup, 1).faults().getFirst();

        assertThat(fault.type()).isEqualTo(example.type());
        assertThat(fault.effects()).containsKey(example.effect());
        assertThat(Faults.ALL)
                .as("the timing of the kind agrees with the course of the type")
                .filteredOn(kind -> kind.name().equals(example.key()))
                .allMatch(kind -> kind.lasting() == example.type().lasts());
    }

    @Test
    void everyKindHasAnExample() {
        assertThat(Faults.ALL.stream().map(FaultKind::name))
                .as("each kind in Faults needs a row in EveryFaultTest.EXAMPLES")
                .isSubsetOf(EXAMPLES.stream().map(Example::key).toList());
    }

    @Test
    void everyTypeHasAnExample() {
        Set<FaultType> without =
                EnumSet.complementOf(EnumSet.of(FaultType.EXCEPTION, FaultType.OTHER));
        EXAMPLES.forEach(example -> without.remove(example.type()));

        assertThat(without)
                .as("each type needs a kind in Faults, and a row in EveryFaultTest.EXAMPLES")
                .isEmpty();
    }

    @Test
    void everyKindHasASectionInTheCatalogue() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/catalogue.md"));
        int start = page.indexOf("\n## Faults\n");
        String faults = page.substring(start, page.indexOf("\n## ", start + 1));

        assertThat(Faults.ALL.stream().map(FaultKind::name))
                .as("rewrite docs/reference/catalogue.md with CatalogueReferenceTest")
                .filteredOn(key -> !faults.contains("\n### `" + key + "`\n"))
                .isEmpty();
    }
}
