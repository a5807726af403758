package dev.anachron.adapter.hazelcast;

import com.hazelcast.config.cp.RaftAlgorithmConfig;
import com.hazelcast.cp.internal.RaftGroupId;
import com.hazelcast.cp.internal.raft.impl.RaftEndpoint;
import com.hazelcast.cp.internal.raft.impl.RaftIntegration;
import com.hazelcast.cp.internal.raft.impl.RaftNode;
import com.hazelcast.cp.internal.raft.impl.RaftNodeImpl;
import com.hazelcast.cp.internal.raft.impl.RaftRole;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.logging.NoLogFactory;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raft nodes without persistence, as in Hazelcast's open-source edition. A test delivers each
 * message and fires each timer by hand. Messages between two members keep their order. No class of
 * Anachron takes part.
 */
final class Group {
    private static final AtomicLong NOW_MILLIS = new AtomicLong();

    static {
        System.setProperty("com.hazelcast.clock.impl", ManualClock.class.getName());
        // As in production. The library would catch a failed assert, and go on differently.
        Group.class.getClassLoader().setPackageAssertionStatus("com.hazelcast", false);
    }

    private final List<Member> members = new ArrayList<>();
    private final List<Envelope> underWay = new ArrayList<>();

    public static final class ManualClock extends Clock.ClockImpl {
        @Override
        protected long currentTimeMillis() {
            return NOW_MILLIS.get();
        }
    }

    private record Endpoint(String name) implements RaftEndpoint {
        @Override
        public UUID getUuid() {
            return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        }
    }

    private record Envelope(RaftEndpoint from, RaftEndpoint to, Object message) {}

    /** The members n1 to n{@code size}, of which n1 leads. */
    Group(int size) {
        this(size, new RaftAlgorithmConfig());
    }

    Group(int size, RaftAlgorithmConfig config) {
        List<RaftEndpoint> endpoints = Stream.iterate(1, n -> n + 1)
                .limit(size)
                .<RaftEndpoint>map(n -> new Endpoint("n" + n))
                .toList();
        endpoints.forEach(self -> members.add(new Member(self, endpoints, config)));
        members.forEach(member -> member.raft.start());
        member(1).fire("LeaderFailureDetectionTask");
        exchange(members.toArray(Member[]::new));
    }

    Member member(int number) {
        return members.get(number - 1);
    }

    /** More than the 25 s after which followers give up a leader, and a leader its followers. */
    void passHalfAMinute() {
        NOW_MILLIS.addAndGet(30_000);
    }

    /** Delivers the messages that are under way in this direction. */
    void deliver(Member from, Member to) {
        List<Envelope> due = between(from, to);
        underWay.removeAll(due);
        due.forEach(envelope -> to.handle(envelope.message()));
    }

    /** Loses the messages that are under way in this direction. */
    void lose(Member from, Member to) {
        underWay.removeAll(between(from, to));
    }

    void loseAll() {
        underWay.clear();
    }

    private List<Envelope> between(Member from, Member to) {
        return underWay.stream()
                .filter(one -> one.from().equals(from.endpoint) && one.to().equals(to.endpoint))
                .toList();
    }

    /** Lets these members talk for 20 rounds, which is enough to fall silent. */
    void exchange(Member... connected) {
        for (int round = 0; round < 20; round++) {
            for (Member from : connected) {
                Stream.of(connected).forEach(to -> deliver(from, to));
            }
        }
    }

    /** A pre-vote and a vote. The winner's first entry is then under way. */
    void elect(Member candidate, Member... voters) {
        candidate.startPreVote();
        for (int phase = 0; phase < 2; phase++) {
            Stream.of(voters).forEach(voter -> deliver(candidate, voter));
            Stream.of(voters).forEach(voter -> deliver(voter, candidate));
        }
        if (!candidate.leads()) {
            throw new AssertionError(candidate.endpoint + " was not elected");
        }
    }

    /**
     * Its state machine is a list. A write appends its text, and the query "read" returns the list.
     */
    final class Member implements InvocationHandler {
        final RaftEndpoint endpoint;
        final RaftNodeImpl raft;
        final List<Object> applied = new ArrayList<>();
        private final List<Runnable> timers = new ArrayList<>();

        private Member(RaftEndpoint self, List<RaftEndpoint> all, RaftAlgorithmConfig config) {
            endpoint = self;
            RaftIntegration integration = (RaftIntegration) Proxy.newProxyInstance(
                    Group.class.getClassLoader(), new Class<?>[] {RaftIntegration.class}, this);
            raft = RaftNodeImpl.newRaftNode(
                    new RaftGroupId("group", 0, 0), self, all, config, integration);
        }

        boolean leads() {
            return raft.state().role() == RaftRole.LEADER;
        }

        InternalCompletableFuture<?> write(String text) {
            return raft.replicate(text);
        }

        /** Runs the scheduled tasks of this class. */
        void fire(String task) {
            List<Runnable> due = timers.stream()
                    .filter(timer -> timer.getClass().getSimpleName().equals(task))
                    .toList();
            timers.removeAll(due);
            due.forEach(Runnable::run);
        }

        void startPreVote() {
            fire("PreVoteTimeoutTask");
            fire("LeaderFailureDetectionTask");
        }

        /** Ends the longest back-off, so that a leader sends again what was not acknowledged. */
        void resend() {
            for (int round = 0; round < 20; round++) {
                fire("AppendRequestBackoffResetTask");
            }
        }

        private void handle(Object message) {
            for (Method method : RaftNode.class.getMethods()) {
                if (method.getName().startsWith("handle")
                        && method.getParameterTypes()[0].isInstance(message)) {
                    try {
                        method.invoke(raft, message);
                    } catch (ReflectiveOperationException e) {
                        throw new LinkageError(method.getName(), e);
                    }
                }
            }
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
            return switch (method.getName()) {
                case "getLogger" -> new NoLogFactory().getLogger("raft");
                case "isReady", "isReachable", "isLinearizableReadOptimizationEnabled" -> true;
                case "newCompletableFuture" -> new InternalCompletableFuture<>();
                case "getAppendedEntryOnLeaderElection" -> "no-op";
                case "send" ->
                    underWay.add(new Envelope(endpoint, (RaftEndpoint) arguments[1], arguments[0]));
                case "schedule" -> timers.add((Runnable) arguments[0]);
                case "execute" -> {
                    ((Runnable) arguments[0]).run();
                    yield null;
                }
                case "runOperation" -> run(arguments[0]);
                case "takeSnapshot" -> List.copyOf(applied);
                case "restoreSnapshot" -> {
                    applied.clear();
                    yield applied.addAll((List<?>) arguments[0]);
                }
                default -> null;
            };
        }

        private List<Object> run(Object operation) {
            if (!operation.equals("read") && !operation.equals("no-op")) {
                applied.add(operation);
            }
            return List.copyOf(applied);
        }
    }
}
