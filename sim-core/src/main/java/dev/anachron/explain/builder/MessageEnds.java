package dev.anachron.explain.builder;

import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.explain.Path.End;
import dev.anachron.explain.Path.Purpose;
import dev.anachron.explain.Tally;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Follows messages to their ends, and counts those that ended alike. */
public final class MessageEnds {
    /** Shorter times are usual between regions. */
    private static final long LONG_NANOS = 100 * SimTime.MILLI;

    private final StoryBuilder story;
    private final long untilNanos;

    private final Map<Long, Sent> underWay = new LinkedHashMap<>();
    private final Set<Long> notAwaited = new TreeSet<>();
    private final Map<List<Object>, Path.Messages> byLink = new LinkedHashMap<>();

    /** For messages that were needed by this moment. */
    public MessageEnds(StoryBuilder story, long untilNanos) {

        this.story = story;
        this.untilNanos = untilNanos;
    }

    public void follow(Sent sent) {
        underWay.put(sent.id(), sent);
    }

    /** Follows a message whose usual time on its way explains nothing. */
    public void followIfDisturbed(Sent sent) {
        follow(sent);
        notAwaited.add(sent.id());
    }

    /** Whether later events can add nothing. */
    public boolean isOver(TraceEvent next) {
        return next.atNanos() > untilNanos && underWay.isEmpty();
    }

    /** Takes the next event of the trace; returns the send of a followed message that its receiver handles in time. */
    public @Nullable Sent take(TraceEvent event) {
        if (event instanceof Dropped dropped && underWay.containsKey(dropped.id())) {
            count(underWay.remove(dropped.id()), dropped.disturbance(), SimTime.NEVER);
            notAwaited.remove(dropped.id());
        } else if (event instanceof Delivered delivered && underWay.containsKey(delivered.id())) {
            Sent sent = underWay.remove(delivered.id());
            classify(sent, delivered.disturbance(), delivered.arrivedNanos(), delivered.atNanos());
            return delivered.atNanos() <= untilNanos ? sent : null;
        }
        return null;
    }

    private void classify(
            Sent sent, @Nullable Disturbance disturbance, long arrivedNanos, long handledNanos) {
        Span<ProcessChanged> stop = story.timeline()
                .stop(sent.to(), arrivedNanos == SimTime.NEVER ? sent.atNanos() : arrivedNanos);
        boolean awaited = !notAwaited.remove(sent.id());
        Effect effect = disturbance == null ? null : disturbance.effect();
        if (disturbance != null && (effect == Effect.HELD || effect == Effect.DELAYED)) {
            count(sent, disturbance, arrivedNanos);
        } else if (stop != null && stop.began().change() == ProcessChanged.Change.PAUSED) {
            count(sent, End.RECEIVER_PAUSED, stop.began().fault(), SimTime.NEVER);
        } else if (arrivedNanos != SimTime.NEVER && arrivedNanos - sent.atNanos() >= LONG_NANOS) {
            count(sent, End.LATE, TraceEvent.NO_FAULT, arrivedNanos);
        } else if (awaited && handledNanos > untilNanos) {
            count(sent, End.UNDER_WAY, TraceEvent.NO_FAULT, handledNanos);
        }
    }

    private void count(Sent sent, Disturbance disturbance, long arrivedNanos) {
        End end = switch (disturbance.effect()) {
            case RECEIVER_DOWN -> End.RECEIVER_DOWN;
            case QUEUE_FULL -> End.QUEUE_FULL;
            case HELD -> End.HELD;
            case DELAYED -> End.LATE;
            case LOST, DUPLICATED, ALTERED -> End.LOST;
        };
        count(sent, end, disturbance.fault(), arrivedNanos);
    }

    public void count(Sent sent, End end, int fault, long arrivedNanos) {
        Path.Messages one = new Path.Messages(
                Tally.once(sent.atNanos(), sent.from(), sent.to()),
                end,
                purpose(sent),
                List.of(sent.message().type()),
                story.strike(fault),
                arrivedNanos == SimTime.NEVER ? 0 : arrivedNanos - sent.atNanos());
        byLink.merge(
                List.of(end, one.purpose(), fault, sent.from(), sent.to()),
                one,
                Path.Messages::plus);
    }

    private static Purpose purpose(Sent sent) {
        if (sent.message() instanceof Request request && request.client().equals(sent.from())) {
            return Purpose.REQUEST;
        }
        return sent.message() instanceof Response || sent.message() instanceof Routed
                ? Purpose.ANSWER
                : Purpose.OTHER;
    }

    /** The ends, after the whole trace: first those that a fault caused, then the most frequent ones. */
    public List<Path.Messages> ends() {
        Map<List<?>, Path.Messages> bySender = new LinkedHashMap<>();
        byLink().forEach(some -> bySender.merge(
                Arrays.asList(some.end(), some.purpose(), some.fault(), some.by()),
                some,
                Path.Messages::plus));
        return Tally.sum(
                        bySender.values(),
                        some -> Arrays.asList(some.end(), some.purpose(), some.fault(), some.to()),
                        Path.Messages::plus)
                .stream()
                .sorted(Comparator.comparing(some -> !some.byFault()))
                .toList();
    }

    /** The ends on each link, after the whole trace. */
    private Collection<Path.Messages> byLink() {
        underWay.forEach((id, sent) -> classify(
                sent, story.trace().aftermath().underWay().get(id), SimTime.NEVER, SimTime.NEVER));
        underWay.clear();
        return byLink.values();
    }
}
