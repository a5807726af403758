package dev.anachron.check.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
    /** A run of 100 ms; the outages of c1 in milliseconds. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        nothing fails            | c1 write x=1 [10,11]; c1 read x → 1 [90,91]                          | 1 n1 paused                         |
        nothing ever succeeds    | c1 write x=1 [10,20] info; c1 read x [60,70] fail                     | 1 n1 paused                         | 0-100
        the client asks late     | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 25 fault begins cut; 45 fault ends cut | 25-45
        it was answered before   | c1 write x=1 [26,27]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 25 fault begins cut; 45 fault ends cut | 30-40
        another one leads        | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 1 n1 leader 1; 25 n1 crashed; 48 n2 leader 2 | 25-48
        another leads meanwhile  | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 1 n1 leader 1; 25 fault begins cut; 60 n2 leader 2; 80 fault ends cut | 25-60
        there is no leader yet   | c1 write x=1 [10,20] info; c1 read x → 1 [90,91]                      | 50 n1 leader 1                      | 0-50
        it steps down            | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 1 n1 leader 1; 25 n1 follower 2; 45 n2 leader 2 | 25-45
        a node is paused         | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 25 n2 paused; 45 n2 resumed         | 25-45
        a node is down           | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 25 n2 crashed; 45 n2 restarted      | 25-45
        it gets worse            | c1 write x=1 [10,11]; c1 write x=2 [30,40] info; c1 read x → 2 [90,91] | 25 n2 crashed; 50 n3 crashed; 80 n2 restarted | 25-80
        without a reason         | c1 write x=1 [10,11]; c1 read x [30,32] fail; c1 read x → 1 [90,91]  | 1 n1 leader 1                       | 30-32
        one after the other      | c1 write x=1 [10,11]; c1 read x [30,32] fail; c1 read x [40,42] fail; c1 read x → 1 [90,91] | 1 n1 leader 1 | 30-42
        """)
    void anOutageIsWhereAnOperationWouldFail(
            String what, String operations, String trace, String outages) {
        Dossier run = new Dossier(
                HistoryText.parse(operations.replace("; ", "\n")),
                TraceText.parse(trace.replace("; ", "\n") + "\n100 n9 resumed"));
        String told = Outages.of(run).byClient().values().stream()
                .flatMap(client -> client.stream())
                .map(outage ->
                        outage.fromNanos() / SimTime.MILLI + "-" + outage.toNanos() / SimTime.MILLI)
                .collect(Collectors.joining(" "));
        assertThat(told).isEqualTo(outages == null ? "" : outages);
    }
}
