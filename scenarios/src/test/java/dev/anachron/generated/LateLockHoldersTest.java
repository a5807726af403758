package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.load.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Holders of a lock that retry and give up, which the general generator rarely draws. */
class LateLockHoldersTest {
    @Test
    void lostUpdatesAndRefusedWritesAreCountedExactly() throws InvalidScenarioException {
        double lost = 0;
        double refused = 0;
        for (int seed = 1; seed <= 120; seed++) {
            Document scenario = scenario(seed);
            Result result = Judges.run(scenario);
            Findings findings = new Findings();
            new LocksJudge().judge(result, findings);
            assertThat(findings.defects()).as(scenario.yaml()).isEmpty();
            // The history alone does not show these.
            Dossier clients = Dossier.ofClients(result.run().history());
            lost += result.judged().measure("lost-updates")
                    - Result.measure("lost-updates", clients);
            refused += result.judged().measure("refused-writes")
                    - Result.measure("refused-writes", clients);
        }
        assertThat(lost).isPositive();
        assertThat(refused).isPositive();
    }

    private static Document scenario(int seed) {
        Random random = new Random(seed);
        List<Object> faults = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Map<String, Object> fault = map("at", millis(random, 2000), "for", millis(random, 700));
            fault.putAll(
                    switch (random.nextInt(5)) {
                        case 0 -> map("pause", "c1");
                        case 1 -> map("hold", map("to", "c1"));
                        case 2 -> map("crash", "storage");
                        default -> map("hold", map("from", "c" + (1 + random.nextInt(2))));
                    });
            faults.add(fault);
        }
        List<Object> clients = new ArrayList<>();
        for (String name : List.of("c1", "c2", "c3")) {
            clients.add(map(
                    "name",
                    name,
                    "workload",
                    map("lock", map("work", "100ms", "check", false)),
                    "rate",
                    "40/s",
                    "timeout",
                    millis(random, 600),
                    "retry",
                    millis(random, 200)));
        }
        return new Document(map(
                "seed",
                seed,
                "duration",
                "3s",
                "cluster",
                map(
                        "protocol",
                        "lock",
                        "nodes",
                        List.of("lock", "storage"),
                        "settings",
                        map("lease", "150ms", "fencing", seed % 2 == 0 ? "none" : "token")),
                "network",
                map("latency", map("uniform", "2ms..40ms")),
                "clients",
                clients,
                "faults",
                faults));
    }

    private static String millis(Random random, int spread) {
        return 50 + random.nextInt(spread) + "ms";
    }
}
