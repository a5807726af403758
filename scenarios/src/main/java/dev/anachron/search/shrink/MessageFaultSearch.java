package dev.anachron.search.shrink;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Searches for a single kind of message whose loss or delay is enough. A violation that took many
 * nodes, slow links or several faults may also happen with three nodes if one kind of message is
 * slow or lost.
 */
record MessageFaultSearch(Trying trying) {
    private static final int FEW_NODES = 3;
    private static final int FEW_FAULTS = 3;
    /** The number of seeds that are tried for each type of message. */
    private static final int SEEDS = 3;

    private static final int SOONER_SEEDS = 200;

    /**
     * Tries three nodes with one message type slow, or lost if the scenario had losses, instead of
     * all faults and slow links. A scenario with a few faults and no loss stays as it is, since
     * readers follow those more easily.
     */
    void ofOneKind(String duration) {
        Candidate current = trying.smallest();
        Setup setup = current.setup().orElseThrow();
        int faults = setup.faults().size();
        long losses = setup.faults().stream()
                .filter(planned -> planned.fault().type() == FaultType.LOSS)
                .count();
        if ((losses == 0 && faults > 0 && faults <= FEW_FAULTS)
                || (setup.cluster().nodes().size() <= FEW_NODES && faults <= 1)) {
            return;
        }
        List<Candidate> calm = calm(current, setup, duration);
        List<Candidate> candidates = new ArrayList<>();
        SortedSet<String> types = types(setup, current.seed());
        for (int seed = 0; seed <= SEEDS; seed++) {

            for (String type : types) {
                for (Candidate few : calm) {
                    Candidate seeded = few.withSeed(seed == 0 ? current.seed() : seed);
                    candidates.add(seeded.with("network.types", "{ " + type + ": 50ms }"));
                    if (losses > 0) {
                        candidates.add(seeded.with(
                                "faults",
                                "[{ at: 0ms, loss: { share: 85%, type: " + type + " } }]"));
                    }
                }
            }
        }
        trying.adoptFirstFailing(candidates);
    }

    /** Tries other seeds, with which a random loss may cause the violation earlier. */
    void sooner() {
        boolean sooner = true;
        while (sooner && Schedule.isDrawn(trying.smallest())) {
            Candidate current = trying.smallest();
            long nanos = current.setup().orElseThrow().durationNanos() / 2;
            String half = Quantities.durationText(nanos - nanos % SimTime.MILLI);
            sooner = trying.adoptFirstFailing(LongStream.rangeClosed(1, SOONER_SEEDS)
                    .mapToObj(seed -> current.with("duration", half).withSeed(seed))
                    .toList());
        }
    }

    /** The scenario with few nodes and without faults, with its own quorums and with majorities. */
    private static List<Candidate> calm(Candidate current, Setup setup, String duration) {
        EditableScenario frame = current.frame()
                .with("duration", duration)
                .without("faults")
                .without("cluster.clocks");
        for (String key : frame.keys("network")) {
            frame = key.equals("latency") ? frame : frame.without("network." + key);
        }
        for (String node : dispensable(setup)) {
            frame = frame.withoutParty(node);
        }
        return new Candidate(frame, current.steps()).alsoWithMajorities(FEW_NODES);
    }

    /** All nodes except a few. Those that a client uses are preferred. */
    private static List<String> dispensable(Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        Comparator<NodeId> seen = Comparator.comparing(node -> setup.clients().stream()
                .noneMatch(client -> client.settings().sees().getFirst().equals(node)));
        return nodes.stream().sorted(seen).skip(FEW_NODES).map(NodeId::name).toList();
    }

    /** The types of messages between nodes. */
    private static SortedSet<String> types(Setup setup, long seed) {
        List<NodeId> nodes = setup.cluster().nodes();
        SortedSet<String> types = new TreeSet<>();
        Run run = Simulation.run(setup, seed);
        run.trace().of(Sent.class).forEach(sent -> {
            if (nodes.contains(sent.from()) && nodes.contains(sent.to())) {
                types.add(sent.message().type());
            }
        });
        return types;
    }
}
