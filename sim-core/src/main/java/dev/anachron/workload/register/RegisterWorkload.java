package dev.anachron.workload.register;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Zipf;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Values;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes of registers. Every written value is unique in the run, so a read shows which
 * write it saw. Client 2 writes 102, 202, 302, …
 */
public final class RegisterWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "register",
            "Reads and writes of registers; every written value is unique.",
            List.of(
                    Setting.number(
                            "keys", "1", "How many registers there are: x, y, z, then k4, k5, …"),
                    Setting.share("reads", "50%", "The share of reads; the rest are writes."),
                    Setting.share("deletes", "0%", "The share of the writes that delete instead.")
                            .needing(Requirement.notAll("reads")),
                    Setting.share(
                                    "cas",
                                    "0%",
                                    "The share of the writes that compare and set instead. They"
                                            + " expect the value that the client saw last.")
                            .needing(Requirement.notAll("reads")),
                    Setting.decimal(
                                    "skew",
                                    "0",
                                    "How unevenly the registers are asked for, the exponent of a Zipf"
                                            + " distribution: 0 all alike, 0.99 mostly the first.")
                            .needing(Requirement.above("keys", 1)),
                    Setting.choice(
                                    "values",
                                    "by-client",
                                    List.of("by-client", "counted"),
                                    "What is written: 102, 202, 302 by client 2, or 1, 2, 3 by all clients"
                                            + " together.")
                            .needing(Requirement.notAll("reads")),
                    UNTIL),
            false,
            RegisterWorkload::new);

    private static final long READABLE_CLIENTS = 100;
    /**
     * The reads of the first registers. Operations share them and their keys, so checkers find
     * these in the processor's cache.
     */
    private static final List<Command.Read> READS = LongStream.range(0, 1000)
            .mapToObj(index -> new Command.Read(keyName(index)))
            .toList();

    private static final long CLIENTS_AT_MOST = 1_000_000;

    private final long keys;
    /** The popularity of registers; null if all are equally popular. */
    private final @Nullable Zipf popularity;

    private final double readShare;
    private final double deleteShare;
    private final double casShare;
    private final Map<String, Value> lastSeen = new LinkedHashMap<>();
    private final int client;
    private final boolean counted;
    private final long untilNanos;
    private Values values = new Values();
    private long writeCount;

    private RegisterWorkload(Settings settings, int client) {
        this.keys = settings.number("keys");
        double skew = settings.decimal("skew");
        this.popularity = skew == 0 ? null : new Zipf(keys, skew);
        this.readShare = settings.share("reads");
        this.deleteShare = settings.share("deletes");
        this.casShare = settings.has("cas") ? settings.share("cas") : 0;
        this.client = client;
        this.counted = settings.has("values") && settings.choice("values").equals("counted");
        this.untilNanos = Workload.until(settings);
    }

    @Override
    public Command next(RandomStream random) {
        long index = popularity == null ? random.nextLong(keys) : popularity.sample(random) - 1;
        Command.Read read = read(index);
        if (random.chance(readShare)) {
            return read;
        }
        String key = read.key();
        if (deleteShare > 0 && random.chance(deleteShare)) {
            return new Command.Delete(key);
        }
        writeCount++;
        Value value = Value.of(counted ? values.nextNumber() : uniqueValue());
        return casShare > 0 && random.chance(casShare)
                ? new Command.CompareAndSet(key, lastSeen.getOrDefault(key, Value.of(0)), value)
                : new Command.Write(key, value);
    }

    @Override
    public ClientStep after(Answer answer) {
        if (casShare > 0 && answer.ok()) {
            Command command = answer.command();
            Value before = lastSeen.getOrDefault(command.key(), Value.NIL);
            if ((command.readsOnly() ? answer.value() : command.appliedTo(before))
                    instanceof Value.Int now) {
                lastSeen.put(command.key(), now);
            }
        }
        return ClientStep.REST;
    }

    @Override
    public void skipped(Command command) {
        if (counted
                && (command instanceof Command.Write || command instanceof Command.CompareAndSet)) {
            values.takeBackNumber();
        }
    }

    @Override
    public boolean conditional() {
        return casShare > 0;
    }

    @Override
    public void share(Values shared) {
        values = shared;
    }

    @Override
    public long untilNanos() {
        return untilNanos;
    }

    /**
     * A unique value. Its last two digits are the client's number. Clients after the 99th share 00
     * and use the next six digits.
     */
    private long uniqueValue() {
        return client < READABLE_CLIENTS
                ? writeCount * READABLE_CLIENTS + client
                : (writeCount * CLIENTS_AT_MOST + client) * READABLE_CLIENTS;
    }

    private static Command.Read read(long index) {
        return index < READS.size() ? READS.get((int) index) : new Command.Read(keyName(index));
    }

    /** {@code x}, {@code y}, {@code z}, then {@code k4}, {@code k5}, … */
    public static String keyName(long index) {
        return index < 3 ? String.valueOf((char) ('x' + index)) : "k" + (index + 1);
    }

    /** Whether {@link #keyName} gives this key for an index below the count. */
    public static boolean isKey(String key, long count) {
        long index = key.matches("k\\d{1,18}")
                ? Long.parseLong(key.substring(1)) - 1
                : "xyz".indexOf(key);
        return index >= 0 && index < count && keyName(index).equals(key);
    }

    @Override
    public boolean mayChange(String key) {
        return readShare < 1 && deleteShare < 1 && isKey(key, keys);
    }

    @Override
    public List<Class<? extends Command>> changes() {
        List<Class<? extends Command>> kinds = new ArrayList<>(List.of(Command.Write.class));
        if (deleteShare > 0) {
            kinds.add(Command.Delete.class);
        }
        if (casShare > 0) {
            kinds.add(Command.CompareAndSet.class);
        }
        return kinds;
    }
}
