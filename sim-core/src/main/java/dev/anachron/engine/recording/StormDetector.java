package dev.anachron.engine.recording;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Timer;
import dev.anachron.trace.Storm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stops a run that has a <i>storm</i>: a burst of messages or timers that the requests of clients
 * do not explain. The test does not depend on the budget of a search, so every repetition of the
 * run finds the same storm.
 *
 * <p>Treating an exhausted budget as a failure would blame runs that are only long, and could not
 * be replayed.
 */
public final class StormDetector {
    /**
     * The rate of events that needs no explanation. A node that never rests handles 50,000 inputs
     * per second by default.
     */
    private static final int ALLOWED_PER_SECOND = 20_000;

    /** Shorter bursts are common, and are not sampled. */
    private static final int SAMPLED_FROM = 1_000;

    /** A prime, so that the samples do not keep step with a cycle of messages. */
    private static final int SAMPLED_EVERY = 61;

    /** A burst that lasts to the end of the run is a storm from this size on. */
    private static final int STORM_SIZE_AT_END = 30_000;

    /** The most timers, and the most messages, of a node that one answer explains. */
    private static final int MAX_PER_ANSWER = 5_000;

    private static final int RECENT_REQUESTS = 256;
    private static final int EVENTS_BETWEEN_SAMPLES = 2_000;

    private final EventLoop loop;
    private final int nodes;
    private final Activity[] activities;
    private final LeakyBucket messages;
    private final Map<LeakyBucket, Burst> bursts = new LinkedHashMap<>();
    private long limit = Long.MAX_VALUE;
    private long requests;
    private long risingUntilEvent;

    /** The messages with which nodes may answer copies that the network had kept. */
    private long answersToCopies;

    private @Nullable Storm storm;

    /** The recent work of one node. */
    private static final class Activity {
        final LeakyBucket timers = new LeakyBucket(ALLOWED_PER_SECOND);
        boolean owesAnswer;
        long timersForAnswer;
        long messagesForAnswer;
        /** The messages that the present handler may still send as heartbeats or retries. */
        long retries;

        void beginAnswer(boolean owed) {
            owesAnswer = owed;
            timersForAnswer = 0;
            messagesForAnswer = 0;
        }
    }

    StormDetector(EventLoop loop, int nodes) {
        this.loop = loop;
        this.nodes = nodes;
        this.messages = new LeakyBucket(Math.max(ALLOWED_PER_SECOND, 2_000.0 * nodes));
        this.activities = new Activity[nodes];
        for (int i = 0; i < nodes; i++) {
            activities[i] = new Activity();
        }
    }

    /** Switches the detector on, with the size of a burst that stops the run. */
    public void stopAt(long events) {
        limit = events;
    }

    /** Whether a burst may yet prove to be a storm, so that the run must not end early. */
    public boolean isRising() {
        return loop.events() < risingUntilEvent;
    }

    void received(Party process, Message message) {
        if (process.isNode()) {
            Activity node = activities[process.index()];
            node.retries = 0;
            node.timers.allow(1);
            if (!node.owesAnswer && message instanceof Request) {
                node.beginAnswer(true);
            }
        }
    }

    /** A copy of an old message is on its way. Its receiver may tell all others. */
    public void replayed() {
        answersToCopies += nodes;
    }

    void fired(Party process, Timer timer) {
        if (process.isNode()) {
            Activity node = activities[process.index()];
            node.timersForAnswer++;
            node.retries = nodes * (requests + 10);
            count(node.timers, process.id(), timer);
        }
    }

    public void sent(Party from, Party to, Message message) {
        if (!from.isNode()) {
            requests++;
            messages.allow(4L * nodes);
            return;
        }
        Activity node = activities[from.index()];
        if (!to.isNode()) {
            if (message instanceof Response.Done) {
                answered(node);
            }
        } else if (node.retries > 0) {
            // The receiver may answer it, and tell all others.
            node.retries--;
            messages.allow(2L * nodes);
        } else {
            node.messagesForAnswer++;
            count(messages, from.id(), message);
        }
    }

    /**
     * An answer explains the node's work since the request, and a few rounds in which each node
     * tells all others.
     */
    private void answered(Activity node) {
        node.timers.allow(Math.min(MAX_PER_ANSWER, node.timersForAnswer));
        messages.allow(nodes * (4L * nodes + Math.min(MAX_PER_ANSWER, node.messagesForAnswer)));
        node.beginAnswer(false);
    }

    private void count(LeakyBucket bucket, NodeId node, Described event) {
        long beyond = bucket.add(loop.nowNanos()) - SAMPLED_FROM;
        if (beyond >= 0 && beyond % SAMPLED_EVERY == 0 && limit != Long.MAX_VALUE) {
            sample(bucket, node, event);
        }
    }

    private void sample(LeakyBucket bucket, NodeId node, Described event) {
        if (bucket.burst() == SAMPLED_FROM) {
            bursts.put(
                    bucket,
                    bucket == messages
                            ? new Burst(Storm.Kind.MESSAGES, bucket, messagesToCatchUp())
                            : new Burst(Storm.Kind.TIMERS, bucket, requests));
        }
        Burst burst = Objects.requireNonNull(bursts.get(bucket));
        burst.sample(node, event instanceof Message message ? message.type() : name(event));
        if (bucket.isRising(loop.nowNanos())) {
            risingUntilEvent = loop.events() + EVENTS_BETWEEN_SAMPLES;
        }
        if (storm == null
                && burst.exceeds(Math.max(limit, limit + answersToCopies), loop.nowNanos())) {
            storm = burst.storm(loop.nowNanos(), true);
            loop.stop();
        }
    }

    /**
     * Nodes may pass on each earlier request, and agree again on the recent ones, as after a change
     * of views in PBFT.
     */
    private long messagesToCatchUp() {
        return 4L * nodes * requests + 2L * nodes * nodes * Math.min(requests + 2, RECENT_REQUESTS);
    }

    /** A lambda has no name that is the same in every run. */
    private static String name(Described timer) {
        String name = timer.getClass().getSimpleName();
        return name.isEmpty() || name.contains("$") ? timer.text() : name;
    }

    /** The storm of a run that has ended; null for none. */
    public @Nullable Storm storm() {
        return storm != null
                ? storm
                : bursts.values().stream()
                        .filter(burst -> burst.exceeds(
                                Math.max(STORM_SIZE_AT_END, limit / 10) + answersToCopies,
                                loop.nowNanos()))
                        .map(burst -> burst.storm(loop.nowNanos(), false))
                        .findFirst()
                        .orElse(null);
    }
}
