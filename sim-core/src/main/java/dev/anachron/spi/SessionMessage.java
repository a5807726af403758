package dev.anachron.spi;

import dev.anachron.base.Description;
import dev.anachron.base.Version;

import java.util.List;

/**
 * The messages that keep a client's session with a coordination service, beside its requests. A
 * session is named after its client: {@code c1/2} is the second one of c1.
 */
public sealed interface SessionMessage extends Message {
    /**
     * Client to server: I go on with this session at you.
     *
     * @param seen the last entry whose effects the client has seen; the server must have it
     * @param watches the changes of which it still waits to be told
     * @param connection the client's number for this connection, from 1, as TCP tells connections
     *     apart; 0 for none
     */
    record Connect(String session, Version seen, List<Watch> watches, long connection)
            implements SessionMessage {
        public Connect {
            watches = List.copyOf(watches);
        }

        @Override
        public void describe(Description to) {
            to.word("Connect").value(session).put("seen", seen);
            watches.forEach(to::value);
        }
    }

    /**
     * The client wants to be told once when this changes.
     *
     * @param children whether it is about the names below the path
     * @param since the last change that it knows
     */
    record Watch(String path, boolean children, Version since)
            implements dev.anachron.base.Described {
        @Override
        public void describe(Description to) {
            to.word(children ? "watches the children of" : "watches").key("/" + path);
        }
    }

    /**
     * Server to client: your session goes on here, and ends when I have not heard you for this
     * long.
     *
     * @param connection that of the {@link Connect} that it answers; 0 answers any
     */
    record Connected(String session, long timeoutNanos, long connection) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Connected").value(session).word("for").span(timeoutNanos);
        }
    }

    /** Client to server: I am here. */
    record Alive(String session) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Alive").value(session);
        }
    }

    /**
     * Server to client: I have heard you.
     *
     * @param told how many changes the client was told of on this connection, so that it notices a
     *     lost one
     */
    record Heard(String session, long told) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Heard").value(session).put("told", told);
        }
    }

    /** Server to client: I cannot serve this session; go to another server. */
    record Closed(String session) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Closed").value(session);
        }
    }

    /** Server to client: your session has ended, and your nodes went with it. */
    record Expired(String session) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Expired").value(session);
        }
    }

    /** Server to client: what you watched has changed; this is told once. */
    record Changed(String session, String path, boolean children, Version at)
            implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word(children ? "Changed children of" : "Changed")
                    .key("/" + path)
                    .word("at")
                    .value(at);
        }
    }

    /** Client to client: do what your service is for. */
    record Call(long number) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Call").value(number);
        }
    }

    /** The server that was called has done it. */
    record Called(long number) implements SessionMessage {
        @Override
        public void describe(Description to) {
            to.word("Called").value(number);
        }
    }
}
