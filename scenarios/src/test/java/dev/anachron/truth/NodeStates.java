package dev.anachron.truth;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.truth.Contents.Copies;
import dev.anachron.truth.Contents.Copy;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run with the contents of each node at each moment. From a crash on, a node holds what it later
 * finds on its disk.
 */
final class NodeStates {
    private final Function<Node, Contents> reader;
    private final Map<NodeId, NavigableMap<Long, Contents>> changes = new TreeMap<>();
    private final List<Start> starts = new ArrayList<>();
    final Run run;

    private record Start(NodeId node, long atNanos, Contents found) {}

    NodeStates(Setup setup, long seed, Function<Node, Contents> reader) {
        this.reader = reader;
        this.run = Simulation.run(watched(setup), seed);
        run.trace()
                .of(ProcessChanged.class)
                .filter(event -> event.change() == ProcessChanged.Change.CRASHED)
                .forEach(crash -> record(crash.node(), crash.atNanos(), foundAfter(crash)));
    }

    /** The contents of all nodes, after everything that happened in this instant. */
    Stream<Contents> at(long nanos) {
        return changes.keySet().stream().map(node -> at(node, nanos));
    }

    Contents at(NodeId node, long nanos) {
        return Objects.requireNonNull(changes.get(node)).floorEntry(nanos).getValue();
    }

    Stream<Contents> atTheEnd() {
        return at(SimTime.NEVER);
    }

    /** For each node, its contents from each moment on. */
    Collection<NavigableMap<Long, Contents>> byNode() {
        return changes.values();
    }

    /** The copies of an object on all nodes together, from each moment on at which one changed. */
    NavigableMap<Long, List<Copy>> copiesOf(String key) {
        NavigableMap<Long, List<Copy>> all = new TreeMap<>(Map.of(0L, List.of()));
        for (NavigableMap<Long, Contents> ofNode : byNode()) {
            List<Copy> before = List.of();
            for (Map.Entry<Long, Contents> change : ofNode.entrySet()) {
                List<Copy> after = ((Copies) change.getValue()).of(key);
                if (!after.equals(before)) {
                    all.put(change.getKey(), copiesAt(key, change.getKey()));
                }
                before = after;
            }
        }
        return all;
    }

    private List<Copy> copiesAt(String key, long nanos) {
        return at(nanos).flatMap(node -> ((Copies) node).of(key).stream()).toList();
    }

    /** The engine also starts a node that is still down at the end, to look at its disk. */
    private Contents foundAfter(ProcessChanged crash) {
        return starts.stream()
                .filter(start ->
                        start.node().equals(crash.node()) && start.atNanos() >= crash.atNanos())
                .findFirst()
                .orElseThrow()
                .found();
    }

    private void record(NodeId node, long atNanos, Contents contents) {
        NavigableMap<Long, Contents> ofNode = changes.computeIfAbsent(node, _ -> new TreeMap<>());
        Map.Entry<Long, Contents> before = ofNode.floorEntry(atNanos);
        if (before == null || !before.getValue().equals(contents)) {
            ofNode.put(atNanos, contents);
        }
    }

    private Setup watched(Setup setup) {
        Setup.Cluster cluster = setup.cluster();
        return new Setup(
                setup.durationNanos(),
                new Setup.Cluster(
                        proxy(Protocol.class, new WatchedProtocol(cluster.protocol())),
                        cluster.nodes(),
                        cluster.regions(),
                        cluster.shards(),
                        cluster.settings(),
                        cluster.clocks(),
                        cluster.work()),
                setup.network(),
                setup.clients(),
                setup.script(),
                setup.faults(),
                setup.finalReads(),
                setup.measuring(),
                setup.grown());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Makes watched nodes, and passes all other calls on. */
    private final class WatchedProtocol implements InvocationHandler {
        private final Protocol protocol;

        WatchedProtocol(Protocol protocol) {
            this.protocol = protocol;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
                throws ReflectiveOperationException {
            if (method.getName().equals("finalState")) {
                return protocol.finalState(((List<?>) arguments[0])
                        .stream()
                                .map(node -> ((WatchedNode) Proxy.getInvocationHandler(node)).node)
                                .toList());
            }
            Object result = method.invoke(protocol, arguments);
            return switch (result) {
                case Node node ->
                    proxy(Node.class, new WatchedNode(node, (NodeContext) arguments[0]));
                case Protocol opened -> proxy(Protocol.class, new WatchedProtocol(opened));
                case null, default -> result;
            };
        }
    }

    /** Records a node's contents after each of its handlers. Its monotonic clock must be right. */
    private final class WatchedNode implements InvocationHandler {
        private static final List<String> HANDLERS = List.of("start", "onMessage", "onTimer");

        private final Node node;
        private final NodeContext context;

        WatchedNode(Node node, NodeContext context) {
            this.node = node;
            this.context = context;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
                throws ReflectiveOperationException {
            Object result = method.invoke(node, arguments);
            if (HANDLERS.contains(method.getName())) {
                Contents contents = reader.apply(node);
                long nowNanos = context.clock().nowNanos();
                record(context.self(), nowNanos, contents);
                if (method.getName().equals("start")) {
                    starts.add(new Start(context.self(), nowNanos, contents));
                }
            }
            return result;
        }
    }
}
