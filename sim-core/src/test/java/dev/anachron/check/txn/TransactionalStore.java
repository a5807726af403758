package dev.anachron.check.txn;

import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A store that carries out each transaction at one moment between its call and its return, and
 * records what clients see. One transaction can be given an old snapshot instead.
 */
final class TransactionalStore {
    private final Random random;
    private final boolean lists;
    private final int keys;
    private final int old;
    private final TransactionsBuilder builder = new TransactionsBuilder();
    private final int[] names;
    /** The latest state first: by key, what is in it. */
    private final List<int[][]> states = new ArrayList<>();

    private int values;

    /**
     * A store without content.
     *
     * @param old how many transactions before the latest one a stale one sees
     */
    TransactionalStore(long seed, boolean lists, int keys, int old) {
        this.random = new Random(seed);
        this.lists = lists;
        this.keys = keys;
        this.old = old;
        this.names = new int[keys];
        for (int i = 0; i < keys; i++) {
            names[i] = builder.keys().of(i);
        }
        states.add(new int[keys][0]);
    }

    /**
     * Runs clients at the same time.
     *
     * @param stale which transaction reads and writes as if nothing had happened for some time; -1
     *     for none
     */
    Transactions run(int transactions, int clients, int stale) {
        int[] open = new int[clients];
        boolean[] done = new boolean[clients];
        List<List<int[]>> answers = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            answers.add(List.of());
        }
        Arrays.fill(open, -1);
        int called = 0;
        int left = transactions;
        while (left > 0) {
            int client = random.nextInt(clients);
            if (open[client] < 0) {
                if (called < transactions) {
                    open[client] = builder.call(client, "p" + client, ++called);
                    done[client] = false;
                }
            } else if (!done[client]) {
                answers.set(client, carryOut(open[client] == stale));
                done[client] = true;
            } else {
                builder.returned(open[client], Outcome.OK);
                answers.get(client).forEach(this::tell);
                open[client] = -1;
                left--;
            }
        }
        return builder.build();
    }

    /** Kind, key and what was written or read. */
    private List<int[]> carryOut(boolean stale) {
        int[][] before = states.get(stale ? states.size() - 1 : 0);
        int[][] after = states.get(0).clone();
        int[][] seen = before.clone();
        List<int[]> answers = new ArrayList<>();
        int length = stale ? keys : 1 + random.nextInt(4);
        for (int i = 0; i < length; i++) {
            int key = stale ? i : random.nextInt(keys);
            if (!stale && random.nextBoolean()) {
                int value = builder.values().of(++values);
                after[key] = with(after[key], value);
                seen[key] = with(seen[key], value);
                answers.add(new int[] {1, key, value});
            } else {
                int[] answer = new int[seen[key].length + 2];
                answer[1] = key;
                System.arraycopy(seen[key], 0, answer, 2, seen[key].length);
                answers.add(answer);
            }
        }
        states.add(0, after);
        if (states.size() > old) {
            states.remove(states.size() - 1);
        }
        return answers;
    }

    private int[] with(int[] held, int value) {
        if (!lists) {
            return new int[] {value};
        }
        int[] longer = Arrays.copyOf(held, held.length + 1);
        longer[held.length] = value;
        return longer;
    }

    private void tell(int[] answer) {
        int key = names[answer[1]];
        if (answer[0] == 1) {
            builder.add(lists ? Kind.APPEND : Kind.WRITE, key, answer[2]);
        } else if (lists) {
            builder.addList(key, Arrays.copyOfRange(answer, 2, answer.length), answer.length - 2);
        } else {
            builder.add(Kind.READ, key, answer.length == 2 ? Transactions.NOTHING : answer[2]);
        }
    }
}
