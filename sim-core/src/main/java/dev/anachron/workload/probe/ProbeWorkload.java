package dev.anachron.workload.probe;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/**
 * A client that measures how soon writes become visible. It runs trials, one after the other: write
 * a register, wait, read it. The registers are used alternately, so that a write has arrived
 * everywhere long before the next one to the same register.
 */
public final class ProbeWorkload implements Workload {
    public static final String NAME = "probe";

    /** The number of trials in all. */
    public static final String TRIALS = "trials";

    /** The step of a sweep over the time from a write to a read. */
    public static final String STEP = "step";

    /** The times after a write for which the share of fresh reads is computed. */
    public static final String FRESH_AT = "fresh-at";

    public static final WorkloadKind KIND = new WorkloadKind(
            NAME,
            "Trials, one after the other: writes a register, waits, and reads it.",
            List.of(
                    Setting.range(
                            "after",
                            "0ms..10ms",
                            "How long after its acknowledgement a write is read, drawn each time."),
                    Setting.number(
                            TRIALS,
                            "10000",
                            "How many trials are measured and judged. History and trace keep those for which"
                                    + " the duration has room."),
                    Setting.duration(
                            STEP,
                            "100us",
                            "The step in which 'fresh-after.p999.swept' goes through the time from a"
                                    + " write to a read."),
                    Setting.durations(
                            FRESH_AT,
                            "0ms, 10ms",
                            "How long after a write: for each of these times the run says how many reads"
                                    + " that begin then see it.")),
            false,
            ProbeWorkload::new);

    private static final int REGISTERS = 1000;
    private static final long VALUE_STRIDE = 100;

    private final Settings.Range after;
    private final int client;
    private long trials;
    private long waitNanos;

    private ProbeWorkload(Settings settings, int client) {
        this.after = settings.range("after");
        this.client = client;
    }

    @Override
    public Command next(RandomStream random) {
        trials++;
        waitNanos = random.between(after.lowNanos(), after.highNanos());
        return new Command.Write(key(), trials * VALUE_STRIDE + client);
    }

    @Override
    public ClientStep after(Answer answer) {
        boolean written = answer.ok() && !answer.command().readsOnly();
        return written
                ? new ClientStep.Busy(waitNanos, _ -> new ClientStep.Ask(new Command.Read(key())))
                : ClientStep.REST;
    }

    private String key() {
        return "p" + client + "-" + trials % REGISTERS;
    }

    @Override
    public boolean isSequential() {
        return true;
    }
}
