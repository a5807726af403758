package dev.anachron.workload.transaction;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Statement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.WorkloadKind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Doctors who go off call if another one stays. Each transaction reads all of them, and changes
 * only one. It is the example for write skew of Cahill, Röhm and Fekete ("Serializable isolation
 * for snapshot databases", 2008).
 */
public final class OnCallWorkload extends TransactionWorkload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "on-call",
            "Doctors who go off call if enough others stay, and come back. The store has to hold 1 for each"
                    + " at first.",
            List.of(
                    Setting.number("doctors", "2", "How many there are: d1, d2, …"),
                    Setting.number("needed", "1", "How many have to stay on call.")),
            false,
            OnCallWorkload::new);

    private final long doctors;
    private final long needed;
    private final String self;
    private boolean goesOffCall;

    private OnCallWorkload(Settings settings, int client) {
        this.doctors = Math.max(1, settings.number("doctors"));
        this.needed = settings.number("needed");
        this.self = "d" + ((client - 1) % doctors + 1);
    }

    @Override
    List<Statement> statements(RandomStream random) {
        goesOffCall = !goesOffCall;
        if (!goesOffCall) {
            return List.of(new Statement.Write(self, 1));
        }
        List<Statement> statements = new ArrayList<>();
        for (long i = 1; i <= doctors; i++) {
            statements.add(new Statement.Read("d" + i));
        }
        statements.add(new Statement.OnlyIf(true, needed + 1));
        statements.add(new Statement.Write(self, 0));
        return Collections.unmodifiableList(statements);
    }
}
