package dev.anachron.report.messages;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Saved;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the notes for the lanes of a space-time diagram: why a node refused or waited, its long
 * disk flushes, and the times of its logical clock.
 */
public final class LaneNotes {
    private static final int REASONS_AT_MOST = 3;

    /** A wait for the disk is shown if it took at least a fifth of its request's latency. */
    private static final int FIFTH = 5;

    private final MessageDiagram diagram;
    private final MessageLog log;

    /** A short text at a stretch of a lane. */
    public record Note(NodeId node, Interval time, String text) {}

    public LaneNotes(MessageDiagram diagram) {
        this.diagram = diagram;
        this.log = diagram.log();
    }

    /**
     * The protocol's own reasons in the order of time, grouped by their words. Refusals come before
     * other rules if there are too many.
     */
    public List<List<Reason>> reasons() {
        Set<Integer> inputs = new TreeSet<>();
        diagram.arrows().forEach(arrow -> inputs.addAll(List.of(arrow.input(), arrow.cause())));
        inputs.remove(TraceEvent.NO_INPUT);
        Interval time = diagram.time();
        Map<String, List<Reason>> byWords = new LinkedHashMap<>();
        diagram.judged().trace().reasons().stream()
                .filter(reason -> reason.atNanos() >= time.fromNanos()
                        && diagram.nodes().contains(reason.node()))
                .filter(reason -> reason.kind() == Reason.Kind.WAITS
                        ? isLongWait(reason)
                        : inputs.contains(reason.cause()))
                .sorted(Comparator.comparing(Reason::kind))
                .forEach(reason -> {
                    List<Reason> same =
                            byWords.computeIfAbsent(reason.why(), first -> new ArrayList<>());
                    // A wait is marked where it begins, and a rule where it decided last.
                    same.removeIf(other -> reason.kind() != Reason.Kind.WAITS
                            && other.node().equals(reason.node()));
                    if (same.stream().noneMatch(other -> other.node().equals(reason.node()))) {
                        same.add(reason);
                    }
                });
        return byWords.values().stream()
                .limit(REASONS_AT_MOST)
                .sorted(Comparator.comparingLong(same -> same.getFirst().atNanos()))
                .toList();
    }

    /** Whether a wait is worth a note: its request was slow, or is the only one in the diagram. */
    private boolean isLongWait(Reason reason) {
        return diagram.requests().stream()
                .anyMatch(request -> request.client().equals(reason.party())
                        && request.invokedNanos() <= reason.atNanos()
                        && reason.atNanos() < request.returnedNanos()
                        && (diagram.requests().size() == 1 || isSlow(request)));
    }

    /** Whether a request took so long that a diagram without a scale must say so. */
    public static boolean isSlow(Operation request) {
        return request.latencyNanos() >= SimTime.millis(100);
    }

    /** {@code n2 waited for a majority}. */
    public static String sentence(List<Reason> same) {
        Reason first = same.getFirst();
        List<NodeId> who = same.stream().map(Reason::node).sorted().toList();
        if (first.kind() == Reason.Kind.WAITS) {
            return NodeId.list(who) + " waited for " + first.why() + ".";
        }
        // Reasons of this kind are worded for a single node.
        return who.getFirst() + (first.kind() == Reason.Kind.REFUSES ? ": " : " ") + first.why()
                + "."
                + (who.size() > 1
                        ? " The same for " + NodeId.list(who.subList(1, who.size())) + "."
                        : "");
    }

    /** The flushes that took much of a request's time, and the times of logical clocks. */
    public List<Note> stretches() {
        List<Note> notes = new ArrayList<>();
        for (Exchange exchange : diagram.exchanges()) {
            long leastNanos = Math.max(
                    SimTime.MILLI,
                    exchange.request()
                            .map(operation -> operation.latencyNanos() / FIFTH)
                            .orElse(SimTime.NEVER));
            for (Arrow arrow : exchange.arrows()) {
                log.effects(arrow)
                        .filter(Saved.class::isInstance)
                        .map(Saved.class::cast)
                        .filter(saved -> saved.flushNanos() >= leastNanos)
                        .limit(1)
                        .forEach(saved -> notes.add(new Note(
                                saved.node(),
                                new Interval(saved.atNanos() - saved.flushNanos(), saved.atNanos()),
                                "disk " + SimTime.length(saved.flushNanos()))));
            }
        }
        Interval time = diagram.time();
        for (Noted noted : diagram.judged().trace().events().noted(Fact.Event.class)) {
            if (noted.atNanos() > time.toNanos() + SimTime.MILLI) {
                break;
            } else if (noted.fact() instanceof Fact.Event event
                    && diagram.nodes().contains(noted.node())) {
                notes.add(new Note(
                        noted.node(),
                        new Interval(noted.atNanos(), noted.atNanos()),
                        event.time().toString()));
            }
        }
        return notes;
    }
}
