package dev.anachron.histories.file;

import dev.anachron.check.txn.Recorded;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.Format;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.Workload;
import dev.anachron.histories.format.JsonHistory;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.result.DamagedResultException;
import dev.anachron.text.MalformedException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the transactions of a run back from its {@code history.jsonl}. */
public final class StoredTransactions {
    private static final String MARK = "\"f\":\"transaction\"";
    /** The first line has the mark within this many bytes. */
    private static final int BEGINNING = 4096;

    private StoredTransactions() {}

    /** Whether a file is the {@code history.jsonl} of a run with transactions. */
    public static boolean are(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Unpacked.of(new Rereadable(file))) {
            String beginning = new String(in.readNBytes(BEGINNING), StandardCharsets.ISO_8859_1);
            return beginning.startsWith("{\"id\":")
                    && beginning.lines().findFirst().orElse("").contains(MARK);
        } catch (IOException e) {
            return false; // the reader of other formats reports the problem
        }
    }

    /** Reads the file, which must be as the run wrote it. */
    public static ReadTransactions read(Path file, HistoryFile.As as)
            throws DamagedResultException {
        JsonHistory history = JsonHistory.ofTransactions();
        int number = 1;
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(Unpacked.of(new Rereadable(file)), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                history.take(line, number);
                number++;
            }
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            throw new DamagedResultException(
                    file + ":" + number
                            + ": this is not a transaction as a run writes it; expected the file unchanged");
        }
        History operations = new History(history.operations());
        Transactions read = Recorded.of(Recorded.resolved(operations, history.aborted()));
        return new ReadTransactions(
                file.toString(),
                Format.ANACHRON,
                Workload.REGISTERS,
                read,
                as,
                new TransactionRecords.Listed(true, transaction -> {
                    int line = read.line(transaction);
                    Operation operation = operations.operation(line - 1);
                    return new TransactionRecords.Call(
                            operation.invokedNanos(),
                            operation.returnedNanos(),
                            operation.servedBy(),
                            line);
                }));
    }
}
