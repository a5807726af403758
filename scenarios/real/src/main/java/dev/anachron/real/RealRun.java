package dev.anachron.real;

import dev.anachron.base.NodeId;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.engine.Run;
import dev.anachron.engine.SteppedRun;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.observation.Observer;
import dev.anachron.program.process.DaemonThreads;
import dev.anachron.real.process.ServerProcess;
import dev.anachron.real.system.RealCluster;
import dev.anachron.real.system.ServerClient;
import dev.anachron.run.real.RealServers;
import dev.anachron.run.real.RealServers.Plan;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario once on real servers that are already started. The simulator's own clients and
 * faults act on a {@link Gateway} for each server; this class applies each crash, pause and restart
 * to the real process, polls the servers' roles, and finally finds the lost writes.
 */
final class RealRun implements Observer {
    private static final long POLL_MILLIS = 50;
    private static final int WARM_UP_READS = 50;
    private static final long ANSWERS_WITHIN_SECONDS = 5;
    private static final Fact.Role STARTING =
            new Fact.Role("starting", "term", 0, false, RoleKind.OTHER);

    private final Plan plan;
    private final RealCluster cluster;
    private final List<NodeId> nodes;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DaemonThreads("anachron-real"));
    private final Map<NodeId, Fact.Role> roles = new ConcurrentHashMap<>();
    /** The servers that are paused or down. */
    private final Set<NodeId> stopped = ConcurrentHashMap.newKeySet();

    /** The servers that had already ended by themselves when a fault crashed them. */
    private final Set<NodeId> endedEarly = ConcurrentHashMap.newKeySet();

    private @Nullable Calls calls;

    RealRun(Plan plan, RealCluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
        this.nodes = plan.setup().cluster().nodes();
    }

    RealServers.Result run(TraceStore store)
            throws IOException, ExecutionException, InterruptedException {
        try {
            warmUp();
            for (NodeId node : nodes) {
                roles.put(node, cluster.server(node).client().role());
            }
            RealTimeLoop loop =
                    new RealTimeLoop(new SteppedRun(withGateways(), plan.seed(), store, this));
            nodes.forEach(node -> threads.execute(() -> pollRole(node, loop)));
            Calls runCalls = new Calls(
                    cluster, loop, threads, node -> plan.isLockstep() && !stopped.contains(node));
            calls = runCalls;
            cluster.proxy().follow(loop::transitNanos);
            Run run = loop.run();
            SortedMap<String, Integer> errors = runCalls.errors();
            SortedMap<String, String> logs = new TreeMap<>();
            for (NodeId node : nodes) {
                ServerProcess process = cluster.server(node).process();
                logs.put(node.name(), process.log());
                if (process.hasFailed() || endedEarly.contains(node)) {
                    errors.put(node + " ended by itself; see its log", 1);
                }
            }
            return new RealServers.Result(
                    run,
                    lostWrites(run.history()),
                    errors,
                    logs,
                    plan.isLockstep() ? 0 : loop.lateNanos());
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * Loads the client's classes, which would otherwise count as latency. No scenario has the empty
     * key.
     */
    private void warmUp() throws IOException, InterruptedException {
        ServerClient client = cluster.server(plan.leader()).client();
        for (int i = 0; i < WARM_UP_READS; i++) {
            client.get("", false);
        }
        client.compareAndPut("", "0", "0", "");
    }

    private Setup withGateways() {
        Setup setup = plan.setup();
        Setup.Cluster simulated = setup.cluster();
        Protocol gateways = new Gateway.Factory(
                simulated.protocol(),
                node -> new Gateway(
                        request -> Objects.requireNonNull(calls).begin(node, request),
                        () -> role(node),
                        plan.electedNanos() > 0));
        return new Setup(
                setup.durationNanos(),
                new Setup.Cluster(
                        gateways,
                        nodes,
                        simulated.regions(),
                        simulated.shards(),
                        simulated.settings(),
                        Map.of(),
                        Setup.Work.NONE),
                setup.network(),
                setup.clients(),
                setup.script(),
                setup.faults().stream()
                        .filter(fault -> !Counterparts.choosesLeader(fault, plan))
                        .toList(),
                setup.finalReads(),
                setup.measuring(),
                setup.grown());
    }

    private Fact.Role role(NodeId node) {
        return roles.getOrDefault(node, STARTING);
    }

    private void pollRole(NodeId node, RealTimeLoop loop) {
        RealCluster.Server server = cluster.server(node);
        while (!threads.isShutdown()) {
            try {
                Thread.sleep(POLL_MILLIS);
                if (!stopped.contains(node) && server.process().isListening()) {
                    roles.put(node, server.client().role());
                }
            } catch (IOException e) {
                // A server that does not answer keeps its last role.
            } catch (RuntimeException | Error e) {
                loop.fail(e);
                return;
            } catch (InterruptedException over) {
                return;
            }
        }
    }

    @Override
    public void processChanged(
            long atNanos, NodeId party, TraceEvent.ProcessChanged.Change change) {
        if (!nodes.contains(party)) {
            return;
        }
        RealCluster.Server server = cluster.server(party);
        switch (change) {
            case PAUSED -> {
                stopped.add(party);
                server.process().pause();
            }
            case CRASHED -> {
                stopped.add(party);
                if (server.process().hasFailed()) {
                    endedEarly.add(party);
                }
                server.process().kill();
            }
            case RESUMED -> {
                server.process().resume();
                stopped.remove(party);
            }
            case RESTARTED -> restart(party, server);
            case REFUSED -> throw new IllegalStateException("a gateway has no disk to damage");
        }
    }

    private void restart(NodeId node, RealCluster.Server server) {
        roles.remove(node);
        server.client().disconnect();
        try {
            server.process().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stopped.remove(node);
    }

    private Optional<List<Operation>> lostWrites(History history)
            throws ExecutionException, InterruptedException {
        Optional<NodeId> leader = nodes.stream()
                .filter(node -> role(node).leads())
                .max(Comparator.comparingLong(node -> role(node).epoch()))
                .filter(node -> !stopped.contains(node)
                        && cluster.server(node).process().isListening());
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try {
            Set<String> kept = threads.submit(cluster.server(leader.get()).client()::changes)
                    .get(ANSWERS_WITHIN_SECONDS, TimeUnit.SECONDS);
            return Optional.of(TransactionNames.of(history).entrySet().stream()
                    .filter(named -> BindingWrites.isBinding(named.getValue())
                            && !kept.contains(named.getKey()))
                    .map(Map.Entry::getValue)
                    .toList());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException) {
                return Optional.empty();
            }
            throw e;
        } catch (TimeoutException e) {
            return Optional.empty();
        }
    }
}
