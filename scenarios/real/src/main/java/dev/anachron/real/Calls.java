package dev.anachron.real;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.real.system.AbortedException;
import dev.anachron.real.system.RealCluster;
import dev.anachron.real.system.RefusedException;
import dev.anachron.real.system.ServerClient;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Executes the requests of simulated clients on real servers, each on a thread, and delivers the
 * answers back into the run. A real server would apply a retry again, so a change is repeated only
 * after it was refused. In lockstep, the run's clock stops until each statement is done or waits
 * for a lock, which makes the order of scripted transactions repeatable.
 */
final class Calls {
    /**
     * The pause after a statement begins to wait for a lock, so that its check for a deadlock comes
     * before that of the next waiter, even on a busy machine.
     */
    private static final long BETWEEN_WAITS_NANOS = SimTime.millis(30);

    private final RealCluster cluster;
    private final RealTimeLoop loop;
    private final ExecutorService threads;
    private final Predicate<NodeId> lockstep;
    /** The changes that may have taken effect, by their ids. */
    private final Map<String, Change> changes = new ConcurrentHashMap<>();

    private final Map<NodeId, Attempts> latestAttempts = new LinkedHashMap<>();
    private final SortedMap<String, Integer> errors = new ConcurrentSkipListMap<>();
    /** The calls that wait for their server. */
    private final Set<Call> busy = ConcurrentHashMap.newKeySet();

    private int previouslyBlocked;

    private record Change(NodeId node, Response.@Nullable Done answer) {}

    private record Attempts(long serial, List<Call> calls) {}

    /** With a server for which {@code lockstep} holds, the clock stops during each statement. */
    Calls(
            RealCluster cluster,
            RealTimeLoop loop,
            ExecutorService threads,
            Predicate<NodeId> lockstep) {
        this.cluster = cluster;
        this.loop = loop;
        this.threads = threads;
        this.lockstep = lockstep;
    }

    SortedMap<String, Integer> errors() {
        return new TreeMap<>(errors);
    }

    void begin(NodeId node, Request request) {
        Call call = new Call(node, request);
        Change earlier = request.command().readsOnly()
                ? null
                : changes.putIfAbsent(call.id, new Change(node, null));
        if (earlier != null) {
            Response.Done answer = earlier.answer();
            if (answer != null && earlier.node().equals(node)) {
                call.answer(answer); // as TCP would send it again
            }
            return;
        }
        Attempts attempts = latestAttempts.get(request.client());
        if (attempts == null || attempts.serial() < request.serial()) {
            if (attempts != null) {
                attempts.calls().forEach(Call::abandon);
            }
            attempts = new Attempts(request.serial(), new ArrayList<>());
            latestAttempts.put(request.client(), attempts);
        }
        attempts.calls().add(call);
        busy.add(call);
        threads.execute(call);
        awaitStatements(node);
    }

    /**
     * Waits until each statement is done or waits for a lock, as PostgreSQL's isolationtester does.
     */
    private void awaitStatements(NodeId node) {
        if (!lockstep.test(node)) {
            return;
        }
        RealCluster.Server server = cluster.server(node);
        loop.stopUntil(() -> {
            int waiting = busy.size();
            try {
                return waiting == 0
                        || (server.process().isListening() && server.client().blocked() >= waiting);
            } catch (IOException starting) {
                return false; // the statements fail, too
            }
        });
        if (busy.size() > previouslyBlocked) {
            long untilNanos = System.nanoTime() + BETWEEN_WAITS_NANOS;
            loop.stopUntil(() -> System.nanoTime() - untilNanos > 0);
        }
        previouslyBlocked = busy.size();
    }

    private final class Call implements Runnable, ServerClient.Pacing {
        private final NodeId node;
        private final Request request;
        private final String id;
        private volatile CountDownLatch due = new CountDownLatch(0);
        private volatile boolean abandoned;

        Call(NodeId node, Request request) {
            this.node = node;
            this.request = request;
            this.id = TransactionNames.of(request.client(), request.serial());
        }

        @Override
        public void run() {
            RealCluster.Server server = cluster.server(node);
            try {
                if (!server.process().isListening()) {
                    throw new RefusedException("the server does not listen", null);
                }
                Response.Done done = request.done(
                        server.client().execute(request, this), Version.NONE, Version.NONE);
                changes.replace(id, new Change(node, done));
                answer(done);
            } catch (RefusedException e) {
                count(e);
                changes.remove(id);
                answer(
                        e instanceof AbortedException
                                ? new Response.Busy(
                                        request.serial(),
                                        request.attempt(),
                                        to -> to.word("aborted"))
                                : new Response.Redirect(
                                        request.serial(), request.attempt(), e.leader()));
            } catch (IOException e) {
                count(e); // the outcome is unknown, so the client waits for its timeout
            } catch (InterruptedException e) {
                // The client has given up, or the run is over.
            } catch (RuntimeException | Error e) {
                loop.fail(e); // as an unknown outcome, it would excuse whatever the server did
            } finally {
                busy.remove(this);
            }
        }

        private void count(Exception error) {
            errors.merge(
                    Objects.requireNonNullElse(error.getMessage(), error.toString()),
                    1,
                    Integer::sum);
        }

        void answer(Response response) {
            loop.deliver(node, new Gateway.Answered(request, response));
        }

        @Override
        public void sleep(long nanos) throws InterruptedException {
            CountDownLatch next = new CountDownLatch(1);
            loop.atomically(() -> {
                due = next;
                busy.remove(this);
                loop.after(abandoned ? 0 : nanos, this::wake);
            });
            next.await();
            if (abandoned) {
                throw new InterruptedException();
            }
        }

        private void wake() {
            if (due.getCount() > 0) {
                busy.add(this);
                due.countDown();
                awaitStatements(node);
            }
        }

        /** A transaction is rolled back before its next statement. */
        void abandon() {
            abandoned = true;
            wake();
        }
    }
}
