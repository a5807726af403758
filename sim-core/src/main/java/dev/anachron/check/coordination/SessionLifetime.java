package dev.anachron.check.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.invariant.Roles;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Znodes;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A session lasts as long as its client gives signs of life. The leader may end it only after it
 * has led, and heard nothing of the client, for the whole timeout. The checker looks at the
 * messages that the leader got, not at what it remembers of them.
 */
public final class SessionLifetime extends TraceChecker {
    private static final String NOTHING = "Nothing to judge: no session ended by silence.";

    public SessionLifetime() {
        super(
                Promise.SESSION_LIFETIME,
                "A coordination service ends a session only after its leader has heard nothing of the client for the"
                        + " whole timeout.");
    }

    /** When the leader that ended a session had last heard of it, or had begun to lead. */
    public static long silentSinceNanos(Noted end, Trace trace) {
        Hearing hearing = new Hearing();
        trace.events().stream().takeWhile(event -> !event.equals(end)).forEach(hearing::take);
        return hearing.since(end.node(), ((Fact.SessionEnds) end.fact()).session());
    }

    /** What each server has heard, and since when it leads. */
    private static final class Hearing {
        private final SortedMap<NodeId, Long> leadsSince = new TreeMap<>();
        /**
         * When a server last heard of a client or session. The key is both names, with a space
         * between.
         */
        private final SortedMap<String, Long> heard = new TreeMap<>();

        void take(TraceEvent event) {
            if (event instanceof Delivered delivered) {
                hear(delivered, sender(delivered));
                delivered.message().liveSessions().forEach(session -> hear(delivered, session));
            } else if (event instanceof Noted noted && Roles.leads(noted.fact())) {
                leadsSince.put(noted.node(), noted.atNanos());
            }
        }

        /** The session that a client's message names, or else the client. */
        private static String sender(Delivered delivered) {
            Message message = delivered.message();
            if (message instanceof Request request
                    && request.command() instanceof ZnodeRequest asked) {
                return asked.session();
            } else if (message instanceof SessionMessage.Alive alive) {
                return alive.session();
            }
            return message instanceof SessionMessage.Connect connect
                    ? connect.session()
                    : delivered.from().name();
        }

        private void hear(Delivered delivered, String who) {
            heard.put(delivered.to() + " " + who, delivered.atNanos());
        }

        /**
         * Since when the leader has led without hearing of this session. A message of the client's
         * earlier session does not count.
         */
        long since(NodeId leader, String session) {
            long client = heard.getOrDefault(leader + " " + Znodes.client(session), 0L);
            long named = heard.getOrDefault(leader + " " + session, 0L);
            return Math.max(leadsSince.getOrDefault(leader, 0L), Math.max(client, named));
        }
    }

    @Override
    public Verdict check(Dossier run) {
        if (!run.trace().events().hasNoted(Fact.SessionEnds.class)) {
            return Verdict.untested(NOTHING);
        }
        Hearing hearing = new Hearing();
        long ended = 0;
        for (TraceEvent event : run.trace().events()) {
            hearing.take(event);
            if (event instanceof Noted noted && noted.fact() instanceof Fact.SessionEnds ends) {
                ended++;
                NodeId client = Znodes.client(ends.session());
                long silentNanos = noted.atNanos() - hearing.since(noted.node(), ends.session());
                if (silentNanos < ends.timeoutNanos()) {
                    return Verdict.invalid(
                            noted.node() + " ended the session of " + client + " at "
                                    + SimTime.moment(noted.atNanos()) + ", only "
                                    + SimTime.length(silentNanos, ends.timeoutNanos())
                                    + " after it had begun to lead or had heard of the client; the"
                                    + " timeout is "
                                    + SimTime.length(ends.timeoutNanos(), silentNanos) + ".",
                            List.of(Evidence.of(noted)));
                }
            }
        }
        return Verdict.validFor(
                ended, "session", "ended after a whole timeout without a sign of life.");
    }
}
