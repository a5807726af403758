package dev.anachron.workload;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;

/**
 * The workload of a client that has a session with a coordination service, and reacts to what it
 * reads and is told. ZooKeeper calls such a way to use its tree a recipe. Each method is called
 * once something has happened; the recipe acts through {@link RecipeContext}.
 */
public interface Recipe extends Workload {
    /** A new session has begun; it owns no node yet. */
    void joined(RecipeContext context);

    /**
     * The session goes on at another server. Everything that was asked and not answered may or may
     * not have happened. Watches are still set.
     */
    void reconnected(RecipeContext context);

    /**
     * A read or change was answered; {@code changed} is the version of the last change of what it
     * was about.
     */
    void answered(ZnodeRequest asked, Value answer, Version changed, RecipeContext context);

    /** A node that the client watches has changed. */
    void told(String path, RecipeContext context);

    /**
     * The connection is lost: until {@link #reconnected} or {@link #ended}, the client can rely on
     * nothing.
     */
    default void suspended(RecipeContext context) {}

    /** The session has ended, and the client's nodes with it. */
    void ended(RecipeContext context);

    /** The time of {@link RecipeContext#work} is over. */
    default void worked(RecipeContext context) {}

    /** Whether this client is a server that other clients can call. */
    default boolean serves() {
        return false;
    }

    /** A server has answered the call with this number. */
    default void called(long number, NodeId server, RecipeContext context) {}

    /** The operation for which the client uses this recipe. */
    @Override
    Command next(RandomStream random);

    @Override
    default boolean needsSessions() {
        return true;
    }
}
