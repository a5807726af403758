package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a protocol's author implements: it creates the nodes, and tells the simulator the protocol's
 * settings, promises and interface for clients. Only {@link #name()} and {@link #create} are
 * required.
 */
public interface Protocol {
    /** As scenarios write it, for example {@code raft}. */
    String name();

    /** Makes a node, at the start of the run and after each crash. */
    Node create(NodeContext context);

    /** One sentence for {@code list} and the reference. */
    default String summary() {
        return "";
    }

    /** The settings that a scenario may give it. */
    default List<Setting> settings() {
        return List.of();
    }

    /**
     * The types of the messages that nodes send each other, mostly one sealed interface: a scenario
     * may name its records. If there are none, every name in a scenario is taken for right.
     */
    default List<Class<? extends Message>> messages() {
        return List.of();
    }

    /**
     * The types of the timers that nodes set: records, or a sealed interface of them. A scenario
     * may name one by its class, whose name must be the first word of its description. If there are
     * none, every name is taken for right.
     */
    default List<Class<? extends Timer>> timers() {
        return List.of();
    }

    /** The interface of such a cluster for clients. */
    default Service service(Deployment deployment) {
        return Service.BY_LEADER;
    }

    /**
     * The parts of a scenario's demand that such a cluster cannot meet; empty for none. By default
     * a cluster without a leader refuses conditions, since a node can only test one if it knows all
     * commands before.
     */
    default List<Objection> objections(Deployment deployment, Demand demand) {
        if (demand instanceof Demand.Conditions) {
            Service service = service(deployment);
            if (service.leaderless() && !service.keepsLocks()) {
                return List.of(
                        new Objection("they need one order of all commands, which the protocol '"
                                + name() + "' has not; expected for example protocol: raft"));
            }
        }
        return List.of();
    }

    /**
     * Why nodes with these two settings cannot read each other's messages and disks; empty if they
     * can.
     */
    default List<Objection> incompatibilities(Settings settings, Settings other) {
        return List.of();
    }

    /** The promises that it keeps, with the settings and failures under which it does. */
    default List<KeptPromises> promises() {
        return List.of();
    }

    /**
     * Whether the entries that nodes commit and apply are meant to be agreed for good. If not, the
     * rules of consensus judge a run only if its scenario asks for them.
     */
    default boolean usesConsensus() {
        return true;
    }

    /**
     * The rules that each step of its nodes keeps, such as {@link StepRules#RAFT}. With them a
     * search finds mistakes before these do harm.
     */
    default StepRules stepRules(Deployment deployment) {
        return StepRules.NONE;
    }

    /**
     * What such a cluster needs in order to serve again after faults; by default a majority of its
     * nodes.
     */
    default Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment);
    }

    /**
     * The longest ordinary wait for the first leader; 0 if the cluster starts with one, or if that
     * is unknown.
     */
    default long firstElectionNanos(Settings settings) {
        return 0;
    }

    /**
     * The longest time that a node waits before it tries again, which extends the deadline of
     * {@code termination}.
     */
    default long longestTimeoutNanos(Settings settings) {
        return 0;
    }

    /** The nodes that keep an object throughout a run; by default all. */
    default List<NodeId> replicas(Deployment deployment, String key) {
        return deployment.nodes();
    }

    /** The nodes that keep an object after all planned changes of its placement. */
    default List<NodeId> finalReplicas(Deployment deployment, String key) {
        return replicas(deployment, key);
    }

    /** The node to which any other leader hands over; by default none. */
    default Optional<PreferredLeader> preferredLeader(Deployment deployment) {
        return Optional.empty();
    }

    /** Whether clients send it transactions, and nothing else. */
    default boolean transactions() {
        return false;
    }

    /** As {@link #transactions()}, for a protocol in which that depends on its settings. */
    default boolean transactions(Settings settings) {
        return transactions();
    }

    /**
     * Whether the protocol's nodes know such commands. Few serve {@link Command.Generate} or
     * {@link LogRequest}.
     */
    default boolean serves(Class<? extends Command> kind) {
        return kind != Command.Generate.class && kind != LogRequest.class;
    }

    /** How far a run of it can be repeated from its seed. */
    default Repeatability repeatability() {
        return Repeatability.CERTAIN;
    }

    /** How far runs can be repeated. */
    enum Repeatability {
        /** A run that differs shows a mistake. */
        CERTAIN,
        /** The protocol's nodes may have threads, whose races the simulation does not decide. */
        LIKELY,
        /** The protocol's nodes follow the machine's clock. */
        NONE
    }

    /**
     * How many messages of this run did not use the network, such as those to a service beside the
     * cluster, up to the last answer to a client.
     */
    default long localMessages() {
        return 0;
    }

    /** Whether the answer to an addition has the new sum. */
    default boolean answersSums() {
        return true;
    }

    /**
     * The number of messages or timers in one burst, unexplained by requests, at which a run is
     * stopped as a storm. A protocol that never rests by design returns {@link Long#MAX_VALUE}.
     */
    default long stormLimit() {
        return 300_000;
    }

    /** Whether nodes save anything. If not, the settings of their disks have no effect. */
    default boolean usesDisks() {
        return true;
    }

    /**
     * Whether clients have sessions that end with their heartbeats, as in ZooKeeper
     * ({@link SessionMessage}).
     */
    default boolean keepsSessions(Settings settings) {
        return false;
    }

    /**
     * This protocol in a cluster with {@code shards}. By default each shard runs it by itself. A
     * protocol whose nodes work across shards returns one that knows them all.
     */
    default Protocol sharded(Shards shards) {
        return this;
    }

    /**
     * Whether nodes rely on connections that keep the order of messages, as TCP does. Then links
     * keep it, unless the scenario says otherwise.
     */
    default boolean reliesOnOrder() {
        return false;
    }

    /**
     * This protocol for one run. One that holds something outside of the simulation, such as
     * processes, returns a new object, which is closed at the end of the run.
     */
    default Protocol opened() {
        return this;
    }

    /**
     * What these nodes hold together at the end of a run; null if the facts that they noted say it.
     * Nodes that were down have been started from their disks. It is not part of a run's hash.
     */
    default @Nullable FinalState finalState(List<Node> nodes) {
        return null;
    }

    /**
     * Whether the nodes' facts and the {@link #finalState} are known to show every copy of every
     * write. Then they alone decide which writes are lost. Otherwise reads can prove a loss, too.
     */
    default boolean notesEveryCopy() {
        return false;
    }

    /** The run is over, or has failed. */
    default void close() {}

    /**
     * A reason why a cluster does not fit a scenario.
     *
     * @param setting the setting whose value does not fit, {@link #NODES} for the number of nodes,
     *     or {@link #DEMAND}
     * @param expected a message for the user: what is wrong, then what was expected
     */
    record Objection(String setting, String expected) {
        /** The number of nodes does not fit. */
        public static final String NODES = "nodes";

        /** No setting is wrong by itself: the demand does not fit them. */
        public static final String DEMAND = "";

        /** An objection to the demand. */
        public Objection(String expected) {
            this(DEMAND, expected);
        }
    }
}
