package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that works passes, and one transaction that goes wrong among many is found. */
@Tag("long")
class HealthyStoreTest {
    @ParameterizedTest(name = "lists={0}, {1} keys, {2} clients")
    @CsvSource({"true, 5, 3", "true, 20, 10", "false, 5, 3", "false, 20, 10", "false, 20, 60"})
    void passesAndOneStaleSnapshotDoesNot(boolean lists, int keys, int clients) {
        assumeFalse(clients > 10 && Boolean.getBoolean("anachron.sample"), "not in the sample");
        int found = 0;
        for (int seed = 0; seed < 4; seed++) {
            Map<Promise, Verdict> healthy =
                    judge(new TransactionalStore(seed, lists, keys, 40).run(1_000, clients, -1));
            assertThat(healthy.values())
                    .allSatisfy(verdict -> assertThat(verdict.status())
                            .as(verdict.reason())
                            .isEqualTo(Status.VALID));
            Transactions history =
                    new TransactionalStore(seed, lists, keys, 40).run(1_000, clients, 500);
            Verdict strict =
                    Objects.requireNonNull(judge(history).get(Promise.STRICT_SERIALIZABLE));
            found += strict.status() == Status.INVALID ? 1 : 0;
        }
        assertThat(found).isGreaterThanOrEqualTo(3);
    }

    /** Many places where the order of writes has to be repaired, each by itself. */
    @Tag("brief")
    @Test
    void aLongHistoryOfRegistersPasses() {
        assertThat(judge(new TransactionalStore(1, false, 20, 40).run(20_000, 10, -1))
                        .values())
                .allSatisfy(verdict ->
                        assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Status.VALID));
    }

    /**
     * However old a snapshot is, two writes and the read that missed one of them are enough to
     * prove it.
     */
    @Brief(rows = 1)
    @ParameterizedTest(name = "lists={0}, {1} old")
    @CsvSource({"true, 40", "false, 40", "true, 700", "false, 700"})
    void aStaleSnapshotIsToldInShort(boolean lists, int old) {
        Transactions history = new TransactionalStore(1, lists, 5, old).run(1_000, 4, 800);
        Verdict strict = Objects.requireNonNull(
                IsolationJudge.judge(history, List.of(Promise.STRICT_SERIALIZABLE), 1_000_000)
                        .get(Promise.STRICT_SERIALIZABLE));
        assertThat(strict.status()).as(strict.reason()).isEqualTo(Status.INVALID);
        assertThat(strict.reason()).contains("stale read (G-single-");
        assertThat(strict.evidence()).hasSizeLessThanOrEqualTo(lists ? 2 : 3);
    }

    private static Map<Promise, Verdict> judge(Transactions history) {
        return IsolationJudge.judge(history, List.of(), IsolationJudge.BUDGET);
    }
}
