package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.audit.Audits;
import dev.anachron.audit.CureAuditor;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Audits the costs of cures. The scenario generator draws no variants, so these pairs are drawn
 * here.
 */
class CostsAreTrueTest {

    @Test
    void aCureIsChargedWithItsOwnOutage() throws Exception {
        Random random = new Random(3);
        Audits costs = new Audits();
        for (int seed = 1; seed <= (Sample.isExhaustive() ? 100 : 8); seed++) {
            String yaml = """
            duration: 3s
            seed: %d
            about: stale-reads
            cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, preferred-starts: true } }
            clients:
              - { name: a, workload: { register: { reads: 0%% } }, rate: 10/s, timeout: 200ms }
              - { name: b, workload: { register: { reads: 100%% } }, rate: 10/s, timeout: 200ms, sees: n1 }
            faults:
              - { at: 300ms, for: %dms, partition: [[n1, b], [n2, n3, a]] }
              - { at: 1800ms, for: %dms, pause: all }
            variants:
              local: { cluster.settings.reads: local, expect: { linearizable: violated } }
            """.formatted(
                            seed,
                            400 + random.nextInt(seed % 2 == 0 ? 1000 : 400),
                            (seed % 4 == 0 ? 1000 : 1) + random.nextInt(100));
            new CureAuditor(Shown.of(yaml).report(), costs.of(yaml)).audit();
        }
        assertThat(costs.wrong()).isEmpty();
        assertThat(costs.met()).containsKeys("cure, outage", "cure, free");
    }
}
