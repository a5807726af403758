package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Level;
import dev.anachron.subject.Promise;
import dev.anachron.testing.SampleSize;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Where reads do not show in which order writes came, a level holds if it does in one of all
 * orders.
 */
@Tag("long")
class UnknownOrdersTest {
    private static final List<Promise> LEVELS =
            Isolation.MAP.levels().stream().map(Level::promise).toList();

    @Test
    void findsAnOrderIfThereIsOne() {
        Random random = new Random(3);
        int searched = 0;
        for (int i = 0; i < SampleSize.of(100, 1_500); i++) {
            Transactions history = SmallTransactionsTest.draw(random, random.nextInt(3) == 0);
            Anomalies anomalies = new Anomalies();
            ValueWriters writers = new ValueWriters(history);
            VersionChain versions = VersionChain.of(history, writers, anomalies);
            ReadSources reads = new ReadSources(history, writers, versions, anomalies);
            if (versions.allSure() || !anomalies.all().isEmpty()) {
                continue;
            }
            searched++;
            Map<Promise, Verdict> verdicts =
                    IsolationJudge.judge(history, LEVELS, IsolationJudge.BUDGET);
            for (Promise promise : LEVELS) {
                Isolation level = Isolation.of(promise);
                boolean fits = any(versions, versions.chain().clone(), 0, 0, order -> {
                    Graph graph = new Precedence(history, writers, order, reads).graph();
                    return new Ordering(history, reads, graph)
                                    .forbidden(level, IsolationJudge.BUDGET)
                            == null;
                });
                assertThat(Objects.requireNonNull(verdicts.get(promise)).status())
                        .as(() -> promise.key() + " of\n" + SmallTransactionsTest.text(history)
                                + Objects.requireNonNull(verdicts.get(promise)).reason())
                        .isEqualTo(fits ? Status.VALID : Status.INVALID);
            }
        }
        assertThat(searched).isGreaterThan(300);
    }

    /** Who allows too few steps learns that, and not that a level was broken or held. */
    @Tag("brief")
    @Test
    void aSearchThatEndsEarlyIsUndecided() {
        Transactions registers = new TransactionalStore(1, false, 2, 40).run(200, 8, -1);
        assertThat(judge(registers, Promise.SERIALIZABLE, 1_000))
                .isEqualTo(
                        Verdict.unknown(
                                "The history does not show in which order the writes came, and a search for"
                                        + " one that fits took more than 1000 steps; --budget gives it more."));
        Transactions lists = new TransactionalStore(1, true, 5, 40).run(300, 4, 240);
        assertThat(judge(lists, Promise.STRONG_SESSION_SNAPSHOT_ISOLATION, 1_000_000)
                        .status())
                .isEqualTo(Status.INVALID);
    }

    private static Verdict judge(Transactions history, Promise level, long budget) {
        return Objects.requireNonNull(
                IsolationJudge.judge(history, List.of(level), budget).get(level));
    }

    private interface Trial {
        boolean fits(VersionChain versions);
    }

    /** Goes through all orders of the loose versions, key by key. */
    private static boolean any(VersionChain versions, int[] chain, int key, int at, Trial test) {
        if (key == versions.keys()) {
            return test.fits(versions.arranged(chain.clone()));
        }
        int from = Math.max(at, versions.loose(key));
        if (from >= versions.end(key)) {
            return any(versions, chain, key + 1, 0, test);
        }
        for (int next = from; next < versions.end(key); next++) {
            swap(chain, from, next);
            boolean fits = any(versions, chain, key, from + 1, test);
            swap(chain, from, next);
            if (fits) {
                return true;
            }
        }
        return false;
    }

    private static void swap(int[] chain, int one, int other) {
        int kept = chain[one];
        chain[one] = chain[other];
        chain[other] = kept;
    }
}
