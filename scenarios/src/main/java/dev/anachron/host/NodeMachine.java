package dev.anachron.host;

import dev.anachron.rewrite.Environment;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A node's clocks, random numbers and log, for rewritten code and for code that takes them as
 * arguments.
 */
final class NodeMachine implements Environment.Machine {
    private final NodeContext context;

    /** Null before the node starts. */
    private @Nullable Outbox outbox;

    NodeMachine(NodeContext context) {
        this.context = context;
    }

    void logTo(Outbox ofHandler) {
        outbox = ofHandler;
    }

    @Override
    public Instant now() {
        return Environment.START.plusNanos(context.clock().wallNanos());
    }

    @Override
    public long nanoTime() {
        return context.clock().nowNanos();
    }

    @Override
    public long nextLong() {
        return context.random().nextLong();
    }

    @Override
    public boolean keepsLog() {
        return outbox != null && outbox.keepsLog();
    }

    @Override
    public void log(String level, String text) {
        if (outbox != null) {
            outbox.log(level, text);
        }
    }

    Clock clock(ZoneId zone) {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return zone;
            }

            @Override
            public Clock withZone(ZoneId other) {
                return clock(other);
            }

            @Override
            public Instant instant() {
                return now();
            }
        };
    }

    Random random() {
        return new Random(0) {
            @Override
            protected int next(int bits) {
                return (int) (NodeMachine.this.nextLong() >>> (Long.SIZE - bits));
            }
        };
    }
}
