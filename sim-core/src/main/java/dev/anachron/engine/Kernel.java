package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.engine.cluster.Clients;
import dev.anachron.engine.cluster.DiskSearch;
import dev.anachron.engine.cluster.FinalPhase;
import dev.anachron.engine.cluster.Nodes;
import dev.anachron.engine.cluster.Watch;
import dev.anachron.engine.faults.FaultSchedule;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.ProcessContext;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.CauseRecorder;
import dev.anachron.engine.recording.HistoryRecorder;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.engine.transport.Transport;
import dev.anachron.history.History.Circumstances;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.NodeException;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects the parts of one run, starts it and collects its result. Random streams are named after
 * the part that draws from them: {@code link/n1→n2}, {@code node/n3}, {@code client/c1},
 * {@code disk/n2}, {@code handler/n2}, {@code fault/2000000000ns}.
 */
final class Kernel implements ProcessContext.Supervisor {
    final Setup setup;
    final EventLoop loop;
    final Recorder recorder;
    final Processes processes = new Processes();
    final Transport transport;
    final FaultSchedule faults;
    boolean endsAtBrokenRule;

    private final long seed;
    private final RandomStream random;
    private final HistoryRecorder history;
    private final Nodes nodes;
    private final Clients clients;
    private final List<NodeException> exceptions = new ArrayList<>();
    private @Nullable Watch watch;

    /** Set only in a search, whose runs need no hash and no data for pictures. */
    private @Nullable Observer observer;

    Kernel(Setup setup, long seed, boolean digesting, @Nullable TraceSink sink) {
        this.setup = setup;
        this.seed = seed;
        this.random = RandomStream.root(seed);
        this.loop = new EventLoop(setup.durationNanos());
        this.recorder = new Recorder(setup, loop, digesting, sink);
        this.history = new HistoryRecorder(loop, recorder);
        this.transport = new Transport(setup.network(), random, loop, recorder, processes);
        ProcessContext shared = new ProcessContext(loop, recorder, random, transport, this);
        this.nodes = new Nodes(setup, processes, shared);
        this.clients = new Clients(setup, processes, shared, history, seed);
        this.faults = new FaultSchedule(setup, shared, processes, nodes, transport);
    }

    /** Changes all random draws from this instant on, before any other event of the instant. */
    void turn(Simulation.Turn turn) {
        loop.at(turn.atNanos(), "chance takes another course", () -> random.turn(turn.seed()));
    }

    /** Shows the events to an observer, which may end the run. */
    void observedBy(Observer other) {
        observer = other;
        endsAtBrokenRule = other.endsAtBrokenRule();
        recorder.add(other);
    }

    /** Records the states of the nodes at these moments. */
    Watch watch(LongPredicate wanted) {
        Watch fresh = new Watch(wanted);
        setup.script().forEach(step -> fresh.values.use(step.command()));
        watch = fresh;
        return fresh;
    }

    /**
     * Simulates the run.
     *
     * @param overseer gets the number of events before each event; null for none
     * @param trace returns the trace for the hash of the run
     */
    Run run(@Nullable LongConsumer overseer, Function<String, Trace> trace) {
        nodes.open();
        try {
            start();
            loop.runUntil(() -> (overseer != null && endsEarly(overseer))
                    || (endsAtBrokenRule && recorder.hasBrokenRule() && loop.isInstantOver()));
            loop.idleToEnd();
            return finish(trace);
        } finally {
            nodes.close();
        }
    }

    /** Executes events until a condition holds, and keeps no result. */
    void runUntil(BooleanSupplier enough) {
        nodes.open();
        try {
            start();
            loop.runUntil(enough);
        } finally {
            nodes.close();
        }
    }

    private boolean endsEarly(LongConsumer overseer) {
        boolean mayEnd = !recorder.storms.isRising();
        if (mayEnd) {
            overseer.accept(loop.events());
        }
        return observer != null
                && loop.isInstantOver()
                && observer.hasSeenEnough(loop.nowNanos())
                && mayEnd;
    }

    void start() {
        nodes.addProcesses();
        clients.addProcesses();
        faults.planAll(observer == null);
        nodes.startAll();
        clients.startAll();
        if (setup.endsWithReads()) {
            new FinalPhase(setup, processes, recorder, history).plan(loop, faults::heal);
        }
    }

    /** The run up to now, after which nothing more may happen. */
    Run finish(Function<String, Trace> trace) {
        processes.all().forEach(process -> process.timers.countPending());
        SortedMap<String, Long> draws = new TreeMap<>();
        if (observer == null) {
            random.drawsInto(draws);
        }
        Run run = new Run(
                seed,
                loop.nowNanos(),
                loop.events(),
                history.finish(new Circumstances(
                        isLeaderless(),
                        recorder.lastFaultNanos(),
                        setup.finalReads().atNanos())),
                trace.apply(observer != null ? "" : recorder.hash(random)),
                recorder.messages(),
                faults.reports(),
                draws);
        // Last, since it touches disks and random streams.
        DiskSearch disks = new DiskSearch(nodes, loop.nowNanos());
        CauseRecorder causes = recorder.causes;
        Aftermath aftermath = new Aftermath(
                disks.found(),
                transport.traitors.liars(),
                nodes.haveOneProtocol() ? nodes.protocol().finalState(disks.nodes()) : null,
                nodes.haveOneProtocol() && nodes.protocol().notesEveryCopy(),
                causes == null ? new TreeMap<>() : causes.underWay(),
                exceptions,
                nodes.protocol().localMessages(),
                loop.nowNanos(),
                recorder.storms.storm(),
                recorder.checkedSteps(),
                recorder.load.counts(history.allowances(), history.operations()),
                processes.parties().stream()
                        .filter(party -> processes.get(party).clock.wallWasRead)
                        .toList(),
                run.faults().stream()
                        .filter(fault -> !fault.hadEffect())
                        .map(FaultReport::number)
                        .collect(Collectors.toCollection(TreeSet::new)),
                List.copyOf(recorder.prefixHashes),
                setup.cluster().work().crashLosesWrites(),
                setup.cluster().protocol().longestTimeoutNanos(setup.cluster().settings()),
                transport.network.cutLinks(setup.cluster().shards()));
        Trace ended = run.trace().with(aftermath);
        return run.with(
                causes == null
                        ? ended
                        : ended.with(causes.reasons(), causes.log()).withJournal(causes.journal()));
    }

    private boolean isLeaderless() {
        Setup.Cluster cluster = setup.cluster();
        return cluster.service(cluster.shards().all().getFirst()).leaderless();
    }

    @Override
    public void changed(SimProcess process) {
        if (watch != null && process.party.isNode()) {
            watch.values.follow(history.operations());
            watch.changed(loop.nowNanos(), process);
        }
    }

    /**
     * Tells the sockets of a crash. If no node of a shard runs any more, its pauses count as having
     * an effect, even without a request.
     */
    @Override
    public void stopped(SimProcess process) {
        if (!process.life.isUp()) {
            transport.sockets.crashed(process.id);
        }
        for (var shard : setup.cluster().shards().all()) {
            List<NodeId> members = shard.nodes();
            if (members.contains(process.id)
                    && members.stream()
                            .allMatch(node -> processes.get(node).life.isStopped())) {
                members.forEach(node -> processes
                        .get(node)
                        .life
                        .pausedBy
                        .forEach(pause -> recorder.faults.atLeast(pause, "allNodesStopped", 1)));
            }
        }
    }

    @Override
    public void threw(NodeId node, String doing, Throwable thrown) {
        NodeException exception = NodeException.of(loop.nowNanos(), node, doing, thrown);
        exceptions.add(exception);
        faults.crashBy(exception);
    }

    @Override
    public void diskFull(NodeId node, int fault) {
        faults.fault(fault).crash(node);
    }
}
