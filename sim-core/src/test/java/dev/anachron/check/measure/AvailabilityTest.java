package dev.anachron.check.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.trace.Trace;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityTest {
    /**
     * A run of two nodes and 10 s, in which c1 is answered at once at the start. Each step
     * represents a second, or its own duration.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a harmless crash         | c1 read x → nil [3000,3001]                                                          | 2000 n1 crashed; 7000 n1 restarted                  | 100 | 0
            no node is up            | c1 read x → nil [9000,9001]                                                          | 2000 n1 crashed; 3000 n2 paused; 7000 n1 restarted  | 33  | 4000
            the client gives up      | c1 read x [3000,4000] info; c1 read x → nil [9000,9001]                              | 2000 n1 crashed; 7000 n1 restarted                  | 67  | 1000
            the client waits         | c1 read x → nil [3000,7001]                                                          | 2000 n1 crashed; 7000 n1 restarted                  | 20  | 4001
            a short wait             | c1 read x → nil [2100,2301]                                                          | 2000 n1 crashed; 2300 n1 restarted                  | 50  | 201
            another client is idle   | c1 read x → nil [3000,7001]; c2 read x → nil [900,901]; c2 read x → nil [9000,9001]  | 2000 n1 crashed; 7000 n1 restarted                  | 43  | 4001
            another client is served | c1 read x → nil [3000,7001]; c2 read x → nil [3000,3001]; c2 read x → nil [3999,4000] | 2000 n1 crashed; 7000 n1 restarted                 | 43  | 4001
            it never recovers        | c1 read x [3000,4000] info                                                           | 1 n1 leader 1                                       | 50  | 1000
            slow answers             | c1 read x → nil [3000,3140]; c1 read x → nil [4000,4140]                             | 2000 fault begins delay                             | 100 | 0
            very slow answers        | c1 read x → nil [3000,3900]; c1 read x → nil [4000,4900]                             | 2000 fault begins delay                             | 33  | 1900
            the run ends first       | c1 read x [9999,-] info                                                              | 1 n1 leader 1                                       | 100 | 0
            """)
    void bothNumbersComeFromTheSameOutages(
            String what, String operations, String events, long percent, double longestMillis) {
        Dossier run = new Dossier(
                HistoryText.parse("c1 read x → nil [10,11]\n" + operations.replace("; ", "\n")),
                new Trace(
                        TraceText.parse(events.replace("; ", "\n") + "\n10000 n9 resumed")
                                .events(),
                        "",
                        Shards.undivided(List.of(new NodeId("n1"), new NodeId("n2")))));

        assertThat(Math.round(100 * new Availability().measure(run))).isEqualTo(percent);
        assertThat(new UnavailableFor().measure(run)).isEqualTo(longestMillis);
    }
}
