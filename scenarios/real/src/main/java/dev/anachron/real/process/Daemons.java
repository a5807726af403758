package dev.anachron.real.process;

import dev.anachron.program.DaemonThreads;

/** Threads that do not keep Java from ending. */
public final class Daemons {
    private Daemons() {}

    public static Thread thread(Runnable work) {
        return new DaemonThreads("anachron-real").newThread(work);
    }
}
