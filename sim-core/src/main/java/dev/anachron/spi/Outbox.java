package dev.anachron.spi;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;

/**
 * The only way in which a node acts on the world. The engine applies an outbox after the handler
 * has returned: first it saves facts to the disk, then it sends messages and starts timers. So no
 * message says anything that a crash could make the node forget.
 */
public interface Outbox {
    void send(NodeId to, Message message);

    /** Answers a client's request, through the router if it came through one. */
    default void reply(Request request, Response response) {
        NodeId router = request.router();
        if (router == null) {
            send(request.client(), response);
        } else {
            send(router, new Routed(request.client(), response));
        }
    }

    /** Fires once after this long on the node's own clock; replaces an equal pending timer. */
    void setTimer(Timer timer, long delayNanos);

    /** Cancels a pending timer; does nothing if there is none. */
    void cancelTimer(Timer timer);

    /** Puts a fact on stable storage before anything else in this outbox takes effect. */
    void save(Durable durable);

    /** Notes a fact for checkers and reports. No node or client sees it. */
    void note(Fact fact);

    /**
     * Says why this node does not do what a node or client has asked of it, for stories. It sends
     * nothing, and changes no hash.
     *
     * @param why a clause in the past tense: {@code its log was more up to date}
     */
    default void refuses(NodeId asker, Described why) {}

    /**
     * Says for what this node waits before it can answer a node or client, for stories. It changes
     * no hash.
     *
     * @param what such as {@code a majority of the acceptors}; best as {@link AwaitedAnswers}
     */
    default void waits(NodeId asker, Described what) {}

    /**
     * Writes a line into the node's log, for the trace and the page. It changes no hash.
     *
     * @param level such as {@code info}, {@code warn} or {@code error}
     */
    default void log(String level, String text) {}

    /**
     * Whether this run keeps logs; sweeps and hunts do not. The answer must change nothing but the
     * log.
     */
    default boolean keepsLog() {
        return false;
    }
}
