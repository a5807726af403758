package dev.anachron.engine.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.client.Insistence;
import dev.anachron.client.Router;
import dev.anachron.engine.process.ActiveFaults;
import dev.anachron.engine.process.ProcessContext;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.observation.SimulationException;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.InitialLogs;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.storage.Disk;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates, starts and restarts the nodes of a run, each in the software version that is installed
 * on it. It also opens and closes their protocols.
 */
public final class Nodes {
    private final Setup setup;
    private final Setup.Cluster cluster;
    private final Processes processes;
    private final ProcessContext shared;
    /** Makes the nodes of this run. */
    private Protocol protocol;
    /** Make the nodes of other versions, by the names of their protocols. */
    private final SortedMap<String, Protocol> otherProtocols = new TreeMap<>();
    /** The versions of nodes that a fault has changed. */
    private final SortedMap<NodeId, Version> installed = new TreeMap<>();

    public Nodes(Setup setup, Processes processes, ProcessContext shared) {
        this.setup = setup;
        this.cluster = setup.cluster();
        this.processes = processes;
        this.shared = shared;
        this.protocol = cluster.protocol();
    }

    public void open() {
        shared.recorder().storms.stopAt(protocol.stormLimit());
        String usual = protocol.name();
        protocol = protocol.opened();
        for (Version version : cluster.versions().values()) {
            String name = version.protocol().name();
            if (!name.equals(usual) && !otherProtocols.containsKey(name)) {
                otherProtocols.put(name, version.protocol().opened());
            }
        }
    }

    public void close() {
        protocol.close();
        otherProtocols.values().forEach(Protocol::close);
        otherProtocols.clear();
    }

    public Protocol protocol() {
        return protocol;
    }

    public boolean haveOneProtocol() {
        return otherProtocols.isEmpty();
    }

    public void addProcesses() {
        for (NodeId id : cluster.nodes()) {
            ClockError error = cluster.clocks().getOrDefault(id, ClockError.NONE);
            SimProcess process = processes.add(id, error, cluster.work(), shared);
            InitialLogs.of(cluster.settings()).disk(id).forEach(process.disk.records::write);
            process.disk.records.done(0);
            if (!error.equals(ClockError.NONE)) {
                process.clockChanged();
            }
        }
    }

    public List<SimProcess> all() {
        return cluster.nodes().stream().map(processes::get).toList();
    }

    public void startAll() {
        all().forEach(process -> start(process, create(process)));
    }

    private void start(SimProcess process, Node fresh) {
        Version version = version(process.id);
        process.life.start(fresh, GroupCommit.isOn(version.protocol(), version.settings()));
    }

    /**
     * Starts a node from its disk, unless that is unreadable; returns false if making the node
     * threw an exception.
     */
    public boolean restart(SimProcess process, int fault) {
        Recorder recorder = shared.recorder();
        int unreadableBy = process.disk.records.recover(shared.loop().nowNanos());
        if (unreadableBy != Disk.NOBODY) {
            recorder.processChanged(process.party, Change.REFUSED, unreadableBy);
            recorder.faults.count(unreadableBy, "startsRefused");
            process.life.downBy = ActiveFaults.NONE.with(unreadableBy);
            return true;
        }
        Node fresh;
        try {
            fresh = create(process);
        } catch (SimulationException e) {
            process.handlers.crashOrThrow(
                    "while it started", e.getCause() == null ? e : e.getCause(), e);
            return false;
        } catch (AssertionError e) {
            process.handlers.crashOrThrow("while it started", e, e);
            return false;
        }
        List<Fact.Stored> found = process.handlers.ask("reading its disk", fresh::found);
        recorder.processChanged(process.party, Change.RESTARTED, found, fault);
        start(process, fresh);
        return true;
    }

    private Version version(NodeId node) {
        return installed.getOrDefault(node, cluster.version(node));
    }

    /** Gives a node another version from its next start on; its first one if the name is empty. */
    public void install(NodeId node, String version) {
        installed.put(
                node,
                version.isEmpty()
                        ? cluster.version(node)
                        : Objects.requireNonNull(cluster.versions().get(version), version));
    }

    /** A fresh node with what its disk has kept. */
    Node create(SimProcess process) {
        Version version = version(process.id);
        List<NodeId> shardNodes = cluster.shards().of(process.id).nodes();
        NodeContext context = new NodeContext(
                process.id,
                shardNodes,
                cluster.regions().among(shardNodes),
                shared.random().child("node").child(process.id.name()),
                process.clock,
                version.settings(),
                process.disk.records.saved());
        if (cluster.shards().routers().contains(process.id)) {
            Map<NodeId, Insistence> insistence = new LinkedHashMap<>();
            setup.clients()
                    .forEach(client -> insistence.put(
                            client.settings().id(), client.settings().insistence()));
            return new Router(
                    context,
                    cluster.shards(),
                    new ClientLinks(setup).ofRouter(process.id),
                    cluster.service(cluster.shards().all().getFirst()).writesAnywhere(),
                    shared.sender().tcp(),
                    client -> insistence.getOrDefault(client, Insistence.USUAL));
        }
        long nowNanos = shared.loop().nowNanos();
        String failure = process.id + " cannot be made: ";
        Node node;
        try {
            node = otherProtocols
                    .getOrDefault(version.protocol().name(), protocol)
                    .create(context);
        } catch (RuntimeException e) {
            throw new SimulationException(nowNanos, failure + SimulationException.reason(e), e);
        } catch (LinkageError e) {
            throw new SimulationException(
                    nowNanos, failure + "a jar is missing, or is of another release: " + e, e);
        }
        if (node == null) {
            throw new SimulationException(nowNanos, failure + "the protocol's create() is null");
        }
        return node;
    }
}
