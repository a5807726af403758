package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On registers with dozens of transactions, the levels without a search agree with their axioms,
 * written as matrices.
 */
@Tag("long")
class CommitOrderTest {
    private static final int SESSIONS = 4;
    private static final int KEYS = 12;

    /** By transaction: its session, the values that it read and those that it wrote, by key. */
    private record Drawn(int session, Map<Integer, Integer> reads, Map<Integer, Integer> writes) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read-atomic",
                "strong-session-read-atomic",
                "strong-session-transactional-causal"
            })
    void agreesWithTheAxioms(String name) {
        Isolation level = Isolation.of(SubjectNames.parse(name));
        Random random = new Random(5);
        int held = 0;
        int histories = 400;
        for (int i = 0; i < histories; i++) {
            List<Drawn> drawn = draw(random, 5 + random.nextInt(25), random.nextInt(250));
            boolean holds = holds(drawn, level);
            held += holds ? 1 : 0;
            Transactions history = history(drawn);
            Verdict verdict = Objects.requireNonNull(
                    IsolationJudge.judge(history, List.of(level.promise()), IsolationJudge.BUDGET)
                            .get(level.promise()));
            assertThat(verdict.status())
                    .as(() -> SmallTransactionsTest.text(history))
                    .isEqualTo(holds ? Status.VALID : Status.INVALID);
            if (holds) {
                assertThat(allows(history, level)).isTrue();
            } else {
                assertThat(holds(only(drawn, verdict.evidence()), level))
                        .as(verdict.reason())
                        .isFalse();
            }
        }
        assertThat(held).isBetween(histories / 10, histories * 9 / 10);
    }

    /** Whether the order of writes that was found satisfies the level. */
    private static boolean allows(Transactions history, Isolation level) {
        Anomalies anomalies = new Anomalies();
        ValueWriters writers = new ValueWriters(history);
        VersionChain versions = VersionChain.of(history, writers, anomalies);
        ReadSources reads = new ReadSources(history, writers, versions, anomalies);
        int[] chain = new CommitOrder(history, writers, versions, reads, level).chain();
        Graph graph = new Precedence(history, writers, versions.arranged(chain), reads).graph();
        return new Ordering(history, reads, graph).forbidden(level, IsolationJudge.BUDGET) == null;
    }

    /**
     * The transactions that prove a breach, which must do so without the others. All that remains
     * of others are the values that were read from them.
     */
    private static List<Drawn> only(List<Drawn> drawn, List<Evidence> evidence) {
        List<Drawn> some = new ArrayList<>(evidence.stream()
                .map(Evidence::operation)
                .sorted()
                .map(drawn::get)
                .toList());
        Map<Integer, Integer> others = new TreeMap<>();
        some.forEach(one -> one.reads().forEach((key, value) -> {
            if (value != 0
                    && some.stream().noneMatch(other -> other.writes().containsValue(value))) {
                others.put(value, key);
            }
        }));
        others.forEach((value, key) ->
                some.add(0, new Drawn(SESSIONS + value, Map.of(), Map.of(key, value))));
        return some;
    }

    /** A history without times does not show which transactions returned before others began. */
    @Tag("brief")
    @Test
    void realTimeNeedsTimes() {
        Transactions history = history(List.of(
                new Drawn(0, Map.of(), Map.of(0, 1)), new Drawn(1, Map.of(0, 1), Map.of())));
        Map<Promise, Verdict> verdicts = IsolationJudge.judge(
                history,
                List.of(Promise.SERIALIZABLE, Promise.STRICT_SERIALIZABLE),
                IsolationJudge.BUDGET);
        assertThat(Objects.requireNonNull(verdicts.get(Promise.SERIALIZABLE)).status())
                .isEqualTo(Status.VALID);
        assertThat(Objects.requireNonNull(verdicts.get(Promise.STRICT_SERIALIZABLE)))
                .isEqualTo(Verdict.unknown("The history does not say which transactions returned"
                        + " before others were called."));
    }

    /**
     * Reads first, then writes; some reads return an old value, and some transactions only write,
     * but all keys.
     */
    private static List<Drawn> draw(Random random, int size, int oldOfThousand) {
        List<List<Integer>> versions = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            versions.add(new ArrayList<>(List.of(0)));
        }
        List<Drawn> drawn = new ArrayList<>();
        int written = 0;
        for (int i = 0; i < size; i++) {
            Drawn one = new Drawn(random.nextInt(SESSIONS), new TreeMap<>(), new TreeMap<>());
            boolean all = random.nextInt(8) == 0;
            for (int key = 0; key < KEYS; key++) {
                List<Integer> known = versions.get(key);
                if (!all && random.nextInt(6) == 0) {
                    boolean old = random.nextInt(1_000) < oldOfThousand;
                    one.reads()
                            .put(
                                    key,
                                    known.get(
                                            old ? random.nextInt(known.size()) : known.size() - 1));
                }
            }
            for (int key = 0; key < KEYS; key++) {
                if (all || random.nextInt(8) == 0) {
                    one.writes().put(key, ++written);
                    versions.get(key).add(written);
                }
            }
            drawn.add(one);
        }
        return drawn;
    }

    private static Transactions history(List<Drawn> drawn) {
        TransactionsBuilder builder = new TransactionsBuilder();
        builder.untimed();
        drawn.forEach(one -> builder.call(one.session(), "p" + one.session(), 0));
        for (int i = 0; i < drawn.size(); i++) {
            builder.returned(i, Outcome.OK);
            add(builder, Kind.READ, drawn.get(i).reads());
            add(builder, Kind.WRITE, drawn.get(i).writes());
        }
        return builder.build();
    }

    private static void add(TransactionsBuilder builder, Kind kind, Map<Integer, Integer> values) {
        values.forEach((key, value) -> builder.add(
                kind,
                builder.keys().of(key),
                value == 0 ? Transactions.NOTHING : builder.values().of(value)));
    }

    private static boolean holds(List<Drawn> all, Isolation level) {
        int size = all.size();
        boolean[][] before = new boolean[size][size];
        boolean[][] seen = new boolean[size][size];
        boolean sessions = level.time() == Isolation.Time.SESSION;
        for (int one = 0; one < size; one++) {
            for (int other = 0; other < size; other++) {
                boolean follows = sessions
                        && one < other
                        && all.get(one).session() == all.get(other).session();
                boolean read = one != other
                        && all.get(other).reads().values().stream()
                                .anyMatch(all.get(one).writes()::containsValue);
                before[one][other] = follows || read;
                seen[one][other] = follows || read;
            }
        }
        if (level.forbids() == Forbids.CHAINS) {
            close(seen);
        }
        for (int reader = 0; reader < size; reader++) {
            for (Map.Entry<Integer, Integer> read : all.get(reader).reads().entrySet()) {
                for (int other = 0; other < size; other++) {
                    Integer missed = all.get(other).writes().get(read.getKey());
                    if (seen[other][reader] && missed != null && !missed.equals(read.getValue())) {
                        if (read.getValue() == 0) {
                            return false;
                        }
                        before[other][writer(all, read.getValue())] = true;
                    }
                }
            }
        }
        close(before);
        for (int i = 0; i < size; i++) {
            if (before[i][i]) {
                return false;
            }
        }
        return true;
    }

    private static int writer(List<Drawn> all, int value) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).writes().containsValue(value)) {
                return i;
            }
        }
        throw new IllegalArgumentException("no transaction wrote " + value);
    }

    private static void close(boolean[][] edges) {
        for (int middle = 0; middle < edges.length; middle++) {
            for (boolean[] from : edges) {
                for (int to = 0; from[middle] && to < edges.length; to++) {
                    from[to] |= edges[middle][to];
                }
            }
        }
    }
}
