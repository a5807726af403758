package dev.anachron.adapter.microraft;

import io.microraft.Ordered;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Nodes of MicroRaft with its default settings, on one thread and a manual clock. It uses nothing
 * of Anachron.
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class Group extends Clock {
    /** Which messages arrive. */
    Predicate<Packet> passes = packet -> true;

    /** The others. */
    final List<Packet> held = new ArrayList<>();

    private final List<RaftEndpoint> members;
    private final Map<Integer, Member> running = new TreeMap<>();
    private final Map<Integer, MemoryStore> stores = new TreeMap<>();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>(
            Comparator.comparingLong(Task::atMillis).thenComparingLong(Task::number));
    private long nowMillis = 1_000_000;
    private long numbers;

    record Id(int number) implements RaftEndpoint {
        @Override
        public Object getId() {
            return number;
        }
    }

    record Packet(int from, int to, RaftMessage message) {
        boolean touches(int node) {
            return from == node || to == node;
        }
    }

    private record Task(long atMillis, long number, Member owner, Runnable code) {}

    Group(int size) {
        members = IntStream.rangeClosed(1, size).<RaftEndpoint>mapToObj(Id::new).toList();
    }

    /** Starts these nodes, or restarts them from their stores. */
    void start(int... nodes) {
        for (int node : nodes) {
            Member member = new Member(node, stores.computeIfAbsent(node, _ -> new MemoryStore()));
            running.put(node, member);
            member.raft.start();
        }
    }

    void crash(int node) {
        running.remove(node);
    }

    void run(long millis) {
        long endMillis = nowMillis + millis;
        while (!tasks.isEmpty() && tasks.element().atMillis() <= endMillis) {
            Task task = tasks.remove();
            nowMillis = task.atMillis();
            if (running.containsValue(task.owner())) {
                task.code().run();
            }
        }
        nowMillis = endMillis;
    }

    void deliver(Packet packet) {
        Member receiver = running.get(packet.to());
        if (receiver != null) {
            receiver.schedule(
                    () -> receiver.raft.handle(packet.message()), 1, TimeUnit.MILLISECONDS);
        }
    }

    RaftNode node(int node) {
        return Objects.requireNonNull(running.get(node)).raft;
    }

    List<Integer> leaders() {
        return running.keySet().stream()
                .filter(node -> new Id(node).equals(node(node).getTerm().getLeaderEndpoint()))
                .toList();
    }

    /**
     * The writes that the node has applied when it acknowledges this one; "none" if it does not.
     */
    String write(int node, String value) {
        return answer(node(node).replicate(value));
    }

    String answer(CompletableFuture<Ordered<String>> future) {
        run(100);
        return future.thenApply(Ordered::getResult)
                .exceptionally(failure -> "none")
                .getNow("none");
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(nowMillis);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }

    /** Its state is the text of all writes. Writes are letters, and a query is empty. */
    private final class Member implements RaftNodeExecutor, Transport, StateMachine {
        final RaftNode raft;
        private final int number;
        private String state = "";

        Member(int number, MemoryStore store) {
            this.number = number;
            RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder()
                    .setGroupId("group")
                    .setExecutor(this)
                    .setTransport(this)
                    .setStateMachine(this)
                    .setStore(store)
                    .setClock(Group.this)
                    .setRandom(new Random(number));
            store.restored()
                    .ifPresentOrElse(
                            builder::setRestoredState,
                            () -> builder.setLocalEndpoint(new Id(number))
                                    .setInitialGroupMembers(members));
            this.raft = builder.build();
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            tasks.add(new Task(nowMillis + unit.toMillis(delay), numbers++, this, task));
        }

        @Override
        public void execute(Runnable task) {
            schedule(task, 0, TimeUnit.MILLISECONDS);
        }

        @Override
        public void submit(Runnable task) {
            execute(task);
        }

        @Override
        public void send(RaftEndpoint to, RaftMessage message) {
            Packet packet = new Packet(number, ((Id) to).number(), message);
            if (passes.test(packet)) {
                deliver(packet);
            } else {
                held.add(packet);
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }

        @Override
        public Object runOperation(long index, Object operation) {
            state += operation;
            return state;
        }

        @Override
        public Object getNewTermOperation() {
            return "";
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept(state);
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            state = (String) chunks.get(0);
        }
    }
}
