package dev.anachron.engine;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Digest;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.RandomStream;
import dev.anachron.cli.bench.BallGame;
import dev.anachron.engine.loop.Event;
import dev.anachron.engine.loop.EventLoop;

/**
 * Ping-pong with only the work that a run with a hash needs: our queue, a drawn delay, and the
 * digest of each sending and each delivery. It has no processes, outboxes or links, so no fault
 * could strike it.
 */
public final class LeastPingPong {
    private record Ball(int to, long hop) implements Described {
        @Override
        public void describe(Description description) {
            description.word("Ball").value(hop);
        }
    }

    private final EventLoop loop;
    private final RandomStream random;
    private final Digest digest = new Digest();
    private final Fingerprint fingerprint = new Fingerprint();

    private long sent;

    /** The next arrival of one ball. */
    private final class Arrival extends Event {
        private Ball ball = new Ball(0, 0);
        private long number;

        @Override
        public void happen() {
            digest.mix(loop.nowNanos(), number, ball.to());
            send(this, ball.to(), ball.hop() + 1);
        }

        @Override
        public String text() {
            return "ball " + number;
        }
    }

    public LeastPingPong(long durationNanos, long seed) {
        loop = new EventLoop(durationNanos);
        random = RandomStream.root(seed);
    }

    /** Runs from start to end; returns how many messages were delivered. */
    public long run() {
        for (int i = 0; i < BallGame.BALLS; i++) {
            send(new Arrival(), i % BallGame.NODES, i);
        }
        loop.runUntil(() -> false);
        return loop.events();
    }

    private void send(Arrival arrival, int from, long hop) {
        Ball ball = new Ball(BallGame.next(from, hop), hop);
        digest.mix(loop.nowNanos(), from, fingerprint.take(ball));
        arrival.ball = ball;
        arrival.number = sent++;
        loop.at(loop.nowNanos() + BallGame.LATENCY.sampleNanos(random), arrival);
    }
}
