package dev.anachron.engine.cluster;

import dev.anachron.base.ClockLine;
import dev.anachron.base.RandomStream;
import dev.anachron.client.Client;
import dev.anachron.client.ClientContext;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ClientTimer;
import dev.anachron.client.RoundRobin;
import dev.anachron.client.SessionClient;
import dev.anachron.engine.process.ProcessContext;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.engine.recording.HistoryRecorder;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.scenario.Setup.Work;
import dev.anachron.spi.Service;
import dev.anachron.workload.Recipe;
import dev.anachron.workload.Values;
import dev.anachron.workload.Workload;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Starts the clients of a run, and gives them their script. */
public final class Clients {
    private final Setup setup;
    private final Processes processes;
    private final ProcessContext shared;
    private final HistoryRecorder history;
    private final RoundRobin roundRobin;
    private final Values values = new Values();

    /** How clients use each shard, by its name. */
    private final Map<String, Service> services = new LinkedHashMap<>();

    public Clients(
            Setup setup,
            Processes processes,
            ProcessContext shared,
            HistoryRecorder history,
            long seed) {
        this.roundRobin = new RoundRobin(seed);
        this.setup = setup;
        this.processes = processes;
        this.shared = shared;
        this.history = history;
        Setup.Cluster cluster = setup.cluster();
        cluster.shards().all().forEach(shard -> services.put(shard.name(), cluster.service(shard)));
    }

    /**
     * Adds a process for each client. Its handlers take no time, and only its wall clock can be
     * wrong, so its timers keep the schedule.
     */
    public void addProcesses() {
        for (ClientPlan plan : setup.clients()) {
            ClockError error =
                    setup.cluster().clocks().getOrDefault(plan.settings().id(), ClockError.NONE);
            SimProcess process =
                    processes.add(plan.settings().id(), ClockError.NONE, Work.NONE, shared);
            if (!error.equals(ClockError.NONE)) {
                process.clock.setWall(
                        new ClockLine(0, error.offsetNanos(), error.driftPpb()),
                        FaultCounters.NOBODY);
                process.clockChanged();
            }
        }
    }

    public void startAll() {
        ActiveClients active = new ActiveClients(setup);
        ClientLinks links = new ClientLinks(setup);
        setup.clients().forEach(plan -> startClient(plan, active, links));
        for (int i = 0; i < setup.script().size(); i++) {
            ScriptStep step = setup.script().get(i);
            ClientTimer.ScriptStep due =
                    new ClientTimer.ScriptStep(i, step.command(), step.level(), step.asks());
            shared.recorder().causedByNothing();
            processes.get(step.client()).timers.arm(due, step.atNanos());
        }
    }

    private void startClient(ClientPlan plan, ActiveClients active, ClientLinks links) {
        ClientSettings settings = plan.settings().endingBy(setup.finalReads().healNanos());
        Workload workload = plan.workload() == null
                ? null
                : plan.workload()
                        .factory()
                        .apply(plan.workloadSettings(), active.workloadNumber(plan));
        if (workload != null) {
            workload.share(values);
        }
        RandomStream clientRandom =
                shared.random().child("client").child(settings.id().name());
        Setup.Cluster cluster = setup.cluster();
        SimProcess process = processes.get(settings.id());
        ClientContext context = new ClientContext(
                clientRandom,
                process.clock,
                history,
                active.place(plan),
                active.all().size(),
                cluster.shards(),
                links.reach(plan),
                shard -> Objects.requireNonNull(services.get(shard.name())),
                processes::has,
                roundRobin,
                shared.sender().tcp());
        process.life.start(
                workload instanceof Recipe recipe
                        ? new SessionClient(settings, recipe, context)
                        : settings.insistence().open()
                                ? new Connections(processes, shared, settings, workload, context)
                                        .first
                                : new Client(settings, workload, context, null),
                false);
    }
}
