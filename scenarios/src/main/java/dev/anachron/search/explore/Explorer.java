package dev.anachron.search.explore;

import dev.anachron.base.Shards;
import dev.anachron.check.invariant.Guard.Breach;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.protocol.primarybackup.PrimaryBackupProtocol;
import dev.anachron.scenario.Setup;

/**
 * The model checker: tries every order of messages, timeouts and crashes within bounds, and looks
 * for a broken promise.
 *
 * <p>A search in which no node became leader or proposed a value is reported as untested.
 */
public final class Explorer {
    private Explorer() {}

    /** Receives the progress of a search now and then. */
    public interface Watcher {
        /**
         * Called with the progress.
         *
         * @param states the number of states found
         * @param open the number of these that are not examined yet
         * @param depth the number of steps to the last one
         */
        void met(int states, int open, int depth);
    }

    /**
     * Searches for steps that break a promise.
     *
     * @param yaml a scenario without variants
     * @param afterNanos the time for which the scenario runs as written before the search begins; 0
     *     for nodes that have just started, without clients
     */
    public static Explored explore(String yaml, long afterNanos, Bounds bounds, Watcher watcher) {
        Frame frame = Frame.of(yaml, afterNanos);
        Setup setup = frame.setup();
        refuseUnexplorable(setup);
        Space space = new Space(setup, bounds);
        Prologue prologue = new Prologue(space, setup);
        prologue.follow(setup, frame.seed());
        StateSearch search = new StateSearch(space, prologue.state(), bounds, watcher);
        search.run();
        Breach breach = search.breach();
        Counterexample found = breach == null
                ? null
                : new Counterexample(breach.promise(), frame, prologue, search.way(), space);
        return search.explored(found);
    }

    private static void refuseUnexplorable(Setup setup) {
        if (setup.cluster().protocol() instanceof ProgramProtocol) {
            throw new UnexplorableException(
                    "its nodes are processes, which cannot be put back to an"
                            + " earlier state; expected a protocol in Java");
        }
        if (OwnProtocols.hostLibrary()
                && OwnProtocols.namesInUse().contains(setup.cluster().protocol().name())) {
            throw new UnexplorableException(
                    "its nodes host a library, whose tasks, futures and clock readings cannot be compared"
                            + " between states; 'anachron hunt' tries its faults instead");
        }
        if (setup.cluster().nodes().stream()
                .map(setup.cluster()::version)
                .anyMatch(version -> version.protocol() instanceof PrimaryBackupProtocol protocol
                        && protocol.hasOutsideService(version.settings()))) {
            throw new UnexplorableException(
                    "its nodes share a service outside the cluster, which cannot be put back to an"
                            + " earlier state; 'anachron hunt' tries its faults instead");
        }
        Shards shards = setup.cluster().shards();
        if (shards.divided() || !shards.routers().isEmpty()) {
            throw new UnexplorableException(
                    "its nodes are divided into shards; expected a cluster with one log");
        }
        if (setup.network().topology().fifo()) {
            throw new UnexplorableException("its links keep the order of messages, and here every"
                    + " order is tried; expected network.fifo: false");
        }
    }
}
