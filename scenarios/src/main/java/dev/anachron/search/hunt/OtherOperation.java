package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.Command;
import dev.anachron.history.Operation;
import dev.anachron.load.yaml.Tree;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.run.bounded.Watchdog;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Promise;
import dev.anachron.workload.counter.CounterWorkload;
import dev.anachron.workload.register.RegisterWorkload;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Operations that a hunt tries in place of plain writes, which hide mistakes: a write that takes
 * effect twice mostly looks right.
 */
public enum OtherOperation {
    ADD(Command.Add.class),
    CAS(Command.CompareAndSet.class),
    DELETE(Command.Delete.class);

    /** The successes that a trial run needs, since fewer might be right by chance. */
    private static final int SUCCESSES = 10;

    private final Class<? extends Command> command;

    OtherOperation(Class<? extends Command> command) {
        this.command = command;
    }

    /** The workload with this share of reads. */
    Tree workload(String reads) {

        return switch (this) {
            case ADD -> TREES.map(CounterWorkload.KIND.name(), TREES.map("reads", reads));
            case CAS ->
                TREES.map(RegisterWorkload.KIND.name(), TREES.map("reads", reads, "cas", "60%"));
            case DELETE ->
                TREES.map(
                        RegisterWorkload.KIND.name(), TREES.map("reads", reads, "deletes", "30%"));
        };
    }

    /** The kinds that a store of registers offers with the same promises. */
    static List<OtherOperation> offered(HuntedScenario hunted) {
        Setup calm = hunted.calm;
        boolean mayReplace = !hunted.scope.keeps(Scope.Part.LOAD)
                && !hunted.scope.keeps(Scope.Part.OPERATIONS)
                && (hunted.stated || calm.cluster().protocol().promises().isEmpty())
                && hunted.calibration.ended()
                && hunted.limits.isEmpty()
                && hunted.varied.isEmpty()
                && hunted.requiredPromises.promises(calm).stream()
                        .anyMatch(List.of(Promise.LINEARIZABLE, Promise.SEQUENTIAL)::contains)
                && calm.clients().size() > 1
                && calm.clients().stream()
                        .allMatch(client -> RegisterWorkload.KIND.equals(client.workload()));
        return Stream.of(values())
                .filter(kind -> mayReplace
                        && calm.cluster().protocol().serves(kind.command)
                        && Watchdog.over(overseer -> kind.works(hunted, overseer))
                                .orElse(false))
                .toList();
    }

    /**
     * Few protocols say what they serve, so contending clients try this operation in a run without
     * faults.
     */
    private boolean works(HuntedScenario hunted, LongConsumer overseer) {
        long timeoutNanos = hunted.longestTimeoutNanos();
        Setup setup = Load.contending(hunted, this)
                .setup()
                .map(contending -> contending.lasting(6 * timeoutNanos))
                .orElse(null);
        if (setup == null
                || !(new Oracle(hunted, overseer, false).judge(setup, 1, null)
                        instanceof RunResult.Passed kept)) {
            return false;
        }
        List<Operation> all = kept.assessment().run().history().operations();
        long successes = all.stream()
                .filter(operation -> operation.ok() && command.isInstance(operation.command()))
                .count();
        return successes >= SUCCESSES
                && hunted.requiredPromises.areSameFor(
                        all.stream().map(Operation::command).toList(), hunted.calm);
    }
}
