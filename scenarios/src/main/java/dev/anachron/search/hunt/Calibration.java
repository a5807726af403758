package dev.anachron.search.hunt;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.SecondLook;
import dev.anachron.fault.Cue;
import dev.anachron.history.Operation;
import dev.anachron.observation.Observer;
import dev.anachron.observation.SimulationException;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.run.bounded.Watchdog;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Observes a run without faults (a calm run) before a hunt, to learn the cluster's timeouts, its
 * message types and what its clients send.
 */
final class Calibration implements Observer {
    private static final long RUN_AT_MOST_NANOS = SimTime.seconds(300);
    private static final int MESSAGES_AT_MOST = 10_000;
    private static final int SAMPLES = 30;
    private static final int TIMEOUTS_TO_WATCH = 3;

    /** The timeout of nodes without timers: the time after which clients ask again by default. */
    private static final long DEFAULT_TIMEOUT_NANOS = 100 * SimTime.MILLI;

    /** Longer timers never fire in a hunt. */
    private static final long TIMEOUT_AT_MOST_NANOS = SimTime.seconds(60);

    final Vocabulary vocabulary;

    private final List<NodeId> nodes;
    private final boolean hasClients;

    /** By the name of a timer, the first delays with which nodes set it. */
    private final SortedMap<String, List<Long>> delays = new TreeMap<>();

    private final List<Operation> operations = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private long longestTimeoutNanos = DEFAULT_TIMEOUT_NANOS;
    private long anyTimerNanos;
    private int messages;
    private long endNanos;

    private Calibration(Setup setup) {
        this.nodes = setup.cluster().nodes();
        this.hasClients = !setup.clients().isEmpty();
        this.vocabulary = new Vocabulary(setup.cluster().protocol());
    }

    static Calibration of(Setup calm) {
        Calibration calibration = new Calibration(calm);
        try {
            calibration.endNanos = Watchdog.over(overseer -> SecondLook.observed(
                                    calm.lasting(RUN_AT_MOST_NANOS), 1, overseer, calibration)
                            .simulatedNanos())
                    .orElse(0L);
        } catch (SimulationException e) {
            // The hunt will report it, with the smallest scenario.
        }
        return calibration;
    }

    @Override
    public void timerSet(NodeId party, Timer timer, long delayNanos) {
        anyTimerNanos = Math.max(anyTimerNanos, delayNanos);
        if (nodes.contains(party)
                && delayNanos >= SimTime.MILLI
                && delayNanos <= TIMEOUT_AT_MOST_NANOS) {
            List<Long> first =
                    delays.computeIfAbsent(DescriptionParts.name(timer), _ -> new ArrayList<>());
            if (first.size() < SAMPLES) {
                first.add(delayNanos);
                longestTimeoutNanos = Math.max(longestTimeoutNanos, median(first));
            }
        }
    }

    @Override
    public void noted(long atNanos, NodeId party, Fact fact) {
        vocabulary.add(Cue.of(fact));
    }

    @Override
    public void received(long atNanos, NodeId receiver, Message message) {
        messages++;
        vocabulary.add(message);
    }

    @Override
    public void invoked(long atNanos, NodeId client, Command command) {
        commands.add(command);
    }

    @Override
    public void completed(Operation operation) {
        operations.add(operation);
    }

    @Override
    public boolean hasSeenEnough(long nowNanos) {
        return nowNanos >= TIMEOUTS_TO_WATCH * longestTimeoutNanos
                ? !hasClients || operations.size() >= SAMPLES || messages >= MESSAGES_AT_MOST
                : messages >= 10 * MESSAGES_AT_MOST;
    }

    /** Whether the calm run came to an end. Otherwise no other calm run would. */
    boolean ended() {
        return endNanos > 0;
    }

    private static long median(List<Long> some) {
        return some.stream().sorted().toList().get(some.size() / 2);
    }

    /**
     * The usual delay of each kind of timer, and the durations that the scenario sets; the longest
     * last. If nodes set no timer, the defaults of durations count, too.
     */
    List<Long> timeoutsNanos(Setup.Cluster cluster, List<String> written) {
        List<Long> timers =
                delays.values().stream().map(Calibration::median).sorted().toList();
        List<Long> settings = cluster.protocol().settings().stream()
                .filter(setting -> setting.kind() == Setting.Kind.DURATION
                        && cluster.settings().has(setting.name()))
                .filter(setting -> timers.isEmpty() || written.contains(setting.name()))
                .map(setting -> cluster.settings().duration(setting.name()))
                .filter(nanos -> nanos >= SimTime.MILLI && nanos <= TIMEOUT_AT_MOST_NANOS)
                .sorted()
                .toList();
        List<Long> all =
                Stream.concat(timers.stream(), settings.stream()).sorted().toList();
        return all.isEmpty() ? List.of(DEFAULT_TIMEOUT_NANOS) : all;
    }

    /** Whether a timer is longer than any that a calm cluster sets. */
    boolean isBackedOff(long delayNanos) {
        return delayNanos > 2 * longestTimeoutNanos
                && (anyTimerNanos <= TIMEOUT_AT_MOST_NANOS || delayNanos > anyTimerNanos);
    }

    /** All that clients sent. */
    List<Command> commands() {
        return commands;
    }

    /** The commands that were still served towards the end. */
    List<Command> servedLate() {
        return operations.stream()
                .filter(operation -> operation.ok() && operation.returnedNanos() > endNanos / 2)
                .map(Operation::command)
                .toList();
    }
}
