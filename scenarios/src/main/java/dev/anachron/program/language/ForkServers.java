package dev.anachron.program.language;

import dev.anachron.program.process.Threads;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A pool of {@link ForkServer}s for one Python program. Runs borrow them, and idle ones end when no
 * run has begun for two seconds.
 */
public final class ForkServers {
    private static final long IDLE_SECONDS = 2;

    private final List<String> command;
    private final Deque<ForkServer> idle = new ConcurrentLinkedDeque<>();
    private final AtomicLong runs = new AtomicLong();
    private volatile boolean possible;

    public ForkServers(List<String> command) {
        this.command = command;
        this.possible = !command.isEmpty() && Threads.canBeSeen();
    }

    /**
     * Lends a server to a run; null if the program cannot be forked. The first run gets one, too,
     * since Python 3.13 draws random bytes at a plain start.
     */
    public @Nullable ForkServer borrow(Path library) {
        runs.incrementAndGet();
        if (!possible) {
            return null;
        }
        ForkServer server = idle.poll();
        if (server == null || !server.isAlive()) {
            server = ForkServer.of(command, library);
        }
        if (server == null) {
            possible = false;
        }
        return server;
    }

    public void giveBack(ForkServer server) {
        idle.push(server);
        long seen = runs.get();
        CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> {
                    if (runs.get() == seen) {
                        end();
                    }
                });
    }

    public void end() {
        for (ForkServer server = idle.poll(); server != null; server = idle.poll()) {
            server.end();
        }
    }
}
