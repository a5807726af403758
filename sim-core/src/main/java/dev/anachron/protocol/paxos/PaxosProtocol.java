package dev.anachron.protocol.paxos;

import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.StepRules;
import dev.anachron.spi.Timer;

import java.util.List;

/**
 * The {@code paxos} protocol: declares its settings, promises and messages, and creates its nodes.
 */
public final class PaxosProtocol implements Protocol {
    private static final List<Setting> SETTINGS = List.of(
            Setting.choice(
                    "proposers",
                    Rules.ONE,
                    List.of(Rules.ONE, Rules.ALL),
                    "Who proposes: one distinguished proposer, which is elected and needs phase 1 only once"
                            + " (Multi-Paxos; section 3); or every node what its own clients ask, with both"
                            + " phases for each instance."),
            Setting.range(
                    "timeout",
                    "150ms..300ms",
                    "How long a proposer waits for a majority before it begins a new round, and how long the"
                            + " others wait for the distinguished proposer before one of them takes its"
                            + " place; drawn each time."),
            Setting.duration(
                    "heartbeat",
                    "50ms",
                    "How often the distinguished proposer makes itself heard; where all propose, how often a"
                            + " node asks another one what has been chosen."),
            Setting.duration(
                            "back-off",
                            "20ms",
                            "Where all propose: how long at most one that was refused waits until it tries again;"
                                    + " twice as long after each further refusal.")
                    .needing(Requirement.choice("proposers", Rules.ALL)),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules of the paper to break, for scenarios that show why they are needed."),
            GroupCommit.SETTING,
            ParallelFlush.SETTING);

    @Override
    public String name() {
        return "paxos";
    }

    @Override
    public String summary() {
        return "Paxos (Lamport, 2001): a majority of acceptors chooses one value for each instance of a"
                + " log.";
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
    public StepRules stepRules(Deployment deployment) {
        return StepRules.PAXOS;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment).catchingUp();
    }

    @Override
    public long longestTimeoutNanos(Settings settings) {
        Rules rules = Rules.of(settings);
        return Math.max(
                rules.maxTimeoutNanos(), Math.max(rules.heartbeatNanos(), rules.backOffNanos()));
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(PaxosMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(PaxosTimer.Timeout.class, PaxosTimer.TryAgain.class, PaxosTimer.Tick.class);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER
                .reading(
                        ConsistencyLevel.STRONG,
                        ConsistencyLevel.SESSION,
                        ConsistencyLevel.EVENTUAL)
                .heedingTokens();
    }

    @Override
    public Node create(NodeContext context) {
        return new PaxosNode(context);
    }
}
