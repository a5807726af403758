package dev.anachron.workload.transaction;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Statement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.ActiveKeys;
import dev.anachron.workload.Values;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.register.RegisterWorkload;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Reads lists and appends to them, several in one transaction. Every item is unique, so a list
 * shows the order of its writers (Kingsbury and Alvaro, "Elle", 2020). The kind
 * {@link #RW_REGISTER} overwrites registers instead.
 */
public final class ListAppendWorkload extends TransactionWorkload {
    private static final Setting STATEMENTS =
            Setting.number("statements", "4", "The largest number of statements in a transaction.");

    public static final WorkloadKind KIND = new WorkloadKind(
            "list-append",
            "Transactions that read lists and append to them, as Elle judges them best.",
            List.of(
                    Setting.number(
                            "keys", "3", "How many lists there are: x, y, z, then k4, k5, …"),
                    STATEMENTS,
                    Setting.share("reads", "50%", "The share of reads; the rest append."),
                    ActiveKeys.WRITES_PER_KEY),
            false,
            (settings, client) -> new ListAppendWorkload(settings, client, Statement.Append::new));

    /**
     * Transactions like those of list-append, but on registers, whose values show less of their
     * order.
     */
    public static final WorkloadKind RW_REGISTER = new WorkloadKind(
            "rw-register",
            "Transactions that read and write registers; every written value is unique.",
            List.of(
                    Setting.number(
                            "keys", "3", "How many registers there are: x, y, z, then k4, k5, …"),
                    STATEMENTS,
                    Setting.share("reads", "50%", "The share of reads; the rest are writes."),
                    ActiveKeys.WRITES_PER_KEY),
            false,
            (settings, client) -> new ListAppendWorkload(settings, client, Statement.Write::new));

    private static final long VALUE_STRIDE = 100;

    private final long keys;
    private final long maxStatements;
    private final double reads;
    private final int client;
    private final long writesPerKey;
    private final BiFunction<String, Long, Statement> change;
    private Values values = new Values();
    private long writeCount;

    private ListAppendWorkload(
            Settings settings, int client, BiFunction<String, Long, Statement> change) {
        this.change = change;
        String limit = ActiveKeys.WRITES_PER_KEY.name();
        this.writesPerKey = settings.number(limit, 0);
        this.keys = Math.max(1, settings.number("keys"));
        this.maxStatements = Math.max(1, settings.number("statements"));
        this.reads = settings.share("reads");
        this.client = client;
    }

    @Override
    public void share(Values shared) {
        values = shared;
    }

    @Override
    List<Statement> statements(RandomStream random) {
        ActiveKeys active = values.keys(keys, writesPerKey);
        List<Statement> statements = new ArrayList<>();
        long count = random.between(1, maxStatements);
        for (long i = 0; i < count; i++) {
            long place = random.nextLong(keys);
            String key = RegisterWorkload.keyName(active.at(place));
            if (random.chance(reads)) {
                statements.add(new Statement.Read(key));
            } else {
                writeCount++;
                active.write(place);
                statements.add(change.apply(key, writeCount * VALUE_STRIDE + client));
            }
        }
        return statements;
    }
}
