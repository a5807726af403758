package dev.anachron.run.real;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.TraceStore;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs set-ups on installed servers. The implementation needs their clients, so it is a module of
 * its own.
 */
public interface RealServers {
    /** The names of the systems, as scenarios write them. */
    List<String> systems();

    /** Reports each part of a variant that has no real counterpart. */
    void check(Plan plan, Problems problems);

    /**
     * The name and version of a system's installed server. If there is none, the exception says how
     * to install it.
     */
    String version(String system) throws RealServersException;

    /** Starts servers, runs the set-up in real time, and ends them. */
    Result run(Plan plan, TraceStore store) throws RealServersException, InterruptedException;

    /**
     * A variant to run.
     *
     * @param written the variant as its author wrote it
     * @param leader the node that leads first in the simulation with this seed; the real leader
     *     gets its name
     * @param electedNanos when the simulation elected it
     */
    record Plan(
            String system,
            Mapping written,
            Setup setup,
            long seed,
            NodeId leader,
            long electedNanos) {
        /**
         * Whether it is a script of transactions. Its clock stops during each statement, so that
         * the order is as written.
         */
        public boolean isLockstep() {
            return setup.cluster().transactions()
                    && setup.clients().stream().allMatch(client -> client.workload() == null);
        }
    }

    /**
     * A run on real servers.
     *
     * @param lostWrites the acknowledged changes that the last leader lacks; empty if it could not
     *     be asked
     * @param errors how often the clients' library reported each error
     * @param logs the output of each server, by its name
     * @param lateNanos the longest time by which the machine delayed an event
     */
    record Result(
            Run run,
            Optional<List<Operation>> lostWrites,
            SortedMap<String, Integer> errors,
            SortedMap<String, String> logs,
            long lateNanos) {}
}
