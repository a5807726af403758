package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A long run says how far it is. */
@Tag("long")
class ProgressTest {
    @Test
    void theTimeThatARunHasReachedIsTold() throws Exception {
        Loaded loaded = ScenarioLoader.load(
                new Library().find("dethroned-leader"),
                new Overrides(List.of(), null, List.of("local")));
        List<Long> told = new ArrayList<>();
        Progress progress = new Progress() {
            @Override
            public void reached(int index, int count, Scenario.Variant variant, long nanos) {
                told.add(nanos);
            }
        };
        List<Simulated> runs;
        try (TraceStores stores = TraceStores.temporary()) {
            runs = Runs.simulate(loaded.scenario(), Runs.Simulator.keeping(stores), progress);
        }
        assertThat(told).isSorted().hasSizeGreaterThan(1);
        assertThat(told.get(told.size() - 1))
                .isPositive()
                .isLessThan(runs.get(0).variant().setup().durationNanos());
    }
}
