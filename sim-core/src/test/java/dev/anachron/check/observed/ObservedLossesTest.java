package dev.anachron.check.observed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.measure.LostWrites;
import dev.anachron.trace.Trace;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedLossesTest {
    /** n1 of two nodes acknowledges a write at 10 ms. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            it is read again         | c1 read x → 1 [900,901] from n1                                                                       | 100 n1 crashed; 200 n1 restarted | valid 0.0
            it is not read again     | c1 read x → 1 [20,21] from n1                                                                         | 100 n1 crashed; 200 n1 restarted | untested NaN
            its node forgets it      | c1 read x → nil [900,901] from n1                                                                     | 100 n1 crashed; 200 n1 restarted | invalid 1.0
            its node may be starting | c1 read x → nil [210,211] from n1                                                                     | 100 n1 crashed; 200 n1 restarted | unknown NaN
            its node takes writes    | c1 write y=1 [205,206] from n1; c1 read x → nil [210,211] from n1                                     | 100 n1 crashed; 200 n1 restarted | invalid 1.0
            it comes back            | c1 read x → nil [900,901] from n1; c1 read x → 1 [950,951] from n1                                    | 100 n1 crashed; 200 n1 restarted | valid 0.0
            it is overwritten later  | c1 read x → nil [900,901] from n1; c1 write x=2 [910,911] from n1; c1 read x → 2 [950,951] from n1    | 100 n1 crashed; 200 n1 restarted | invalid 1.0
            a write overlaps a read  | c2 write x=2 [899,903] from n1; c1 read x → nil [900,901] from n1; c1 read x → 2 [950,951] from n1    | 100 n1 crashed; 200 n1 restarted | invalid 1.0
            a write hides its fate   | c1 write x=2 [910,911] from n1; c1 read x → 2 [950,951] from n1                                       | 100 n1 crashed; 200 n1 restarted | untested NaN
            a sum is made up again   | c1 add y=1 → 1 [20,21] from n1; c1 add y=1 → 1 [890,891] from n1; c1 read y → 1 [900,901] from n1     | 100 n1 crashed; 200 n1 restarted | invalid 1.0
            the successor lacks it   | c1 read x → nil [900,901] from n2                                                                     | 100 n1 crashed                   | invalid 1.0
            two nodes lead           | c1 read x → 1 [1800,1801] from n1; c2 read x → nil [1900,1901] from n2                                | 1 n2 crashed; 200 n2 restarted   | unknown NaN
            a replica lags           | c1 read x → nil [900,901] from n2                                                                     |                                  | unknown NaN
            every node lacks it      | c1 read x → nil [1900,1901] from n2; c2 read x → nil [1990,1991] from n1                              |                                  | invalid 1.0
            facts show the copy      | c1 read x → nil [900,901] from n2                                                                     | 5 n1 apply 1@1 write x=1         | valid 0.0
            a node shows a later one | c1 read x → nil [1900,1901] from n2; c1 write x=2 [1950,1951] from n1; c1 read x → 2 [3000,3001] from n1 |                               | untested NaN
            an item is removed later | c1 insert y=1 [20,21] from n1; c1 read y → {} [1900,1901] from n2; c1 remove y=1 [1950,1951] from n1; c1 read y → {} [3000,3001] from n1 | | untested NaN
            facts deny the loss      | c1 read x → nil [900,901] from n1                                                                     | 5 n1 apply 1@1 write x=1         | invalid 1.0
            """)
    void readsDecideWhatIsLost(String what, String later, @Nullable String events, String answer) {
        Dossier run = new Dossier(
                HistoryText.parse("c1 write x=1 [0,10] v1@1 from n1\n" + later.replace("; ", "\n")),
                new Trace(
                        TraceText.parse(events == null ? "" : events.replace("; ", "\n"))
                                .events(),
                        "",
                        Shards.undivided(List.of(new NodeId("n1"), new NodeId("n2")))));

        Verdict verdict = new Durability().judge(run);

        assertThat((verdict.tested() ? verdict.status().text() : "untested") + " "
                        + new LostWrites().measure(run))
                .isEqualTo(answer);
    }
}
