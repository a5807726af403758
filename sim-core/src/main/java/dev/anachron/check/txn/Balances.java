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
 * Checks the two promises of a bank whose transactions move money between accounts: every read of
 * all accounts shows the same total, and no balance is below zero.
 */
public final class Balances {

    public static final String TOTAL_DEFINITION =
            "Every read of all accounts shows the same total.";

    public static final String COVERED_DEFINITION = "No account holds less than nothing.";

    private static final int NONE = -1;
    /** The text of a missing balance. */
    private static final String NOTHING = "nil";

    private final Transactions txns;
    private final int[] accountsRead;
    /**
     * The total of each transaction's reads. Great balances may need more than 64 bits together.
     */
    private final BigInteger[] sums;
    /** The transactions whose totals are compared, in order. */
    private final int[] compared;
    /** The greatest number of accounts that a read showed. */
    private final int mostAccounts;

    /** For a history in which every read asked for all accounts: one that is missing is gone. */
    public Balances(Transactions txns) {
        this(txns, true);
    }

    /**
     * For a history of a bank.
     *
     * @param readsAskForAll whether every read asked for all accounts
     */
    Balances(Transactions txns, boolean readsAskForAll) {
        this.txns = txns;
        this.accountsRead = new int[txns.size()];
        for (int i = 0; i < txns.size(); i++) {
            accountsRead[i] = txns.ok(i) ? txns.end(i) - txns.first(i) : 0;
        }
        this.sums = IntStream.range(0, txns.size()).mapToObj(this::sum).toArray(BigInteger[]::new);
        this.mostAccounts = IntStream.of(accountsRead).max().orElse(0);
        this.compared = IntStream.range(0, txns.size())
                .filter(i ->
                        accountsRead[i] > 0 && (readsAskForAll || accountsRead[i] == mostAccounts))
                .toArray();
    }

    /** Compares the total of each read with the usual one, or with the one that the user stated. */
    public Verdict total() {
        for (int read : compared) {
            int empty = operations(read)
                    .filter(i -> txns.valueText(i).equals(NOTHING))
                    .findFirst()
                    .orElse(NONE);
            if (empty != NONE) {
                return Verdict.invalid(
                        "Account " + account(empty) + " had no balance.", List.of(evidence(read)));
            }
        }
        Long initial = initialBalance();
        if (initial != null) {
            return total(initial);
        }
        if (compared.length < 2) {
            return Verdict.untested(
                    (compared.length == 0 ? "No read" : "Only one read") + " showed all accounts.");
        }
        int first = firstRead(read -> accountsRead[read] == mostAccounts);
        BigInteger usual = usualTotal(sums[first]);
        if (!usual.equals(sums[first])) {
            int other = firstRead(
                    read -> accountsRead[read] == mostAccounts && sums[read].equals(usual));
            return Verdict.invalid(
                    "The total is wrong: " + sums[first]
                            + " in the first read of all accounts, but "
                            + usual + " in " + (compared.length - countDiffering(usual)) + " of "
                            + compared.length + " reads.",
                    List.of(evidence(first), evidence(other)));
        }
        int wrong = firstRead(read -> !sums[read].equals(usual));
        if (wrong == NONE) {
            return Verdict.validFor(compared.length, "read", "showed " + usual + " in all.");
        }
        return Verdict.invalid(
                "The total is wrong: " + usual + " in the first read of all accounts, and "
                        + sums[wrong] + (wrong < first ? " in an earlier one" : " in a later one")
                        + missingAccounts(wrong) + "; " + countDiffering(usual) + " of "
                        + compared.length
                        + " reads differ from the first.",
                List.of(evidence(first), evidence(wrong)));
    }

    /** Compares each total with that of the beginning, when all accounts had the same balance. */
    private Verdict total(long each) {
        int number = txns.keys().size() - 1;
        BigInteger total = BigInteger.valueOf(each).multiply(BigInteger.valueOf(number));
        int wrong = firstRead(read -> !sums[read].equals(total));
        if (wrong == NONE) {
            return Verdict.validFor(compared.length, "read", "showed " + total + " in all.");
        }
        return Verdict.invalid(
                "The total is wrong: " + sums[wrong] + " in a read of all accounts"
                        + missingAccounts(wrong)
                        + ", but " + number + " accounts began with " + each + " each; "
                        + countDiffering(total) + " of " + compared.length + " reads are wrong.",
                List.of(evidence(wrong)));
    }

    /** Looks for a balance below zero. */
    public Verdict covered() {
        for (int i = 0; i < txns.size(); i++) {
            int overdrawn = accountsRead[i] == 0
                    ? NONE
                    : operations(i)
                            .filter(read -> balance(read) < 0)
                            .findFirst()
                            .orElse(NONE);
            if (overdrawn != NONE) {
                return Verdict.invalid(
                        "Account " + account(overdrawn) + " held " + txns.valueText(overdrawn)
                                + ".",
                        List.of(evidence(i)));
            }
        }
        return IntStream.of(accountsRead).allMatch(seen -> seen == 0)
                ? Verdict.untested("No read showed a balance.")
                : Verdict.valid("No balance was below zero.");
    }

    /**
     * The total that more than half of the complete reads show; without such a majority, that of
     * the first read.
     */
    private BigInteger usualTotal(BigInteger first) {
        BigInteger usual = first;
        int lead = 0;
        for (int read : compared) {
            if (accountsRead[read] == mostAccounts) {
                usual = lead == 0 ? sums[read] : usual;
                lead += sums[read].equals(usual) ? 1 : -1;
            }
        }
        return 2 * countDiffering(usual) < compared.length ? usual : first;
    }

    private long countDiffering(BigInteger total) {
        return IntStream.of(compared).filter(read -> !sums[read].equals(total)).count();
    }

    private int firstRead(IntPredicate which) {
        return IntStream.of(compared).filter(which).findFirst().orElse(NONE);
    }

    /** The balance with which each account began, if the user stated it. */
    private @Nullable Long initialBalance() {
        String stated = txns.values().text(Transactions.NOTHING);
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
        return txns.operationsOf(transaction).filter(i -> txns.kind(i) == Kind.READ);
    }

    private String account(int read) {
        return txns.keys().text(txns.key(read));
    }

    /** Parses the balance from its text, since a stated initial balance exists only as text. */
    private long balance(int read) {
        return txns.valueText(read).equals(NOTHING) ? 0 : Long.parseLong(txns.valueText(read));
    }

    /** Names the accounts that a read did not show. */
    private String missingAccounts(int transaction) {
        Set<Integer> shown = operations(transaction)
                .map(txns::key)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> missing = IntStream.range(1, txns.keys().size())
                .filter(key -> !shown.contains(key))
                .mapToObj(txns.keys()::text)
                .toList();
        return missing.isEmpty()
                ? ""
                : " without account" + (missing.size() == 1 ? " " : "s ")
                        + String.join(", ", missing);
    }

    private Evidence evidence(int transaction) {
        String balances = operations(transaction)
                .mapToObj(read -> account(read) + ": " + txns.valueText(read))
                .collect(Collectors.joining(", "));
        return new Evidence(
                transaction,
                txns.call(transaction) * SimTime.MILLI,
                txns.client(transaction) + " read " + (balances.isEmpty() ? "no account" : balances)
                        + "; in all " + sums[transaction]);
    }
}
