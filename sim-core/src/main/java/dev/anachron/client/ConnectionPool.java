package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;

/**
 * The further connections of an open client (Schroeder, Wierman and Harchol-Balter, "Open versus
 * closed", 2006). Each has one operation at a time, so protocols recognise its retries as they do
 * for any client. All share one {@link ClientMemory}.
 */
public interface ConnectionPool {
    /** Gives the command to an idle or a new connection; false if there are too many. */
    boolean send(Command command);

    /** Sets the retry timer of a connection that has waited for another one. */
    void retryAfter(NodeId connection, long delayNanos);

    /** The connection has ended its operation. */
    void release(NodeId connection);

    /** A process number that the history does not have yet. */
    int nextProcess();
}
