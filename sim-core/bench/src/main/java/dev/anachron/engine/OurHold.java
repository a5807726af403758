package dev.anachron.engine;

import dev.anachron.base.Digest;
import dev.anachron.base.SimTime;
import dev.anachron.bench.HoldModel;
import dev.anachron.cli.bench.Delays;
import dev.anachron.engine.loop.Event;
import dev.anachron.engine.loop.EventLoop;

/**
 * The hold model on the engine's own event loop, each event folded into a digest by time and kind.
 * Each pending event is an object, as each message is in the engine.
 */
public final class OurHold implements HoldModel {
    private static final int KINDS = 8;

    private final EventLoop loop = new EventLoop(SimTime.LAST);
    private final Digest digest = new Digest();
    private final Delays delays = new Delays();

    /** What happens to each that is pending: it is scheduled again. */
    private final class Hop extends Event {
        private final int kind;

        Hop(int kind) {
            this.kind = kind;
        }

        @Override
        public void happen() {
            digest.mix(loop.nowNanos(), kind);
            loop.at(loop.nowNanos() + delays.next(), this);
        }

        @Override
        public String text() {
            return "a hop of kind " + kind;
        }
    }

    public OurHold(int pending) {

        for (int i = 0; i < pending; i++) {
            loop.at(delays.draw(), new Hop(i % KINDS));
        }
    }

    @Override
    public long run(int events) {
        for (int i = 0; i < events; i++) {
            loop.step();
        }
        return loop.nowNanos();
    }
}
