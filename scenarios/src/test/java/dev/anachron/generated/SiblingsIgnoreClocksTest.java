package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;
import static dev.anachron.generated.StalenessByValuesTest.quorum;
import static dev.anachron.generated.StalenessByValuesTest.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.load.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vector clocks ignore time, so the staleness of their reads must, too. */
@Tag("long")
class SiblingsIgnoreClocksTest {
    private static final List<Object> SIDES = List.of(
            map("name", "c1", "sees", "n1"),
            map("name", "c2", "sees", "n2"),
            map("name", "c3", "sees", "n3"));

    @Test
    void clocksChangeNoStalenessOfSiblings() throws InvalidScenarioException {
        int staleReads = 0;
        for (int seed = 0; seed < 150; seed++) {
            Document script = script(new Random(seed));
            List<List<String>> results = new ArrayList<>();
            for (String fast : List.of("n1", "n2", "n3")) {
                Map<String, Object> cluster = quorum(seed % 2 == 0 ? "dotted" : "vector-clock");
                cluster.putAll(map("nodes", 3, "clocks", map(fast, map("offset", "1s"))));
                Dossier run = Judges.run(script.with("cluster", cluster).with("clients", SIDES))
                        .judged()
                        .dossier();
                if (!(run.kind("x") instanceof ObjectKind.Counter)) {
                    results.add(Staleness.of(run).stream()
                            .filter(ReadStaleness::stale)
                            .map(one -> one.read().id() + " by " + one.staleNanos())
                            .toList());
                }
            }
            assertThat(results.stream().distinct()).as(script.yaml()).hasSizeLessThan(2);
            staleReads += results.isEmpty() ? 0 : results.get(0).size();
        }
        assertThat(staleReads).isGreaterThan(20);
    }
}
