package dev.anachron.workload;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.Fact;

/** The means by which a {@link Recipe} acts. */
public interface RecipeContext {
    /** The name of the client. */
    String client();

    /** Asks the service; the answers come one after the other. */
    void ask(ZnodeRequest.Verb verb, String path, boolean watch);

    /** Asks after a {@code sync}, so that the answer has all that was proposed before. */
    void askSynced(ZnodeRequest.Verb verb, String path);

    /** Calls another client, which is a server; it may never answer. */
    void call(NodeId server, long number);

    /**
     * An operation begins that consists of several questions. The history has the operation, not
     * the questions.
     */
    void begin(Command operation);

    /** The operation has succeeded. */
    void done(Value value);

    /**
     * The operation was a read that the client answered from its own copy; the version is that of
     * the write.
     */
    void doneFromCopy(Value value, Version version);

    /** The operation has succeeded at another client, which is a server. */
    void doneBy(NodeId server);

    /** The operation has failed, certainly without effect. */
    void failed();

    /** The client works for this long; then {@link Recipe#worked} is called. */
    void work(long nanos);

    /** How long the session lasts without a sign of life. */
    long timeoutNanos();

    /** The latest entry of the log of which the client knows, by an answer or by an event. */
    Version seen();

    /** Notes something for checkers and reports. */
    void note(Fact fact);

    /** Says for what the client waits, for stories: {@code a change of /config}. */
    default void waits(Described what) {}
}
