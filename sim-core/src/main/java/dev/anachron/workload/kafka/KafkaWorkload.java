package dev.anachron.workload.kafka;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.LogRequest.Entry;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.ActiveKeys;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Values;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.register.RegisterWorkload;

import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * A producer and consumer as in Maelstrom's workload/kafka.clj. It keeps an offset for each log
 * that is assigned to it, commits what it has polled, and begins a new log at the committed offset.
 */
public final class KafkaWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "kafka",
            "Sends messages to a program's logs, polls them, and commits offsets.",
            List.of(
                    Setting.number("keys", "3", "How many logs there are: x, y, z, then k4, k5, …"),
                    Setting.share("reads", "50%", "The share of polls; the rest are sends."),
                    ActiveKeys.WRITES_PER_KEY),
            false,
            (settings, client) -> new KafkaWorkload(settings));

    /** The share of operations that assign the logs in use, as in jepsen.tests.kafka. */
    private static final double ASSIGN_SHARE = 1.0 / 64;

    /**
     * The share of assignments before which the client has crashed, and so has lost its offsets.
     */
    private static final double CRASH_SHARE = 0.1;

    private final long keyCount;
    private final long writesPerKey;
    private final double pollShare;
    private Values values = new Values();
    private SortedMap<String, Long> offsets = new TreeMap<>();

    private KafkaWorkload(Settings settings) {
        this.keyCount = Math.max(1, settings.number("keys"));
        this.writesPerKey = settings.number(ActiveKeys.WRITES_PER_KEY.name());
        this.pollShare = settings.share("reads");
    }

    @Override
    public void share(Values shared) {
        values = shared;
    }

    @Override
    public Command next(RandomStream random) {
        ActiveKeys active = values.keys(keyCount, writesPerKey);
        long place = random.nextLong(keyCount);
        if (!random.chance(pollShare)) {
            String key = RegisterWorkload.keyName(active.at(place));
            active.write(place);
            return new LogRequest.Send(key, Value.of(values.nextNumber()));
        }
        if (!random.chance(ASSIGN_SHARE / pollShare) && !offsets.isEmpty()) {
            return new LogRequest.Poll(offsets);
        }
        if (random.chance(CRASH_SHARE)) {
            offsets = new TreeMap<>();
        }
        return new LogRequest.ListOffsets(LongStream.range(0, keyCount)
                .mapToObj(index -> RegisterWorkload.keyName(active.at(index)))
                .toList());
    }

    @Override
    public ClientStep after(Answer answer) {
        if (answer.ok() && answer.command() instanceof LogRequest.ListOffsets list) {
            NavigableMap<String, Long> assigned = new TreeMap<>();
            list.keys().forEach(key -> assigned.put(key, 0L));
            Entry.of(answer.value())
                    .forEach(entry -> assigned.replace(entry.key(), entry.offset()));
            offsets.forEach(assigned::replace);
            offsets = assigned;
        } else if (answer.ok() && answer.command() instanceof LogRequest.Poll poll) {
            offsets = poll.after(answer.value()).offsets();
            SortedMap<String, Long> highest = new TreeMap<>();
            Entry.of(answer.value())
                    .forEach(entry -> highest.merge(entry.key(), entry.offset(), Math::max));
            if (!highest.isEmpty()) {
                return new ClientStep.Ask(new LogRequest.CommitOffsets(highest));
            }
        }
        return ClientStep.REST;
    }

    @Override
    public List<Class<? extends Command>> changes() {
        return List.of(LogRequest.class);
    }

    @Override
    public boolean isSequential() {
        return true;
    }
}
