package dev.anachron.histories.file;

import dev.anachron.base.SimTime;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.Format;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.Workload;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.format.PlumeHistory;
import dev.anachron.histories.format.Recognition;
import dev.anachron.histories.transaction.TransactionEvents;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import dev.anachron.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file as a history of transactions.
 *
 * <p>Transactions that all have one operation remain transactions if {@code --level} names an
 * isolation level, or if both {@code :f} and {@code --level} are missing.
 */
public final class TransactionFile {
    private TransactionFile() {}

    /**
     * Which histories are read as transactions although each transaction has a single operation.
     */
    public enum Single {
        NONE,
        /** Histories without {@code :f}, which only Elle reads. */
        UNNAMED,
        ALL;

        boolean includes(boolean unnamed) {
            return this == ALL || (this == UNNAMED && unnamed);
        }
    }

    /**
     * Reads a history of transactions; null if the file has none or cannot be read. In this case
     * {@link HistoryFile} finds the reason.
     *
     * @throws IllFormedHistoryException if the file has transactions and cannot be checked
     */
    public static @Nullable ReadTransactions read(
            Rereadable file,
            HistoryFile.As options,
            @Nullable Workload namedWorkload,
            Single single)
            throws IllFormedHistoryException {
        Findings findings = new Findings(file.name());
        Edn initial;
        TransactionEvents events;
        KnownOrder order;
        Recognition recognised;
        try (InputStream in = Unpacked.of(file)) {
            recognised = Recognition.of(Unpacked.beginning(in), options.format());
            initial = HistoryFile.initial(options, recognised.format());
            if (recognised.layout() == Recognition.Layout.OPERATIONS) {
                return null;
            }
            if (recognised.layout() == Recognition.Layout.PLUME) {
                return ofPlume(file, options, new Characters(in), findings);
            }
            EventFile source = new EventFile(file, recognised.layout());
            order = source.order();
            events = source.readInto(
                    () -> new TransactionEvents(
                            namedWorkload, initial, options.timeUnit(), order, findings),
                    first -> first.workload() != null,
                    findings);
            if (source.wasReadTwice()) {
                findings.throwIfAny();
            }
        } catch (CharacterCodingException e) {
            findings.add(0, 0, SavedText.reason(file.name(), e));
            findings.throwIfAny();
            return null;
        } catch (IOException | MalformedException e) {
            return null;
        }
        if (events.workload() == null) {
            return null;
        }
        Transactions transactions = events.transactions();
        Workload workload = Objects.requireNonNull(events.workload());
        boolean mayBeSingleOperations =
                workload == Workload.LIST_APPEND || workload == Workload.REGISTERS;
        if (mayBeSingleOperations && !events.several() && !single.includes(events.unnamed())) {
            return null;
        }
        if (workload == Workload.LIST_APPEND && options.initial() != null) {
            findings.add(
                    1,
                    1,
                    "these transactions append to lists, which are empty at first; expected no"
                            + " --initial");
        }
        if (workload == Workload.BANK && initial != null) {
            HistoryFile.requireNumber(options, initial);
        }
        findings.throwIfAny();
        return new ReadTransactions(
                file.name(),
                recognised.format(),
                workload,
                transactions,
                order,
                findings.notes(),
                events.records());
    }

    private static ReadTransactions ofPlume(
            Rereadable file, HistoryFile.As options, Characters in, Findings findings)
            throws IOException, IllFormedHistoryException {
        Transactions transactions = null;
        try {
            transactions = new PlumeHistory(in).read();
        } catch (MalformedException e) {
            findings.add(e);
        }
        if (options.initial() != null) {
            findings.add(1, 1, "the initial value is 0 in Plume's text; expected no --initial");
        }
        findings.throwIfAny();
        Transactions read = Objects.requireNonNull(transactions);
        return new ReadTransactions(
                file.name(),
                Format.PLUME,
                Workload.REGISTERS,
                read,
                options,
                new TransactionRecords.Listed(
                        false,
                        transaction -> new TransactionRecords.Call(
                                SimTime.millis(2L * transaction),
                                SimTime.millis(2L * transaction + 1),
                                null,
                                read.line(transaction))));
    }
}
