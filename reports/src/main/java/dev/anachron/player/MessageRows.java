package dev.anachron.player;

import dev.anachron.base.BriefText;
import dev.anachron.base.NodeId;
import dev.anachron.player.Film.Messages;
import dev.anachron.spi.Message;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Records a row of {@link Film.Messages} for each message that was sent, handled or lost within the
 * film's windows. Later events fill in its fate.
 */
final class MessageRows {
    private static final int NONE = -1;
    private static final int DELIVERED = 0;
    private static final int LOST = 1;
    private static final int UNDER_WAY = 2;
    private static final int DUPLICATE = 3;

    private final WordTable words;
    private final ToIntFunction<NodeId> partyNumber;
    /**
     * The sending time and row of each message, by its id. The row is {@link #NONE} if the message
     * has none yet.
     */
    private final Map<Long, Begun> sendings = new LinkedHashMap<>();

    /** For each connection, the operation that it waits for. */
    private final Map<NodeId, Integer> awaited = new LinkedHashMap<>();

    private final Column number = new Column();
    private final Column type = new Column();
    private final Column text = new Column();
    private final Column from = new Column();
    private final Column to = new Column();
    private final Column sent = new Column();
    private final Column arrived = new Column();
    private final Column ended = new Column();
    private final Column fate = new Column();
    private final Column why = new Column();
    private final Column answer = new Column();
    private final Column operation = new Column();

    /** The message that was read last. A broadcast sends the same one to every node. */
    private @Nullable Message lastMessage;

    private int lastType;
    private int lastText;
    private int rowsUnderWay;

    private record Begun(long sentNanos, int row) {}

    private record Envelope(long id, NodeId from, NodeId to, Message message) {}

    MessageRows(WordTable words, ToIntFunction<NodeId> partyNumber) {
        this.words = words;
        this.partyNumber = partyNumber;
    }

    boolean hasRowUnderWay() {
        return rowsUnderWay > 0;
    }

    /** The row of the message that an event is about; -1 for none. */
    int row(TraceEvent event, boolean inWindow) {
        return switch (event) {
            case Invoked invoked -> {
                awaited.put(invoked.client(), invoked.operation());
                yield NONE;
            }
            case Completed completed -> {
                awaited.remove(completed.client(), completed.operation());
                yield NONE;
            }
            case Sent sending -> {
                Envelope envelope =
                        new Envelope(sending.id(), sending.from(), sending.to(), sending.message());
                int row = inWindow ? begin(envelope, sending.atNanos()) : NONE;
                sendings.put(sending.id(), new Begun(sending.atNanos(), row));
                yield row;
            }
            case Delivered delivered -> {
                Envelope envelope = new Envelope(
                        delivered.id(), delivered.from(), delivered.to(), delivered.message());
                int row = rowOfEnding(envelope, inWindow, delivered.arrivedNanos());
                if (row >= 0) {
                    end(
                            row,
                            delivered.atNanos(),
                            fate.get(row) == DUPLICATE ? DUPLICATE : DELIVERED);
                    arrived.set(row, delivered.arrivedNanos() - sent.get(row));
                }
                yield row;
            }
            case Dropped lost -> {
                Envelope envelope = new Envelope(lost.id(), lost.from(), lost.to(), lost.message());
                int row = rowOfEnding(envelope, inWindow, lost.atNanos());
                if (row >= 0) {
                    end(row, lost.atNanos(), LOST);
                    why.set(row, words.number(lost.why()));
                }
                yield row;
            }
            default -> NONE;
        };
    }

    /**
     * The row of a message that ends. If it has already ended, this is a copy, which gets a row of
     * its own.
     */
    private int rowOfEnding(Envelope envelope, boolean inWindow, long arrivedNanos) {
        Begun begin = sendings.get(envelope.id);
        if (begin != null && begin.row >= 0) {
            boolean first = fate.get(begin.row) == UNDER_WAY;
            return first || !inWindow
                    ? (first ? begin.row : NONE)
                    : copy(envelope, begin.sentNanos);
        }
        sendings.remove(
                envelope.id); // the message has no row, and only a copy would need the time again
        if (!inWindow) {
            return NONE;
        }
        int row = begin(envelope, begin == null ? arrivedNanos : begin.sentNanos);
        if (begin != null) {
            sendings.put(envelope.id, new Begun(begin.sentNanos, row));
        }
        return row;
    }

    private int copy(Envelope envelope, long sentNanos) {
        int row = begin(envelope, sentNanos);
        fate.set(row, DUPLICATE);
        return row;
    }

    private int begin(Envelope envelope, long sentNanos) {
        cacheTexts(envelope.message);
        number.add(envelope.id);
        type.add(lastType);
        text.add(lastText);
        from.add(partyNumber.applyAsInt(envelope.from));
        to.add(partyNumber.applyAsInt(envelope.to));
        sent.add(sentNanos);
        arrived.add(NONE);
        ended.add(NONE);
        fate.add(UNDER_WAY);
        rowsUnderWay++;
        why.add(WordTable.NONE);
        answer.add(answer(envelope.message));
        operation.add(awaited.getOrDefault(envelope.from, awaited.getOrDefault(envelope.to, NONE)));
        return sent.size() - 1;
    }

    private int answer(Message message) {
        if (message instanceof Routed routed) {
            return answer(routed.response());
        }
        return message instanceof Response.Done done
                ? words.number(BriefText.shown(done.value()))
                : message.gist().isEmpty() ? WordTable.NONE : words.number(message.gist());
    }

    @SuppressWarnings("ReferenceEquality") // comparing contents would take as long as reading them
    private void cacheTexts(Message message) {
        if (message == lastMessage) {
            return;
        }
        lastType = words.number(message.type());
        lastText = words.number(BriefText.shown(message));
        lastMessage = message;
    }

    private void end(int row, long atNanos, int finalFate) {
        ended.set(row, atNanos - sent.get(row));
        fate.set(row, finalFate);
        rowsUnderWay--;
    }

    Messages rows() {
        return new Messages(
                number.numbers(),
                type.numbers(),
                text.numbers(),
                from.numbers(),
                to.numbers(),
                sent.numbers().differences(),
                arrived.numbers(),
                ended.numbers(),
                fate.numbers(),
                why.numbers(),
                answer.numbers(),
                operation.numbers());
    }
}
