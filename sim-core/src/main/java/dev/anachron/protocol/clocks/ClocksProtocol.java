package dev.anachron.protocol.clocks;

import dev.anachron.spi.Deployment;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.List;

/** Nodes that send each other letters, each with a logical clock. */
public final class ClocksProtocol implements Protocol {
    static final String VECTOR = "vector";
    static final String ROUND = "round";

    private static final List<Setting> SETTINGS = List.of(
            Setting.choice(
                    "clock",
                    "lamport",
                    List.of("lamport", VECTOR),
                    "What counts events: one number in each node (Lamport, 1978), or in each node a"
                            + " number for every node (Mattern, 1989)."),
            Setting.choice(
                    "letters",
                    "anywhere",
                    List.of("anywhere", ROUND),
                    "Which messages are sent: each node writes to random others, with some local events in"
                            + " between; or one letter goes round, from each node to the next."),
            Setting.range(
                    "pace",
                    "50ms..150ms",
                    "How long a node waits before its next event, drawn each time."),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules to break, for scenarios that show why they are needed."));

    @Override
    public String name() {
        return "clocks";
    }

    @Override
    public String summary() {
        return "Logical clocks by themselves: nodes write each other letters, and each event has a time"
                + " (Lamport, 1978; Mattern, 1989). It serves no clients.";
    }

    @Override
    public List<Objection> incompatibilities(Settings settings, Settings other) {
        return settings.choice("clock").equals(other.choice("clock"))
                ? List.of()
                : List.of(
                        new Objection(
                                "clock",
                                "times of two kinds of clocks cannot be compared; expected the cluster's 'clock'"));
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.NONE;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(Letter.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(ClocksNode.NextDue.class);
    }

    @Override
    public Node create(NodeContext context) {
        return new ClocksNode(context);
    }
}
