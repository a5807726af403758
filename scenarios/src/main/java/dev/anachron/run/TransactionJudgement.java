package dev.anachron.run;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Level;
import dev.anachron.check.txn.Balances;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.txn.IsolationJudge;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.Workload;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.report.Judged.Finding;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history of transactions against isolation levels, or a bank's balances, and picks the
 * findings that decide the exit code.
 */
public final class TransactionJudgement {
    /**
     * The level that decides the exit code by default. For single operations it is equivalent to
     * linearizability.
     */
    public static final Promise USUAL = Promise.STRICT_SERIALIZABLE;
    /** The level that decides the exit code for histories without times. */
    private static final Promise UNTIMED = Promise.STRONG_SESSION_SERIALIZABLE;

    /** The level that decides the exit code for histories without times and processes. */
    private static final Promise UNORDERED = Promise.SERIALIZABLE;

    /**
     * The weakest level that keeps the total of a bank constant: a transfer is only visible with
     * those before it, and none is lost.
     */
    private static final Promise KEEPS_TOTALS = Promise.PARALLEL_SNAPSHOT_ISOLATION;

    private TransactionJudgement() {}

    /** All levels and promises. */
    public static List<Promise> levels() {
        return Stream.concat(
                        Isolation.MAP.levels().stream().map(Level::promise),
                        Stream.of(Promise.CONSTANT_TOTAL, Promise.NO_OVERDRAFT))
                .toList();
    }

    /** The levels and promises that can be judged for a workload. */
    public static List<Promise> levels(Workload workload) {
        return levels().stream()
                .filter(level -> workload == Workload.BANK || Isolation.MAP.has(level))
                .toList();
    }

    /** The level for a name in an option, of which it may have several; null if it is unknown. */
    public static @Nullable Promise level(String name) {
        return switch (name) {
            case "strong-serializable" -> Promise.STRICT_SERIALIZABLE;
            case "conflict-serializable" -> Promise.SERIALIZABLE;
            case "consistent-view" -> Promise.PARALLEL_SNAPSHOT_ISOLATION;
            case "causal", "causal-cerone" -> Promise.TRANSACTIONAL_CAUSAL;
            // Terry's prefix is one of the order in which a client wrote.
            case "consistent-prefix" -> Promise.STRONG_SESSION_PREFIX;
            default -> Promise.named(name).filter(levels()::contains).orElse(null);
        };
    }

    /**
     * Judges a history.
     *
     * @param levels the levels to check; the usual ones if empty
     * @param budget the budget of each search; null for the default
     */
    public static List<Finding> of(
            Transactions history, List<Promise> levels, @Nullable Long budget) {
        return IsolationJudge.judge(
                        history, levels, budget == null ? IsolationJudge.BUDGET : budget)
                .entrySet()
                .stream()
                .map(entry ->
                        new Finding(entry.getKey(), definition(entry.getKey()), entry.getValue()))
                .toList();
    }

    /**
     * Judges a history from a file. Without processes, a level about sessions only holds if real
     * time shows it.
     */
    public static List<Finding> of(
            ReadTransactions read, List<Promise> levels, @Nullable Long budget) {
        if (read.workload() == Workload.BANK) {
            return ofBank(read.transactions(), levels);
        }
        List<Finding> findings = of(read.transactions(), levels, budget);
        return read.order().processes()
                ? findings
                : findings.stream()
                        .map(finding -> needsProcesses(finding, read.transactions(), budget)
                                ? Judgement.revised(
                                        finding, Verdict.unknown(KnownOrder.NO_PROCESSES))
                                : finding)
                        .toList();
    }

    private static boolean needsProcesses(
            Finding finding, Transactions history, @Nullable Long budget) {
        Isolation level = Isolation.of(finding.subject());
        if (level.time() != Isolation.Time.SESSION || finding.verdict().status() != Status.VALID) {
            return false;
        }
        return !history.timed()
                || HistoryJudgement.worst(of(history, List.of(level.inRealTime()), budget))
                        != Status.VALID;
    }

    private static String definition(Promise level) {
        return Isolation.of(level).definition();
    }

    /**
     * Judges the reads of a bank. Its balances repeat, so they do not show which transfers a read
     * saw.
     */
    public static List<Finding> ofBank(Transactions history, List<Promise> levels) {
        Balances balances = new Balances(history);
        Verdict total = balances.total();
        List<Finding> findings = new ArrayList<>();
        findings.add(new Finding(Promise.CONSTANT_TOTAL, Balances.TOTAL_DEFINITION, total));
        findings.add(
                new Finding(Promise.NO_OVERDRAFT, Balances.COVERED_DEFINITION, balances.covered()));
        for (Promise level : levels) {
            if (Isolation.MAP.has(level)) {
                findings.add(new Finding(level, definition(level), verdictFromTotal(level, total)));
            }
        }
        return findings.stream()
                .filter(finding -> levels.isEmpty() || levels.contains(finding.subject()))
                .toList();
    }

    private static Verdict verdictFromTotal(Promise level, Verdict total) {
        boolean keeps =
                level.equals(KEEPS_TOTALS) || Isolation.MAP.implied(level).contains(KEEPS_TOTALS);
        return keeps && total.status() == Status.INVALID
                ? Verdict.invalid(
                        "Transfers do not change the total under this level. " + total.reason(),
                        total.evidence())
                : Verdict.unknown(
                        "Balances repeat, so a read does not say which transfers it saw; only "
                                + Promise.CONSTANT_TOTAL.key() + " and "
                                + Promise.NO_OVERDRAFT.key() + " can be judged.");
    }

    /**
     * The findings of the requested levels. If none was requested, that of {@link #USUAL}, or those
     * of all promises for a bank.
     */
    public static List<Finding> deciding(
            KnownOrder order, List<Finding> findings, List<Promise> asked) {
        Promise level = order.realTime() ? USUAL : order.processes() ? UNTIMED : UNORDERED;
        boolean usual = findings.stream().anyMatch(finding -> finding.subject().equals(level));
        return findings.stream()
                .filter(finding ->
                        !asked.isEmpty() || !usual || finding.subject().equals(level))
                .sorted(Comparator.comparingInt(finding -> asked.indexOf(finding.subject())))
                .toList();
    }
}
