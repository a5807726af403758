package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Ends a scenario with reads of every object on every replica, after its clients have stopped and
 * all has healed.
 */
final class FinalReads {
    /** The beginning of the names of the clients that read. */
    private static final String READER = "final-";

    /** The time for elections, repairs and hand-overs of hints. */
    static final long QUIET_NANOS = SimTime.millis(2000);

    private static final int OBJECTS_AT_MOST = 8;

    /** The levels at which a replica answers from its own copy. */
    private static final List<String> OWN_COPY = List.of("eventual", "ONE");

    /**
     * The first replica also reads by the protocol's rules, which may have to recover an object.
     */
    private static final List<String> BY_PROTOCOL = List.of("strong", "all", "ALL");

    private FinalReads() {}

    static boolean isOne(Operation operation) {
        return isReader(operation.client());
    }

    static boolean isReader(NodeId client) {
        return client.name().startsWith(READER);
    }

    /** Whether a read asked for the protocol's strongest level. */
    static boolean isStrong(Operation read, Result result) {
        return result.run()
                .trace()
                .of(Sent.class)
                .anyMatch(sent -> sent.from().equals(read.client())
                        && sent.atNanos() == read.invokedNanos()
                        && sent.message() instanceof Request request
                        && request.level().equals(ConsistencyLevel.STRONG));
    }

    static Document added(Document document, Parties parties) {
        List<String> keys;
        Setup setup;
        try {
            Scenario scenario = document.load().scenario();
            setup = scenario.variants().get(0).setup();
            keys = keys(Simulation.of(setup, scenario.seed())
                    .withoutTrace()
                    .run()
                    .history()
                    .operations());
        } catch (InvalidScenarioException | RuntimeException e) {
            return document; // the judges meet it again, and report it with the scenario
        }
        if (keys.isEmpty() || keys.size() > OBJECTS_AT_MOST) {
            return document;
        }
        long atMillis = parties.millis() + (QUIET_NANOS / SimTime.MILLI) + 300;
        List<Object> readers = new ArrayList<>();
        List<Object> steps = new ArrayList<>();
        boolean transactions = setup.cluster().protocol().transactions();
        for (String node : transactions ? parties.nodes().subList(0, 1) : parties.nodes()) {
            readers.add(map("name", READER + node));
            Map<String, Object> step = map("at", atMillis + "ms", "client", READER + node);
            if (transactions) {
                step.put("transaction", keys.stream().map(key -> "read " + key).toList());
                steps.add(step);
            } else {
                step.put("asks", node);
                keys.stream()
                        .filter(key ->
                                setup.cluster().shards().of(key).nodes().contains(new NodeId(node)))
                        .forEach(key -> steps.addAll(reads(
                                step,
                                key,
                                setup.cluster()
                                        .shards()
                                        .of(key)
                                        .nodes()
                                        .get(0)
                                        .name()
                                        .equals(node),
                                parties)));
            }
        }
        if (!transactions) {
            // Last of all, a client reads as an application would.
            readers.add(map("name", READER + "last"));
            keys.forEach(key -> steps.add(
                    map("at", atMillis + 300 + "ms", "client", READER + "last", "read", key)));
        }
        List<String> others = setup.clients().stream()
                .map(client -> client.settings().id().name())
                .toList();
        return document.with("duration", atMillis + 600 + "ms")
                .adding("clients", readers)
                .adding("script", steps)
                .adding("faults", List.of(map("at", parties.millis() + "ms", "pause", others)));
    }

    private static List<Object> reads(
            Map<String, Object> step, String key, boolean first, Parties parties) {
        List<String> offered = parties.levels("reads").stream()
                .filter(level -> OWN_COPY.contains(level) || (first && BY_PROTOCOL.contains(level)))
                .toList();
        List<Object> reads = new ArrayList<>();
        for (String level : offered.isEmpty() ? List.of("") : offered) {
            Map<String, Object> read = map();
            read.putAll(step);
            read.put("read", key);
            if (!level.isEmpty()) {
                read.put("consistency", level);
            }
            reads.add(read);
        }
        return reads;
    }

    /** The objects that clients tried to change. */
    static List<String> keys(List<Operation> operations) {
        return operations.stream()
                .map(Operation::command)
                .flatMap(command -> command instanceof Command.Transaction transaction
                        ? transaction.statements().stream()
                                .filter(Statement::writes)
                                .map(Statement::target)
                        : command.readsOnly() || command.locks()
                                ? Stream.empty()
                                : Stream.of(command.key()))
                .distinct()
                .toList();
    }
}
