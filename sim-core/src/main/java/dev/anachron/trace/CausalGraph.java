package dev.anachron.trace;

import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the causes of events in a trace: the input (message or timer) that was handled, the send
 * behind it, the input behind that.
 */
public final class CausalGraph {
    /**
     * A trace may be too long for memory, so causes that lie further back than this many inputs or
     * messages are not found.
     */
    static final int REMEMBERED = 100_000;

    private static final int DEPTH = 8;

    private final RecentValues<Link> inputs = new RecentValues<>(REMEMBERED);
    private final RecentValues<Sent> sends = new RecentValues<>(REMEMBERED);

    /**
     * One input on the way to an event.
     *
     * @param sent the send behind a delivery; null for a timer
     */
    public record Link(Input input, @Nullable Sent sent) {}

    CausalGraph() {}

    /** Null for an input that is forgotten. */
    @Nullable
    Link link(int input) {
        return inputs.get(input);
    }

    /** For each of these events its last few causes, the nearest first. The trace is read once. */
    public static Map<TraceEvent, List<Link>> causes(
            Events events, Collection<? extends TraceEvent> effects) {
        Map<TraceEvent, List<Link>> causes = new LinkedHashMap<>();
        effects.forEach(effect -> causes.put(effect, List.of()));
        SortedMap<Long, List<TraceEvent>> wanted = effects.stream()
                .collect(Collectors.groupingBy(
                        TraceEvent::atNanos, TreeMap::new, Collectors.toList()));
        CausalGraph graph = new CausalGraph();
        long firstNanos = wanted.isEmpty() ? -1 : wanted.firstKey();
        long lastNanos = wanted.isEmpty() ? -1 : wanted.lastKey();
        for (TraceEvent event : events) {
            long atNanos = event.atNanos();
            if (atNanos > lastNanos) {
                break;
            }
            if (atNanos >= firstNanos && wanted.getOrDefault(atNanos, List.of()).contains(event)) {
                causes.put(event, graph.behind(event));
            }
            graph.add(event);
        }
        return causes;
    }

    void add(TraceEvent event) {
        switch (event) {
            case Sent sent -> sends.add(sent.id(), sent);
            case Delivered delivered ->
                inputs.add(delivered.number(), new Link(delivered, sends.get(delivered.id())));
            case TimerFired fired -> inputs.add(fired.number(), new Link(fired, null));
            default -> {}
        }
    }

    private List<Link> behind(TraceEvent event) {
        List<Link> links = new ArrayList<>();
        int cause = event.cause();
        while (cause != TraceEvent.NO_INPUT && links.size() < DEPTH) {
            Link link = inputs.get(cause);
            if (link == null) {
                break;
            }
            links.add(link);
            cause = link.sent == null ? link.input.cause() : link.sent.cause();
        }
        return links;
    }

    /** A map that forgets its oldest entries. */
    public static <K, V> Map<K, V> recent() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }
}
