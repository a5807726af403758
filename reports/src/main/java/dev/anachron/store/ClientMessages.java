package dev.anachron.store;

import dev.anachron.base.NodeId;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.SessionMessage.Alive;
import dev.anachron.spi.SessionMessage.Connect;
import dev.anachron.spi.SessionMessage.Watch;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the requests of clients, their answers and their signs of life field by field, because
 * checkers and stories need the fields. All other messages come back as {@link Recorded}.
 */
final class ClientMessages {
    /** The type name under which an answer that passes a router is stored. */
    private static final String ROUTED = "Routed";

    private static final String REQUEST = "Request";
    private static final String CONNECT = "Connect";
    private static final String ALIVE = "Alive";

    private ClientMessages() {}

    static boolean isOne(Message message) {
        return message instanceof Request
                || message instanceof Response
                || message instanceof Routed
                || message instanceof Connect
                || message instanceof Alive;
    }

    static void write(Message message, Encoder to) {
        switch (message) {
            case Request request -> {
                to.out.text(REQUEST);
                write(request, to);
            }
            case Routed routed -> {
                to.out.text(ROUTED);
                to.party(routed.beyond());
                write(routed.response(), to);
            }
            case Connect connect -> {
                to.out.text(CONNECT);
                write(connect, to);
            }
            case Alive alive -> {
                to.out.text(ALIVE);
                to.out.text(alive.session());
            }
            default -> write((Response) message, to);
        }
    }

    static Message read(Decoder from) {
        String type = from.in.text();
        return switch (type) {
            case REQUEST -> request(from);
            case ROUTED -> new Routed(from.in.party(), response(from.in.text(), from));
            case CONNECT -> connect(from.in);
            case ALIVE -> new Alive(from.in.text());
            default -> response(type, from);
        };
    }

    private static void write(Connect connect, Encoder to) {
        to.out.text(connect.session());
        to.version(connect.seen());
        to.many(connect.watches(), watch -> {
            to.out.text(watch.path());
            to.out.oneByte(watch.children() ? 1 : 0);
            to.version(watch.since());
        });
        to.out.signed(connect.connection());
    }

    private static Connect connect(Cursor in) {
        return new Connect(
                in.text(),
                in.version(),
                in.many(() -> new Watch(in.text(), in.oneByte() != 0, in.version())),
                in.signed());
    }

    private static void write(Request request, Encoder to) {
        to.party(request.client());
        to.out.signed(request.serial());
        to.out.signed(request.attempt());
        to.command(request.command(), to.recent.requested, request.serial());
        to.out.text(request.level().text());
        to.version(request.atLeast());
        write(request.context(), to);
        to.out.signed(request.timestampNanos());
        to.out.signed(request.forLeader() ? 1 : 0);
        write(request.router(), to);
    }

    private static Request request(Decoder from) {
        NodeId client = from.in.party();
        long serial = from.in.signed();
        return new Request(
                client,
                serial,
                from.in.signed(),
                from.known(from.recent.requested, serial),
                new ConsistencyLevel(from.in.text()),
                from.in.version(),
                context(from),
                from.in.signed(),
                from.in.signed() != 0,
                party(from));
    }

    private static void write(Response response, Encoder to) {
        to.out.text(response.type());
        to.out.signed(response.serial());
        to.out.signed(response.attempt());
        switch (response) {
            case Response.Done done -> {
                to.value(done.value());
                to.version(done.version());
                to.version(done.position());
                write(done.context(), to);
            }
            case Response.Redirect redirect -> write(redirect.leader(), to);
            case Response.Behind behind -> to.version(behind.position());
            case Response.Lost lost -> to.version(lost.token());
            case Response.Busy busy -> to.tokens.write(busy.why());
            case Response.Unavailable unavailable -> to.tokens.write(unavailable.why());
            case Response.Refused refused -> to.tokens.write(refused.why());
        }
    }

    private static Response response(String type, Decoder from) {
        long serial = from.in.signed();
        long attempt = from.in.signed();
        return switch (type) {
            case "Done" ->
                new Response.Done(
                        serial,
                        attempt,
                        from.value(),
                        from.in.version(),
                        from.in.version(),
                        context(from));
            case "Redirect" -> new Response.Redirect(serial, attempt, party(from));
            case "Behind" -> new Response.Behind(serial, attempt, from.in.version());
            case "Lost" -> new Response.Lost(serial, attempt, from.in.version());
            case "Busy" -> new Response.Busy(serial, attempt, from.in.described());
            case "Unavailable" -> new Response.Unavailable(serial, attempt, from.in.described());
            default -> new Response.Refused(serial, attempt, from.in.described());
        };
    }

    static void write(VersionVector context, Encoder to) {
        to.out.signed(context.known().size());
        context.known().forEach((epoch, number) -> {
            to.out.signed(epoch);
            to.out.signed(number);
        });
        if (!context.known().isEmpty()) {
            to.many(context.gaps(), gap -> {
                to.out.signed(gap.epoch());
                to.out.signed(gap.first());
                to.out.signed(gap.last());
            });
        }
    }

    static VersionVector context(Decoder from) {
        long size = from.in.signed();
        if (size == 0) {
            return VersionVector.NONE;
        }
        SortedMap<Long, Long> known = new TreeMap<>();
        for (long i = 0; i < size; i++) {
            known.put(from.in.signed(), from.in.signed());
        }
        Cursor in = from.in;
        return new VersionVector(
                known, in.many(() -> new VersionVector.Gap(in.signed(), in.signed(), in.signed())));
    }

    private static void write(@Nullable NodeId party, Encoder to) {
        to.out.text(party == null ? "" : party.name());
    }

    private static @Nullable NodeId party(Decoder from) {
        String name = from.in.text();
        return name.isEmpty() ? null : new NodeId(name);
    }
}
