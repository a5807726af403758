package dev.anachron.explain.builder;

import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.explain.Path.End;
import dev.anachron.explain.Path.Purpose;
import dev.anachron.explain.Tally;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what became of the messages that a story needs, such as lost, held or late, and groups
 * equal ends into {@code Path.Messages} claims. A caller picks messages with {@link #follow},
 * passes each trace event to {@link #take}, and then reads {@link #ends}.
 */
public final class MessageEnds {
    /**
     * A message counts as late from this latency on, since shorter latencies are usual between
     * regions.
     */
    private static final long LONG_NANOS = 100 * SimTime.MILLI;

    private final StoryBuilder story;
    private final long untilNanos;
    private final CriticalPaths paths;

    private final Map<Long, Sent> underWay = new LinkedHashMap<>();
    private final Set<Long> notAwaited = new TreeSet<>();
    private final Map<List<Object>, Path.Messages> byLink = new LinkedHashMap<>();

    /** Follows messages that were needed by this moment. */
    public MessageEnds(StoryBuilder story, long untilNanos) {

        this.story = story;
        this.untilNanos = untilNanos;
        this.paths = new CriticalPaths(story.timeline());
    }

    public void follow(Sent sent) {
        underWay.put(sent.id(), sent);
    }

    /**
     * Follows a message, but does not count it merely because it was still on its way when it was
     * needed.
     */
    public void followIfDisturbed(Sent sent) {
        follow(sent);
        notAwaited.add(sent.id());
    }

    /**
     * Reads the trace, follows the wanted messages, and tells the most frequent ends that faults
     * caused.
     */
    public void tellEndsByFaults(Predicate<Sent> wanted, int atMost) {
        for (TraceEvent event : story.trace().events()) {
            if (isOver(event)) {
                break;
            }
            take(event);
            if (event instanceof Sent sent && wanted.test(sent)) {
                follow(sent);
            }
        }
        ends().stream().filter(Path.Messages::byFault).limit(atMost).forEach(story::add);
    }

    /** Whether later events can add nothing. */
    public boolean isOver(TraceEvent next) {
        return next.atNanos() > untilNanos && underWay.isEmpty();
    }

    /**
     * Takes the next event of the trace; returns the send of a followed message that its receiver
     * handles in time.
     */
    public @Nullable Sent take(TraceEvent event) {
        if (!underWay.isEmpty()) {
            paths.take(event);
        }
        if (event instanceof Dropped dropped && underWay.containsKey(dropped.id())) {
            count(underWay.remove(dropped.id()), dropped.disturbance(), SimTime.NEVER);
            notAwaited.remove(dropped.id());
        } else if (event instanceof Delivered delivered && underWay.containsKey(delivered.id())) {
            Sent sent = underWay.remove(delivered.id());
            classify(sent, delivered.disturbance(), delivered);
            return delivered.atNanos() <= untilNanos ? sent : null;
        }
        return null;
    }

    /**
     * Counts the end of a message that was not dropped, if that end is unusual. {@code delivery} is
     * null if the run ended first.
     */
    private void classify(
            Sent sent, @Nullable Disturbance disturbance, @Nullable Delivered delivery) {
        long arrivedNanos = delivery == null ? SimTime.NEVER : delivery.arrivedNanos();
        long handledNanos = delivery == null ? SimTime.NEVER : delivery.atNanos();
        Span<ProcessChanged> stop =
                story.timeline().stop(sent.to(), delivery == null ? sent.atNanos() : arrivedNanos);
        boolean missed = !notAwaited.remove(sent.id()) && handledNanos > untilNanos;
        End waited = missed && delivery != null ? waitAtReceiver(sent, delivery) : null;
        Effect effect = disturbance == null ? null : disturbance.effect();
        boolean delayed = effect == Effect.HELD || effect == Effect.DELAYED;
        if (disturbance != null && delayed && (waited == null || arrivedNanos > untilNanos)) {
            count(sent, disturbance, arrivedNanos);
        } else if (stop != null && stop.began().change() == ProcessChanged.Change.PAUSED) {
            count(sent, End.RECEIVER_PAUSED, stop.began().fault(), SimTime.NEVER);
        } else if (waited != null) {
            count(sent, waited, TraceEvent.NO_FAULT, handledNanos);
        } else if (delivery != null && arrivedNanos - sent.atNanos() >= LONG_NANOS) {
            count(sent, End.LATE, TraceEvent.NO_FAULT, arrivedNanos);
        } else if (missed) {
            End end = arrivedNanos > untilNanos ? End.UNDER_WAY : End.LATE;
            count(sent, end, TraceEvent.NO_FAULT, arrivedNanos);
        }
    }

    /**
     * Why a message waited at its receiver; null if the longest part of the message's time went to
     * its link.
     */
    private @Nullable End waitAtReceiver(Sent sent, Delivered delivery) {
        return switch (paths.before(delivery, sent.atNanos()).getFirst().kind()) {
            case DISK_QUEUE -> End.BEHIND_DISK;
            case QUEUE -> End.QUEUED;
            case PAUSE -> End.RECEIVER_PAUSED;
            default -> null;
        };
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
        Path.Messages single = new Path.Messages(
                Tally.once(sent.atNanos(), sent.from(), sent.to()),
                end,
                purpose(sent),
                List.of(sent.message().type()),
                story.faults().strike(fault),
                arrivedNanos == SimTime.NEVER ? 0 : arrivedNanos - sent.atNanos());
        byLink.merge(
                List.of(end, single.purpose(), fault, sent.from(), sent.to()),
                single,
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

    /**
     * The ends, after the whole trace: first those that a fault caused, then the most frequent
     * ones.
     */
    public List<Path.Messages> ends() {
        underWay.forEach((id, sent) ->
                classify(sent, story.trace().aftermath().underWay().get(id), null));
        underWay.clear();
        Map<List<?>, Path.Messages> bySender = new LinkedHashMap<>();
        for (Path.Messages messages : byLink.values()) {
            List<?> sender = Arrays.asList(
                    messages.end(), messages.purpose(), messages.fault(), messages.by());
            bySender.merge(sender, messages, Path.Messages::plus);
        }
        return Tally.sum(
                        bySender.values(),
                        messages -> Arrays.asList(
                                messages.end(),
                                messages.purpose(),
                                messages.fault(),
                                messages.to()),
                        Path.Messages::plus)
                .stream()
                .sorted(Comparator.comparing(messages -> !messages.byFault()))
                .toList();
    }
}
