package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.Outages;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run without its idle faults has the same history and the same outages. */
class IdleFaultsTest {
    private static final int RUNS = Integer.getInteger("anachron.runs", 40);

    private static final List<String> FAULTS = List.of(
            "pause: n1",
            "pause: n3",
            "pause: [n2, n3]",
            "crash: n2",
            "power-cut: n1",
            "partition: [[n3], [n1, n2]]",
            "partition: [[n1], [n2]]",
            "partition: [[n1], [n3]]",
            "partition: [[n2, c2], [n1, n3, c1]]");

    private static final List<String> PACES = List.of(
            "rate: 2/s", "rate: 20/s", "think: 400ms", "rate: 5/s, retry: 50ms, timeout: 400ms");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quorum, settings: { down-after: 50ms }",
                "quorum, settings: { down-after: 50ms, read-quorum: 1, write-quorum: 3 }",
                "quorum, settings: { down-after: 100ms, replicas: 2, sloppy: true }",
                "primary-backup, settings: { replication: sync, ship-every: 300ms }",
                "raft"
            })
    void anIdleFaultChangesNothing(String protocol) throws Exception {
        int idleFaults = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            String yaml = scenario(protocol, new SplittableRandom(seed));
            Setup setup = Experiment.ofText(yaml).setup();
            Run run = Simulation.run(setup, seed);
            List<Integer> idle = run.faults().stream()
                    .filter(fault -> !fault.hadEffect())
                    .map(FaultReport::planned)
                    .toList();
            if (!idle.isEmpty()) {
                idleFaults++;
                Run without = Simulation.run(setup.withOnly(fault -> !idle.contains(fault)), seed);
                assertThat(results(without))
                        .as("seed %d without faults %s of%n%s", seed, idle, yaml)
                        .isEqualTo(results(run));
            }
        }
        assertThat(idleFaults).isGreaterThan(RUNS / 10);
    }

    private static String scenario(String protocol, SplittableRandom random) {
        String faults = Stream.generate(() -> "{ at: %dms, for: %dms, %s }"
                        .formatted(
                                random.nextInt(2500),
                                1 + random.nextInt(random.nextBoolean() ? 20 : 900),
                                FAULTS.get(random.nextInt(FAULTS.size()))))
                .limit(3)
                .collect(Collectors.joining(", "));
        return """
                duration: 3s
                cluster: { nodes: 3, protocol: %s }
                clients: [{ name: c, count: 2, workload: { register: { keys: 3 } }, %s }]
                faults: [%s]
                """.formatted(protocol, PACES.get(random.nextInt(PACES.size())), faults);
    }

    private static List<Object> results(Run run) {
        Dossier dossier = new Dossier(run.history(), run.trace());
        return List.of(
                Outages.measured(dossier),
                new Availability().measure(dossier),
                run.history().operations());
    }
}
