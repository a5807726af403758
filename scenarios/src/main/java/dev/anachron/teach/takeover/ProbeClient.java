package dev.anachron.teach.takeover;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Finds out whether a cluster still serves at some moment, by running it with an extra client that
 * no fault targets.
 */
final class ProbeClient {
    /** No scenario can have this name. */
    private static final NodeId NAME = new NodeId("the probe");

    private static final long TIMEOUT_NANOS = SimTime.seconds(2);
    private static final long RETRY_NANOS = SimTime.millis(100);

    private ProbeClient() {}

    /**
     * Runs the set-up with the extra client, which sends each {@link ClientCommand} once, from this
     * moment on.
     */
    static Run run(Setup setup, long seed, long atNanos, LongConsumer overseer) {
        List<Setup.ClientPlan> clients = new ArrayList<>(setup.clients());
        List<Setup.ScriptStep> script = new ArrayList<>(setup.script());
        setup.clients().stream().findFirst().ifPresent(first -> {
            ClientSettings template = first.settings();
            ClientSettings probeSettings = new ClientSettings(
                    NAME,
                    setup.cluster().nodes(),
                    new ClientSettings.Pace.Scripted(),
                    template.levels(),
                    template.policy(),
                    template.rules(),
                    RETRY_NANOS,
                    TIMEOUT_NANOS);
            clients.add(new Setup.ClientPlan(probeSettings, null, first.workloadSettings()));
            ClientCommand.all(setup)
                    .forEach(command -> script.add(
                            new Setup.ScriptStep(atNanos, NAME, command.command(), null)));
        });
        Setup probed = new Setup(
                atNanos + TIMEOUT_NANOS,
                setup.cluster(),
                setup.network(),
                clients,
                script,
                setup.faults());
        return Simulation.of(probed, seed).withoutTrace().overseenBy(overseer).run();
    }

    /** The number of its commands that succeeded. */
    static long served(Run run) {
        return run.history().operations().stream()
                .filter(operation -> operation.client().equals(NAME) && operation.ok())
                .count();
    }
}
