package dev.anachron.workload.ids;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/** Asks for one id after the other. */
public final class UniqueIdsWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "unique-ids",
            "Asks a program for ids, no two of which may be equal.",
            List.of(),
            false,
            (settings, client) -> new UniqueIdsWorkload());

    private static final Command GENERATE = new Command.Generate("id");

    private UniqueIdsWorkload() {}

    @Override
    public Command next(RandomStream random) {
        return GENERATE;
    }

    @Override
    public List<Class<? extends Command>> changes() {
        return List.of(Command.Generate.class);
    }
}
