package dev.anachron.workload.counter;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/**
 * A client that adds to one counter and reads it. By default it adds 1, so a smaller value than
 * before is a stale one.
 */
public final class CounterWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "counter",
            "Additions of one to a counter and reads of it.",
            List.of(
                    Setting.share("reads", "50%", "The share of reads; the rest add one."),
                    Setting.flag("sums", "true", "Whether an addition is answered with the sum.")
                            .needing(Requirement.notAll("reads")),
                    Setting.choice(
                                    "deltas",
                                    "1",
                                    List.of("1", "0..4", "-5..4"),
                                    "What is added: always 1, or a random number as in Maelstrom's"
                                            + " g-counter and pn-counter.")
                            .needing(Requirement.notAll("reads")),
                    UNTIL),
            false,
            (settings, client) -> new CounterWorkload(settings));

    /** The counter's name. */
    public static final String KEY = "likes";

    private final double readShare;
    private final boolean sums;
    private final String deltas;
    private final long untilNanos;

    private CounterWorkload(Settings settings) {
        this.readShare = settings.share("reads");
        this.sums = !settings.has("sums") || settings.flag("sums");
        this.deltas = settings.has("deltas") ? settings.choice("deltas") : "1";
        this.untilNanos = Workload.until(settings);
    }

    @Override
    public Command next(RandomStream random) {
        return random.chance(readShare)
                ? new Command.Read(KEY)
                : new Command.Add(KEY, delta(random), sums);
    }

    private long delta(RandomStream random) {
        return switch (deltas) {
            case "0..4" -> random.between(0, 4);
            case "-5..4" -> random.between(-5, 4);
            default -> 1;
        };
    }

    @Override
    public long untilNanos() {
        return untilNanos;
    }

    @Override
    public boolean mayChange(String key) {
        return readShare < 1 && key.equals(KEY);
    }

    @Override
    public List<Class<? extends Command>> changes() {
        return List.of(Command.Add.class);
    }
}
