package dev.anachron.check.txn;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.txn.Transactions.Kind;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The promises of a bank whose transactions move money between accounts: every read of all accounts
 * shows the same total, and no balance is below zero.
 */
public final class Balances {
    /** The names of the two promises. */
    public static final String TOTAL = "constant-total";

    public static final String COVERED = "no-overdraft";

    public static final String TOTAL_PROMISE = "Every read of all accounts shows the same total.";

    private static final int NONE = -1;
    /** The text of a balance that is not there. */
    private static final String NOTHING = "nil";

    private final Transactions on;
    private final int[] accounts;
    /** The total of each transaction's reads. Great balances may need more than 64 bits together. */
    private final BigInteger[] sums;
    /** The transactions whose totals are compared, in order. */
    private final int[] compared;
    /** The greatest number of accounts that a read showed. */
    private final int all;

    /** For a history in which every read asked for all accounts: one that is missing is gone. */
    public Balances(Transactions on) {
        this(on, true);
    }

    /**
     * For a history of a bank.
     *
     * @param whole whether every read asked for all accounts
     */
    Balances(Transactions on, boolean whole) {
        this.on = on;
        this.accounts = new int[on.size()];
        for (int i = 0; i < on.size(); i++) {
            accounts[i] = on.ok(i) ? on.end(i) - on.first(i) : 0;
        }
        this.sums = IntStream.range(0, on.size()).mapToObj(this::sum).toArray(BigInteger[]::new);
        this.all = IntStream.of(accounts).max().orElse(0);
        this.compared = IntStream.range(0, on.size())
                .filter(i -> accounts[i] > 0 && (whole || accounts[i] == all))
                .toArray();
    }

    /** Compares the total of each read with the usual one, or with the one that the user stated. */
    public Verdict total() {
        for (int read : compared) {
            int empty = operations(read)
                    .filter(i -> on.valueText(i).equals(NOTHING))
                    .findFirst()
                    .orElse(NONE);
            if (empty != NONE) {
                return Verdict.invalid(
                        "Account " + account(empty) + " had no balance.", List.of(evidence(read)));
            }
        }
        Long began = began();
        if (began != null) {
            return total(began);
        }
        if (compared.length < 2) {
            return Verdict.untested(
                    (compared.length == 0 ? "No read" : "Only one read") + " showed all accounts.");
        }
        int first = first(read -> accounts[read] == all);
        BigInteger usual = usual(sums[first]);
        if (!usual.equals(sums[first])) {
            int other = first(read -> accounts[read] == all && sums[read].equals(usual));
            return Verdict.invalid(
                    "The total is wrong: " + sums[first]
                            + " in the first read of all accounts, but "
                            + usual + " in " + (compared.length - others(usual)) + " of "
                            + compared.length + " reads.",
                    List.of(evidence(first), evidence(other)));
        }
        int wrong = first(read -> !sums[read].equals(usual));
        if (wrong == NONE) {
            return Verdict.validFor(compared.length, "read", "showed " + usual + " in all.");
        }
        return Verdict.invalid(
                "The total is wrong: " + usual + " in the first read of all accounts, and "
                        + sums[wrong] + (wrong < first ? " in an earlier one" : " in a later one")
                        + without(wrong) + "; " + others(usual) + " of " + compared.length
                        + " reads differ from the first.",
                List.of(evidence(first), evidence(wrong)));
    }

    /** Compares each total with that of the beginning, when all accounts had the same balance. */
    private Verdict total(long each) {
        int number = on.keys().size() - 1;
        BigInteger total = BigInteger.valueOf(each).multiply(BigInteger.valueOf(number));
        int wrong = first(read -> !sums[read].equals(total));
        if (wrong == NONE) {
            return Verdict.validFor(compared.length, "read", "showed " + total + " in all.");
        }
        return Verdict.invalid(
                "The total is wrong: " + sums[wrong] + " in a read of all accounts" + without(wrong)
                        + ", but " + number + " accounts began with " + each + " each; "
                        + others(total) + " of " + compared.length + " reads are wrong.",
                List.of(evidence(wrong)));
    }

    /** Looks for a balance below zero. */
    public Verdict covered() {
        for (int i = 0; i < on.size(); i++) {
            int overdrawn = accounts[i] == 0
                    ? NONE
                    : operations(i)
                            .filter(read -> balance(read) < 0)
                            .findFirst()
                            .orElse(NONE);
            if (overdrawn != NONE) {
                return Verdict.invalid(
                        "Account " + account(overdrawn) + " held " + on.valueText(overdrawn) + ".",
                        List.of(evidence(i)));
            }
        }
        return IntStream.of(accounts).allMatch(seen -> seen == 0)
                ? Verdict.untested("No read showed a balance.")
                : Verdict.valid("No balance was below zero.");
    }

    /**
     * The total that more than half of the complete reads show; without one, that of the first.
     * The first read may be the odd one.
     */
    private BigInteger usual(BigInteger first) {
        BigInteger usual = first;
        int lead = 0;
        for (int read : compared) {
            if (accounts[read] == all) {
                usual = lead == 0 ? sums[read] : usual;
                lead += sums[read].equals(usual) ? 1 : -1;
            }
        }
        return 2 * others(usual) < compared.length ? usual : first;
    }

    private long others(BigInteger total) {
        return IntStream.of(compared).filter(read -> !sums[read].equals(total)).count();
    }

    private int first(IntPredicate which) {
        return IntStream.of(compared).filter(which).findFirst().orElse(NONE);
    }

    /** The balance with which each account began, if the user stated it. */
    private @Nullable Long began() {
        String stated = on.values().text(Transactions.NOTHING);
        return stated.equals(NOTHING) ? null : Long.valueOf(stated);
    }

    private BigInteger sum(int transaction) {
        BigInteger sum = BigInteger.ZERO;
        for (int read : operations(transaction).toArray()) {
            sum = sum.add(BigInteger.valueOf(balance(read)));
        }
        return sum;
    }

    private IntStream operations(int transaction) {
        return on.operationsOf(transaction).filter(i -> on.kind(i) == Kind.READ);
    }

    private String account(int read) {
        return on.keys().text(on.key(read));
    }

    /** The initial balance, if the user stated one, is known only by its text. */
    private long balance(int read) {
        return on.valueText(read).equals(NOTHING) ? 0 : Long.parseLong(on.valueText(read));
    }

    /** Names the accounts that a read did not show. */
    private String without(int transaction) {
        Set<Integer> shown = operations(transaction)
                .map(on::key)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> missing = IntStream.range(1, on.keys().size())
                .filter(key -> !shown.contains(key))
                .mapToObj(on.keys()::text)
                .toList();
        return missing.isEmpty()
                ? ""
                : " without account" + (missing.size() == 1 ? " " : "s ")
                        + String.join(", ", missing);
    }

    private Evidence evidence(int transaction) {
        String balances = operations(transaction)
                .mapToObj(read -> account(read) + ": " + on.valueText(read))
                .collect(Collectors.joining(", "));
        return new Evidence(
                transaction,
                on.call(transaction) * SimTime.MILLI,
                on.client(transaction) + " read " + (balances.isEmpty() ? "no account" : balances)
                        + "; in all " + sums[transaction]);
    }
}
