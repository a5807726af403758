package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.History;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectKindTest {
    private static History history(String lines) {
        return HistoryText.parse(lines.replace("; ", "\n"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a read x → nil [0,1]                          | Register[]
        a write x=1 [0,1]; a add x=1 [2,3] fail       | Register[]
        a add x=1 [0,1] info                          | Counter[resets=NONE, grows=true, deleted=false]
        a add x=1 [0,1]; a add x=-1 [2,3]             | Counter[resets=NONE, grows=false, deleted=false]
        a write x=1 [0,1]; a add x=1 [2,3]            | Counter[resets=WRITES, grows=false, deleted=false]
        a insert x=1 [0,1]; a remove x=1 [2,3]        | ItemSet[resets=NONE, grows=false]
        a insert x=1 [0,1]; a delete x [2,3]          | ItemSet[resets=DELETIONS, grows=false]
        a insert x=1 [0,1]; a add x=1 [2,3]           | Mixed[]
        """)
    void theChangesThatMayHaveHappenedDecide(String lines, String kind) {
        assertThat(Dossier.of(history(lines)).kind("x")).hasToString(kind);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a read x → 0 [0,1]; a read x → nil [100,101]; a add x=-1 [110,111]   | false
        a read x → nil [0,1]; a read x → 0 [100,101]; a add x=-1 [110,111]   | false
        a add x=5 [0,1]; a add x=-5 [2,3]; a read x → 0 [100,101]            | false
        a add x=5 [0,1]; a add x=-5 [2,3]; a read x → nil [100,101]          | true
        a add x=0 [0,1]; a read x → nil [100,101]                            | true
        a add x=-1 [0,1]; b add x=1 [0,9] info; a read x → nil [100,101]     | true
        """)
    void allCheckersTakeNilForZeroOnlyWhileNoAdditionIsDue(String lines, boolean wrong) {
        Dossier run = Dossier.ofClients(history(lines));
        List<Promise> promises = List.of(
                Promise.LINEARIZABLE, Promise.SEQUENTIAL, Promise.PRAM, Promise.READ_YOUR_WRITES);
        assertThat(Checkers.GENERAL.stream().filter(one -> promises.contains(one.promise())))
                .hasSameSizeAs(promises)
                .allSatisfy(one -> assertThat(one.check(run).status() == Status.INVALID)
                        .as(one.promise().key())
                        .isEqualTo(wrong));
        Checker lost = NothingLost.ofCounters(Set.of(SimTime.millis(100)));
        assertThat(lost.check(run).status() == Status.INVALID).isEqualTo(wrong);
        assertThat(Staleness.of(run).stream().anyMatch(ReadStaleness::stale)).isEqualTo(wrong);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a add x=5 [0,1]; a add x=-5 [2,3]; a delete x [4,5]; a read x → 0 [6,7]   | INVALID
        a add x=5 [0,1]; a add x=-5 [2,3]; a delete x [4,5]; a read x → nil [6,7] | VALID
        a write x=0 [0,1]; a delete x [2,3]; a read x → 0 [4,5]; a add x=1 [6,7]  | INVALID
        a read x → 0 [0,1]; a write x=3 [2,3]; a add x=1 [4,5]                    | VALID
        """)
    void aSumOfZeroDoesNotShowADeletion(String lines, Status status) {
        Dossier run = Dossier.ofClients(history(lines));
        assertThat(Checkers.GENERAL.stream().filter(one -> one.promise() == Promise.LINEARIZABLE))
                .singleElement()
                .satisfies(one -> assertThat(one.check(run).status()).isEqualTo(status));
    }
}
