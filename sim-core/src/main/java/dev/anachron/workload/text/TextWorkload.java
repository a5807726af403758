package dev.anachron.workload.text;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/**
 * Several clients write one text. Every word is unique, and none is the beginning of another one,
 * so a text shows which words it contains: client 2 writes {@code b1 b2 b3 …}
 */
public final class TextWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "text",
            "Appends words to one text and reads it; every word is unique.",
            List.of(
                    Setting.share("reads", "50%", "The share of reads; the rest append a word."),
                    UNTIL),
            false,
            TextWorkload::new);

    /** The name of the text. */
    public static final String KEY = "text";

    private static final int LETTERS = 26;

    private final double readShare;
    private final String writer;
    private final long untilNanos;
    private long words;

    private TextWorkload(Settings settings, int client) {
        this.readShare = settings.share("reads");
        this.untilNanos = Workload.until(settings);
        this.writer = client <= LETTERS
                ? Character.toString((char) ('a' + client - 1))
                : "client" + client + ".";
    }

    @Override
    public Command next(RandomStream random) {
        if (random.chance(readShare)) {
            return new Command.Read(KEY);
        }
        words++;
        return new Command.Append(KEY, new Value.Text(writer + words + " "));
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
        return List.of(Command.Append.class);
    }
}
