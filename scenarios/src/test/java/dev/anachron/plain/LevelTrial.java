package dev.anachron.plain;

import static dev.anachron.plain.ForwardedRequestsTest.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One level of a store with a leader, in three regions, with one fault or none. */
record LevelTrial(String settings, String clients, String promises, String fault) {

    private static final List<String> FAULTS = List.of(
            "",
            "{ at: 4s, for: 14s, crash: n1 }",
            "{ at: 4s, for: 3s, power-cut: [n1, n2, n3] }",
            "{ at: 4s, for: 14s, pause: n1 }",
            "{ at: 4s, for: 14s, partition: [[n1, ann], [n2, n3, ben]] }",
            "{ at: 4s, for: 14s, partition: [[n2, ben], [n1, n3, ann]] }",
            "{ at: 4s, crash: 'region:us' }");

    /**
     * Each row with each fault, for closed and open clients. The columns: settings; keys of both
     * clients; promises.
     */
    static Stream<LevelTrial> all(String levels) {
        return Case.rows(levels).stream()
                .flatMap(row -> FAULTS.stream()
                        .flatMap(fault -> Stream.of("think: 200ms", "rate: 4/s")
                                .map(pace -> new LevelTrial(
                                        row.get(0), row.get(1) + ", " + pace, row.get(2), fault))));
    }

    static String scenario(String system, String settings, String clients, String fault) {
        return """
            duration: 30s
            cluster: { system: %s, nodes: 3, settings: { %s } }
            network:
              latency: 1ms
              regions: { us: [n1, ann], eu: [n2, ben], asia: [n3] }
              between: { us-eu: 20ms, us-asia: 30ms, eu-asia: 40ms }
            clients:
              - { name: ann, %s }
              - { name: ben, sees: [n2], %3$s }
            faults: [%s]
            """.formatted(system, settings, clients, fault);
    }

    static double measure(String name, Run run) {
        return Measures.named(name).orElseThrow().measure(new Dossier(run.history(), run.trace()));
    }

    /** The run of each seed, once its promises are checked. */
    List<Run> checkedRuns(String system) throws Exception {
        Case one = Case.all(scenario(system, settings, clients, fault)).get(0);
        List<Run> runs = new ArrayList<>();
        for (long seed : Case.seeds()) {
            Run run = one.run(seed);
            for (String promise : promises.split(" ", -1)) {
                Verdict verdict = verdict(promise, run);
                assertThat(verdict.status())
                        .as("%s: %s", promise, verdict.reason())
                        .isEqualTo(Verdict.Status.VALID);
            }
            runs.add(run);
        }
        return runs;
    }
}
