package dev.anachron.workload.username;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.register.RegisterWorkload;

import java.util.List;

/**
 * Registers names, which must be unique: either checks whether a name is free and then takes it, or
 * does both in one command.
 */
public final class UsernameWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "username",
            "Registers names of which each is to be given to one person: x, y, z, then k4, k5, …, one"
                    + " after the other.",
            List.of(
                    Setting.choice(
                            "by",
                            "check-then-write",
                            List.of("check-then-write", "put-if-absent"),
                            "Whether it reads the name and writes it when there is nothing, or leaves both"
                                    + " to one conditional command."),
                    Setting.duration("work", "0ms", "How long it works between the two.")
                            .needing(Requirement.choice("by", "check-then-write"))),
            false,
            UsernameWorkload::new);

    private static final long VALUE_STRIDE = 100;

    private final boolean conditional;
    private final long workNanos;
    private final int client;
    private long count;

    private UsernameWorkload(Settings settings, int client) {
        this.conditional = settings.choice("by").equals("put-if-absent");
        this.workNanos = settings.duration("work");
        this.client = client;
    }

    @Override
    public boolean conditional() {
        return conditional;
    }

    @Override
    public boolean mayChange(String key) {
        return RegisterWorkload.isKey(key, Long.MAX_VALUE);
    }

    @Override
    public List<Class<? extends Command>> changes() {
        return conditional
                ? List.of(Command.Write.class, Command.PutIfAbsent.class)
                : List.of(Command.Write.class);
    }

    @Override
    public Command next(RandomStream random) {
        String name = RegisterWorkload.keyName(count);
        count++;
        return conditional ? new Command.PutIfAbsent(name, ownerValue()) : new Command.Read(name);
    }

    @Override
    public ClientStep after(Answer answer) {
        if (!answer.ok()
                || !(answer.command() instanceof Command.Read read)
                || !answer.value().equals(Value.NIL)) {
            return ClientStep.REST;
        }
        ClientStep.Ask write = new ClientStep.Ask(new Command.Write(read.key(), ownerValue()));
        return workNanos == 0 ? write : new ClientStep.Busy(workNanos, _ -> write);
    }

    /** The value that claims a name: 302 is the third attempt of client 2. */
    private long ownerValue() {
        return count * VALUE_STRIDE + client;
    }

    @Override
    public boolean isSequential() {
        return true;
    }
}
