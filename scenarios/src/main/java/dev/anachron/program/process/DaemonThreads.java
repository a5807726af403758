package dev.anachron.program.process;

import java.util.concurrent.ThreadFactory;

/** Creates threads that do not keep Java from ending. */
public record DaemonThreads(String name) implements ThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }
}
