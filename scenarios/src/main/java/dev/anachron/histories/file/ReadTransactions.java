package dev.anachron.histories.file;

import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.Format;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.Workload;
import dev.anachron.histories.event.Times;

import java.util.List;

/**
 * A history of transactions from a file.
 *
 * @param file the name of the file for messages
 * @param format the format of the file
 * @param notes sentences about how the file was understood
 */
public record ReadTransactions(
        String file,
        Format format,
        Workload workload,
        Transactions transactions,
        KnownOrder order,
        List<String> notes,
        TransactionRecords records) {
    /** For a history without events, which has processes. */
    public ReadTransactions(
            String file,
            Format format,
            Workload workload,
            Transactions transactions,
            HistoryFile.As as,
            TransactionRecords records) {
        this(
                file,
                format,
                workload,
                transactions,
                new KnownOrder(transactions.timed(), true),
                as.timeUnit() == null ? List.of() : List.of(Times.UNUSED),
                records);
    }

    /** The line that shows a transaction with what it read; 0 for none. */
    public int line(int transaction) {
        TransactionRecords.Call call = records.call(transaction);
        return call == null ? 0 : call.line();
    }
}
