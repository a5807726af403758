package dev.anachron.histories;

import dev.anachron.check.txn.Transactions;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a file as a history of transactions. */
public final class TransactionFile {
    private TransactionFile() {}

    /**
     * Reads a history of transactions; null if the file has none or cannot be read. In this case
     * {@link HistoryFile} finds the reason.
     *
     * @param single whether to read single operations as transactions, too
     * @throws IllFormedHistoryException if it has transactions and cannot be checked
     */
    public static @Nullable ReadTransactions read(
            Path path, HistoryFile.As as, @Nullable Workload asked, boolean single)
            throws IllFormedHistoryException {
        return read(new Rereadable(path), as, asked, single);
    }

    /** Reads transactions from a file or pipe that can be read again afterwards. */
    public static @Nullable ReadTransactions read(
            Rereadable file, HistoryFile.As as, @Nullable Workload asked, boolean single)
            throws IllFormedHistoryException {
        Findings findings = new Findings(file.name());
        TransactionEvents events = new TransactionEvents(asked, HistoryFile.initial(as), findings);
        ByIndex inFile = new ByIndex(events);
        Recognition recognised;
        try (InputStream in = Unpacked.of(file)) {
            recognised = Recognition.of(Unpacked.beginning(in), as.format());
            if (recognised.layout() == Recognition.Layout.OPERATIONS) {
                return null;
            }
            if (recognised.layout() == Recognition.Layout.PLUME) {
                return ofPlume(file, as, new Characters(in), findings);
            }
            HistoryFile.readInto(inFile, recognised.layout(), new Characters(in), findings);
        } catch (IOException | MalformedException e) {
            return null;
        }
        if (events.workload() != null && inFile.otherOrder()) {
            findings = new Findings(file.name());
            events = new TransactionEvents(asked, HistoryFile.initial(as), findings);
            ByIndex.readInto(events, file, recognised.layout(), findings);
            findings.throwIfAny();
        }
        if (events.workload() == null) {
            return null;
        }
        Transactions transactions = events.transactions();
        Workload workload = Objects.requireNonNull(events.workload());
        boolean operations = workload == Workload.LIST_APPEND || workload == Workload.REGISTERS;
        if (operations && !events.several() && !single) {
            return null;
        }
        if (workload == Workload.LIST_APPEND && as.initial() != null) {
            findings.add(
                    1,
                    1,
                    "these transactions append to lists, which are empty at first; expected no"
                            + " --initial");
        }
        Edn initial = HistoryFile.initial(as);
        if (workload == Workload.BANK && initial != null) {
            HistoryFile.numbers(as, initial);
        }
        findings.throwIfAny();
        return new ReadTransactions(
                file.name(), recognised.format(), workload, transactions, events.backNanos());
    }

    private static ReadTransactions ofPlume(
            Rereadable file, HistoryFile.As as, Characters in, Findings findings)
            throws IOException, IllFormedHistoryException {
        Transactions transactions = null;
        try {
            transactions = new PlumeHistory(in).read();
        } catch (MalformedException e) {
            findings.add(e);
        }
        if (as.initial() != null) {
            findings.add(1, 1, "the initial value is 0 in Plume's text; expected no --initial");
        }
        findings.throwIfAny();
        return new ReadTransactions(
                file.name(),
                Format.PLUME,
                Workload.REGISTERS,
                Objects.requireNonNull(transactions));
    }
}
