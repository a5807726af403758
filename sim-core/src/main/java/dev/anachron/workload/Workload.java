package dev.anachron.workload;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;

import java.util.List;

/**
 * Generates the operations of one client, one after the other. Each client of each run has an
 * object of its own.
 */
public interface Workload {
    /** The setting for {@link #untilNanos}. */
    Setting UNTIL = Setting.duration(
                    "until", "", "When the client stops asking, so that replicas can settle.")
            .needing(Requirement.withinRun("until"));

    /** The value of {@link #UNTIL}. */
    static long until(Settings settings) {
        return settings.duration(UNTIL.name(), SimTime.NEVER);
    }

    /** The next command. All random choices come from {@code random}, the client's own stream. */
    Command next(RandomStream random);

    /** The client was busy, and did not send the command that it has just drawn. */
    default void skipped(Command command) {}

    /** Receives the values that all clients of the run share, before the first command. */
    default void share(Values values) {}

    /** The time on the client's clock from which it begins no operation. */
    default long untilNanos() {
        return SimTime.NEVER;
    }

    /** The step after the end of a command. By default there is none. */
    default ClientStep after(Answer answer) {
        return ClientStep.REST;
    }

    /**
     * Whether a command relies on the end of the one before, so that operations must not overlap.
     */
    default boolean isSequential() {
        return needsSessions();
    }

    /**
     * Leases that the client believes to have until a moment of its own clock, in the form of
     * nodes' leases.
     */
    default List<NodeState.Lease> leases() {
        return List.of();
    }

    /** Whether the workload has conditional commands, which check and write in one step. */
    default boolean conditional() {
        return false;
    }

    /** Whether all operations of the workload are transactions. */
    default boolean transactions() {
        return false;
    }

    /** Whether the workload's clients need sessions with the service, which few protocols have. */
    default boolean needsSessions() {
        return false;
    }

    /**
     * Whether the workload may send the first kind of its {@link #changes} for this key, which
     * gives the object a type.
     */
    default boolean mayChange(String key) {
        return false;
    }

    /**
     * The kinds of changes that the workload may send. Settings about other kinds have no effect.
     */
    default List<Class<? extends Command>> changes() {
        if (needsSessions()) {
            return List.of(ZnodeRequest.class);
        }
        return transactions() ? List.of(Command.Transaction.class) : List.of(Command.Write.class);
    }
}
