package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Level;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On small random histories the judge agrees with the definitions;
 * {@code -Danachron.transactions=N} tries more.
 */
@Tag("long")
class SmallTransactionsTest {
    private static final int HISTORIES =
            Integer.getInteger("anachron.transactions", SampleSize.of(100, 2_500));
    private static final List<Promise> LEVELS = Isolation.MAP.levels().stream()
            .map(Level::promise)
            .filter(level -> Visibility.defines(Isolation.of(level).forbids()))
            .toList();

    @Brief(rows = 1)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void agreesWithTheDefinitions(boolean lists) {
        Random random = new Random(lists ? 1 : 2);
        int[] kept = new int[LEVELS.size()];
        for (int i = 0; i < HISTORIES; i++) {
            Transactions history = draw(random, lists);
            Map<Promise, Verdict> verdicts =
                    IsolationJudge.judge(history, LEVELS, IsolationJudge.BUDGET);
            Visibility definition = new Visibility(history);
            for (Promise level : LEVELS) {
                boolean allowed = definition.allows(Isolation.of(level));
                assertThat(Objects.requireNonNull(verdicts.get(level)).status())
                        .as(() -> level.key() + " of\n" + text(history)
                                + Objects.requireNonNull(verdicts.get(level)).reason())
                        .isEqualTo(allowed ? Status.VALID : Status.INVALID);
                kept[LEVELS.indexOf(level)] += allowed ? 1 : 0;
            }
        }
        for (int count : kept) {
            assertThat(count).isBetween(HISTORIES / 50, HISTORIES * 49 / 50);
        }
    }

    @Brief(rows = 2)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLevelThatIsAskedAloneAgreesWithItsDefinition(boolean lists) {
        Random random = new Random(lists ? 3 : 4);
        for (int i = 0; i < HISTORIES; i++) {
            Transactions history = draw(random, lists);
            Promise level = LEVELS.get(i % LEVELS.size());
            Verdict verdict = Objects.requireNonNull(
                    IsolationJudge.judge(history, List.of(level), IsolationJudge.BUDGET)
                            .get(level));
            boolean allowed = new Visibility(history).allows(Isolation.of(level));
            assertThat(verdict.status())
                    .as(() -> level.key() + " of\n" + text(history) + verdict.reason())
                    .isEqualTo(allowed ? Status.VALID : Status.INVALID);
        }
    }

    /** A level that is asked alone takes other ways than all of them together. */
    @Brief(rows = 2)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theConnectionsOfAClientAreOneSession(boolean lists) {
        Random random = new Random(lists ? 5 : 6);
        List<Promise> levels = LEVELS.stream()
                .filter(level -> level.key().startsWith("strong-session"))
                .toList();
        for (int i = 0; i < HISTORIES; i++) {
            Transactions history = draw(random, lists, 3 + random.nextInt(2), true);
            List<Promise> asked = i % 2 == 0 ? levels : List.of(levels.get(i / 2 % levels.size()));
            Map<Promise, Verdict> verdicts =
                    IsolationJudge.judge(history, asked, IsolationJudge.BUDGET);
            for (Promise level : asked) {
                Verdict verdict = Objects.requireNonNull(verdicts.get(level));
                boolean allowed = new Visibility(history).allows(Isolation.of(level));
                assertThat(verdict.status())
                        .as(() -> level.key() + " of\n" + text(history) + verdict.reason())
                        .isEqualTo(allowed ? Status.VALID : Status.INVALID);
            }
        }
    }

    static String text(Transactions on) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < on.size(); i++) {
            text.append(on.client(i)).append(' ').append(on.call(i)).append('-');
            text.append(on.returned(i)).append(' ').append(on.outcome(i).text()).append(':');
            for (int operation = on.first(i); operation < on.end(i); operation++) {
                text.append(' ').append(on.text(operation)).append(',');
            }
            text.append('\n');
        }
        return text.toString();
    }

    private record Asked(Kind kind, int key, int value) {}

    /**
     * Two to four transactions of up to three operations on two keys, which read anything that is
     * written.
     */
    static Transactions draw(Random random, boolean lists) {
        return draw(random, lists, 2 + random.nextInt(3));
    }

    static Transactions draw(Random random, boolean lists, int size) {
        return draw(random, lists, size, false);
    }

    private static Transactions draw(Random random, boolean lists, int size, boolean connections) {
        int values = 0;
        List<List<Asked>> asked = new ArrayList<>();
        List<List<Integer>> written = List.of(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < size; i++) {
            List<Asked> one = new ArrayList<>();
            int length = 1 + random.nextInt(3);
            for (int j = 0; j < length; j++) {
                int key = random.nextInt(2);
                if (random.nextBoolean()) {
                    written.get(key).add(++values);
                    one.add(new Asked(lists ? Kind.APPEND : Kind.WRITE, key, values));
                } else {
                    one.add(new Asked(lists ? Kind.READ_LIST : Kind.READ, key, 0));
                }
            }
            asked.add(one);
        }
        if (random.nextInt(4) == 0) {
            written.forEach(some -> Collections.shuffle(some, random));
        }
        return build(random, asked, written, connections);
    }

    private static Transactions build(
            Random random,
            List<List<Asked>> asked,
            List<List<Integer>> written,
            boolean connections) {
        TransactionsBuilder builder = new TransactionsBuilder();
        List<Integer> open = new ArrayList<>();
        int sessions = 1 + random.nextInt(asked.size());
        boolean[] busy = new boolean[sessions];
        int called = 0;
        int ended = 0;
        while (ended < asked.size()) {
            int session = random.nextInt(sessions);
            if (called < asked.size() && !busy[session]) {
                busy[session] = true;
                open.add(session);
                if (connections) {
                    builder.call("c" + session / 3 + "~" + (2 + session), called++);
                } else {
                    builder.call(session, "p" + session, called++);
                }
            } else if (busy[session]) {
                busy[session] = false;
                int transaction = open.lastIndexOf(session);
                builder.returned(
                        transaction,
                        random.nextInt(12) > 0
                                ? Outcome.OK
                                : random.nextBoolean() ? Outcome.FAIL : Outcome.INFO);
                add(builder, asked.get(transaction), written, random);
                ended++;
            }
        }
        return builder.build();
    }

    private static void add(
            TransactionsBuilder builder,
            List<Asked> asked,
            List<List<Integer>> written,
            Random random) {
        for (Asked one : asked) {
            int key = builder.keys().of(one.key());
            List<Integer> all = written.get(one.key());
            int seen = random.nextInt(all.size() + 1);
            if (one.kind() == Kind.READ_LIST) {
                int[] list = all.stream()
                        .mapToInt(value -> builder.values().of(value))
                        .toArray();
                builder.addList(key, list, seen);
            } else if (one.kind() == Kind.READ) {
                builder.add(Kind.READ, key, seen == 0 ? 0 : builder.values().of(all.get(seen - 1)));
            } else {
                builder.add(one.kind(), key, builder.values().of(one.value()));
            }
        }
    }
}
