package dev.anachron.run;

import dev.anachron.base.Lists;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a history of transactions against isolation levels, or a bank's balances, and picks the findings that decide the exit code. */
public final class TransactionJudgement {
    /**
     * The level that decides the exit code by default. For single operations it is equivalent to
     * linearizability.
     */
    public static final String USUAL = "strict-serializable";
    /** The level that decides the exit code for histories without times. */
    private static final String UNTIMED = "strong-session-serializable";

    /** The level that decides the exit code for histories without times and processes. */
    private static final String UNORDERED = "serializable";

    /**
     * The weakest level that keeps the total of a bank constant: a transfer is only visible with
     * those before it, and none is lost.
     */
    private static final String KEEPS_TOTALS = "parallel-snapshot-isolation";

    private static final String COVERED_PROMISE = "No account holds less than nothing.";

    private TransactionJudgement() {}

    /** The names of all levels and promises. */
    public static List<String> levels() {
        return Stream.concat(
                        Isolation.MAP.levels().stream().map(Level::name),
                        Stream.of(Balances.TOTAL, Balances.COVERED))
                .toList();
    }

    /** The names of the levels and promises that can be judged for a workload. */
    public static List<String> levels(Workload workload) {
        return Lists.filter(levels(), name -> workload == Workload.BANK || Isolation.MAP.has(name));
    }

    /** The name of a level, which may have several; null if it is unknown. */
    public static @Nullable String level(String name) {
        Isolation level = Isolation.of(name);
        if (level != null) {
            return level.name();
        }
        return levels().contains(name) ? name : null;
    }

    /**
     * Judges a history.
     *
     * @param levels the levels to check; the usual ones if empty
     * @param budget the budget of each search; null for the default
     */
    public static List<Finding> of(
            Transactions history, List<String> levels, @Nullable Long budget) {
        return IsolationJudge.judge(
                        history, levels, budget == null ? IsolationJudge.BUDGET : budget)
                .entrySet()
                .stream()
                .map(entry ->
                        new Finding(entry.getKey(), promise(entry.getKey()), entry.getValue()))
                .toList();
    }

    /** Judges a history from a file. Without processes, a level about sessions only holds if real time shows it. */
    public static List<Finding> of(
            ReadTransactions read, List<String> levels, @Nullable Long budget) {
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
        Isolation level = Objects.requireNonNull(Isolation.of(finding.checker()));
        if (level.time() != Isolation.Time.SESSION || finding.verdict().status() != Status.VALID) {
            return false;
        }
        return !history.timed()
                || HistoryJudgement.worst(of(history, List.of(level.inRealTime()), budget))
                        != Status.VALID;
    }

    private static String promise(String level) {
        return Objects.requireNonNull(Isolation.of(level)).promise();
    }

    /**
     * Judges the reads of a bank. Its balances repeat, so they do not show which transfers a read
     * saw.
     */
    public static List<Finding> ofBank(Transactions history, List<String> levels) {
        Balances balances = new Balances(history);
        Verdict total = balances.total();
        List<Finding> findings = new ArrayList<>();
        findings.add(new Finding(Balances.TOTAL, Balances.TOTAL_PROMISE, total));
        findings.add(new Finding(Balances.COVERED, COVERED_PROMISE, balances.covered()));
        for (String level : levels) {
            if (Isolation.MAP.has(level)) {
                findings.add(new Finding(level, promise(level), verdictFromTotal(level, total)));
            }
        }
        return Lists.filter(
                findings, finding -> levels.isEmpty() || levels.contains(finding.checker()));
    }

    private static Verdict verdictFromTotal(String level, Verdict total) {
        boolean keeps =
                level.equals(KEEPS_TOTALS) || Isolation.MAP.implied(level).contains(KEEPS_TOTALS);
        return keeps && total.status() == Status.INVALID
                ? Verdict.invalid(
                        "Transfers do not change the total under this level. " + total.reason(),
                        total.evidence())
                : Verdict.unknown(
                        "Balances repeat, so a read does not say which transfers it saw; only "
                                + Balances.TOTAL + " and " + Balances.COVERED + " can be judged.");
    }

    /**
     * The findings of the requested levels. If none was requested, that of {@link #USUAL}, or those of all promises for a
     * bank.
     */
    public static List<Finding> deciding(
            KnownOrder order, List<Finding> findings, List<String> asked) {
        String level = order.realTime() ? USUAL : order.processes() ? UNTIMED : UNORDERED;
        boolean usual = findings.stream().anyMatch(finding -> finding.checker().equals(level));
        return findings.stream()
                .filter(finding ->
                        !asked.isEmpty() || !usual || finding.checker().equals(level))
                .sorted(Comparator.comparingInt(finding -> asked.indexOf(finding.checker())))
                .toList();
    }
}
