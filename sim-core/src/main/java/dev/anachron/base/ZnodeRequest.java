package dev.anachron.base;

/**
 * A request to a coordination service, which keeps a tree of nodes as ZooKeeper does. Logs and
 * messages contain it. Histories have the operation that a client does with several of these, such
 * as {@link Command.Acquire}.
 *
 * @param key the node's path without the first slash, {@code election/c1-0}; empty for a session
 * @param session the session in which its client asks, {@code c1/1} for the first one of c1
 * @param watch whether the client wants to be told of the next change of what it reads
 */
public record ZnodeRequest(Verb verb, String key, String session, boolean watch)
        implements Command {
    /** The requests, in ZooKeeper's words. */
    public enum Verb {
        OPEN("open session"),
        /** Ends the session, and deletes its nodes. */
        END("end session"),
        /** A node that lives as long as the session. */
        CREATE("create"),
        /** As {@link #CREATE}, but the service appends the next number to the name. */
        CREATE_NUMBERED("create numbered"),
        DELETE("delete"),
        /** Whether there is such a node. */
        EXISTS("exists"),
        /** The names of the nodes below this one. */
        CHILDREN("children of"),
        /** Reads a persistent node: the value of an object, which any client can write. */
        GET("get");

        private final String words;

        Verb(String words) {
            this.words = words;
        }
    }

    /** A request that sets no watch. */
    public ZnodeRequest(Verb verb, String key, String session) {
        this(verb, key, session, false);
    }

    @Override
    public void describe(Description to) {
        to.word(verb.words);
        if (!key.isEmpty()) {
            to.key("/" + key);
        }
        if (watch) {
            to.word("and watch");
        }
        if (verb == Verb.OPEN || verb == Verb.END) {
            to.value(session);
        }
    }

    @Override
    public String function() {
        return verb.words;
    }

    @Override
    public String argument() {
        return session;
    }

    @Override
    public boolean readsOnly() {
        return verb == Verb.EXISTS || verb == Verb.CHILDREN || verb == Verb.GET;
    }

    @Override
    public boolean locks() {
        return true;
    }
}
