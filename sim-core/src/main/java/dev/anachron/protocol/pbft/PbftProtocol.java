package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.List;

/** PBFT, with its settings in scenarios. */
public final class PbftProtocol implements Protocol {
    private static final List<Setting> SETTINGS = List.of(
            Setting.duration(
                    "timeout",
                    "200ms",
                    "T: a replica that knows of a request asks for another primary when it has not been executed"
                            + " for this long. After a view that executed nothing the next one gets twice as long."),
            Setting.number(
                    "checkpoint-every",
                    "100",
                    "Requests between two checkpoints, at which replicas compare their states and discard old"
                            + " messages. The primary may be at most two checkpoints ahead of the last stable one."),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules of the paper to break, for scenarios that show why they are needed."),
            GroupCommit.SETTING);

    @Override
    public String name() {
        return "pbft";
    }

    @Override
    public String summary() {
        return "PBFT (Castro and Liskov, 1999): a replicated log that tolerates f liars"
                + " among 3f+1 replicas.";
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.despite((deployment.nodes().size() - 1) / 3);
    }

    @Override
    public long longestTimeoutNanos(Settings settings) {
        return settings.duration("timeout");
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public boolean reliesOnOrder() {
        return true;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(PbftMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(PbftTimer.Timeout.class, PbftTimer.Repeat.class, PbftTimer.Behind.class);
    }

    /** A client believes an answer that f+1 replicas give, since one of them is honest. */
    @Override
    public Service service(Deployment deployment) {
        List<NodeId> nodes = deployment.nodes();
        return Service.BY_LEADER
                .believing(Rules.of(deployment.settings(), nodes.size()).repliesNeeded())
                .ledBy(epoch -> Replica.primaryOf(epoch, nodes));
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        return demand instanceof Demand.Run && deployment.settings().number("checkpoint-every") <= 0
                ? List.of(new Objection(
                        "checkpoint-every", "'checkpoint-every' is 0; expected 1 or more"))
                : List.of();
    }

    @Override
    public Node create(NodeContext context) {
        return new PbftNode(context);
    }
}
