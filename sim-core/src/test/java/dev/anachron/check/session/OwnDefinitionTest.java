package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Value;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each session guarantee is violated only by what its own definition forbids. */
class OwnDefinitionTest {
    private static final List<Checker> GUARANTEES = List.of(
            new MonotonicReads(),
            new ReadYourWrites(),
            new MonotonicWrites(),
            new WritesFollowReads());

    /** One sign per guarantee: + holds, . holds untested, V is violated, ? is undecided. */
    private static String verdicts(String history) {
        return verdicts(HistoryText.inSequence(history));
    }

    private static String verdicts(History history) {
        Dossier run = Dossier.of(history);
        return GUARANTEES.stream()
                .map(checker -> checker.check(run))
                .map(verdict -> switch (verdict.status()) {
                    case VALID -> verdict.tested() ? "+" : ".";
                    case INVALID -> "V";
                    case UNKNOWN -> "?";
                })
                .collect(Collectors.joining());
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            ..V. | a add x=10; a add x=4; b read x → 4
            ..V. | a add x=10; a add x=-4; b read x → -4
            ..V. | a insert x=1; a insert x=2; b read x → {2}
            ..V. | a insert x=1; a insert x=2; a remove x=2; b read x → {2}
            ..V. | a append x=1; a append x=2; b read x → [2,1]
            ..V. | a append x=1; a append x=2; a append x=2; b read x → [2]
            ..V. | a append x='a'; a append x='ab'; b read x → 'ab'
            ..V. | a write x=5; a add x=1; b read x → 1
            ..V. | a enqueue x=1; a enqueue x=2; b read x → [2]
            .VV. | a insert x=1; a insert x=2; a read x → {2}
            .VV. | a append x=1; a append x=2; a read x → [2]
            .+V. | a append x=1; a append x=2; a read x → [2,1]
            .V+. | a write x=5; a add x=1; a read x → 5
            .V.. | a add x=3; b add x=4; a read x → 4
            V... | a insert x=1; b insert x=2; c read x → {1}; c read x → {2}
            V... | a add x=3; b add x=4; c read x → 3; c read x → 4
            V+.. | a add x=3; b add x=4; c add x=10; c read x → 13; c read x → 14
            V.+. | a insert x=1; a remove x=1; b read x → {1}; b read x → {}; b read x → {1}
            +.V. | a add x=10; a add x=4; b read x → 4; b read x → 14
            +... | a append x=1; b append x=2; c read x → [2]; c read x → [1,2]
            +... | a append x='a'; b append x='ab'; c read x → 'ab'; c read x → 'aba'
            ?... | a append x='a'; b append x='ab'; c read x → 'ab'; c read x → 'aab'
            V... | a append x='a'; b append x='ab'; c read x → 'a'; c read x → 'ab'
            ...V | a insert x=1; b read x → {1}; b insert x=2; c read x → {2}
            ...V | a insert x=1; b read x → {1}; b insert x=2; c remove x=3; d read x → {2}
            ..V? | a add x=1 → 1; a write y=1; b read y → 1; b read x → nil
            ..V+ | a insert x=1; a insert x=2; b read x → {2}; b write y=1; c read y → 1; c read x → {2}
            ..VV | a insert x=1; a insert x=2; b read x → {1,2}; b write y=1; c read y → 1; c read x → {2}
            ..V? | a add x=10; a add x=4; b read x → 4; b write y=1; c read y → 1; c read x → 4
            ..VV | a add x=4; a add x=10; b read x → 14; b write y=1; c read y → 1; c read x → 10
            VVVV | a add x=10; a add x=4; b read x → 5
            VVVV | a add x=10; a add x=4; b read x → 4; c read x → 5
            VVVV | a add x=1; a read x → 1; a add x=1; a read x → 3
            VVVV | a insert x=1; a remove x=1; b read x → {2}
            VVVV | a insert x=1; a remove x=1; b read x → {2}; b insert x=3
            VVVV | a append x=1; a append x=1; b read x → [1,1,1]
            """)
    void withoutVersions(String expected, String history) {
        assertThat(verdicts(history)).isEqualTo(expected);
    }

    @Test
    void aCartThatLostItsFirstItemInAFailover() {
        assertThat(verdicts("a insert x=1 v1@1; a insert x=2 v2@2; a read x → {2} v2@2"))
                .isEqualTo(".VV.");
    }

    @Test
    void versionsDoNotExcuseASumThatNoAdditionsGive() {
        assertThat(verdicts(
                        "a add x=2 v1@1; a read x → 2 v1@1; a add x=4 v2@1; a read x → 10 v2@1"))
                .isEqualTo("VVVV");
    }

    @Test
    void siblingsOfAListWereWritten() {
        History history = HistoryText.inSequence(
                "a append x=1; b append x=2; c read x → [1]; c read x → [2]");
        Operation read = history.operation(2);
        Value both =
                new Value.Siblings(List.of(read.value(), history.operation(3).value()));
        Operation answered = new Operation(
                read.id(),
                read.client(),
                read.process(),
                read.command(),
                read.invokedNanos(),
                read.returnedNanos(),
                read.outcome(),
                both,
                read.version(),
                read.position(),
                null);
        assertThat(verdicts(history.with(
                        List.of(history.operation(0), history.operation(1), answered))))
                .isEqualTo("????");
    }

    @Test
    void aLostAppendAmongTooManyToSearch() {
        String others = "b append x=1; c append x=2; d append x=3;".repeat(20);
        assertThat(verdicts(others + "a append x=4; a read x → [4]; a read x → [1]"))
                .startsWith("VV");
    }

    @Test
    void versionsThatDoNotGiveTheSumsProveNothing() {
        assertThat(verdicts(
                        "a add x=1 v1@1; b read x → 1 v1@1; b add x=10 v2@2; c read x → 10 v2@2"))
                .isEqualTo("...?");
    }

    @Test
    void aLostAdditionAmongMany() {
        assertThat(verdicts("a add x=1;" + "a add x=2; a add x=4;".repeat(30)
                        + "b read x → 62; b read x → 180"))
                .isEqualTo("+.V.");
    }
}
