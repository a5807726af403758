package dev.anachron.explain.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.builder.FactStory;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the story of a wrong decision of Byzantine generals: who altered the order, and what each
 * lieutenant had heard.
 */
final class GeneralsStory {
    private final StoryBuilder story;
    private final long instance;
    private final List<Sent> sent = new ArrayList<>();
    private final List<Delivered> delivered = new ArrayList<>();

    private GeneralsStory(long instance, StoryBuilder story) {
        this.story = story;
        this.instance = instance;
        for (TraceEvent event : story.trace().events()) {
            if (event instanceof Sent letter && concerns(letter.message())) {
                sent.add(letter);
            } else if (event instanceof Delivered letter && concerns(letter.message())) {
                delivered.add(letter);
            }
        }
    }

    /** The story; empty unless the facts are decisions that were made by oral messages. */
    static List<Claim> of(List<Noted> facts, StoryBuilder story) {
        return !facts.isEmpty() && facts.getFirst().fact() instanceof Fact.Chosen chosen
                ? new GeneralsStory(chosen.proposal().position(), story).tell(facts)
                : List.of();
    }

    private boolean concerns(Message message) {
        return message instanceof OralMessage order && order.instance() == instance;
    }

    private List<Claim> tell(List<Noted> decisions) {
        if (sent.isEmpty()) {
            return List.of();
        }
        NodeId commander = sent.getFirst().from();
        long endNanos = decisions.getLast().atNanos();
        story.add(passed(sent.getFirst().atNanos(), List.of(commander), null));
        tellTraitors(endNanos);
        Set<NodeId> liars = story.trace().aftermath().liars();
        boolean withoutFaults = story.trace().of(FaultChanged.class).findAny().isEmpty();
        long traitors = story.steps()
                .all(GeneralsClaim.Passed.class)
                .filter(passed ->
                        !passed.isLoyal() && (withoutFaults || liars.contains(passed.general())))
                .count();
        if (3 * traitors >= story.nodes().size()) {
            story.add(
                    new GeneralsClaim.Traitors(endNanos, traitors, story.nodes().size()));
        }
        for (Noted decision : decisions) {
            story.add(
                    decision.node().equals(commander)
                            ? EventClaim.Stated.of(decision)
                            : decided(decision));
        }
        return story.end(sent.getFirst().atNanos(), endNanos, FactStory.conclusion(decisions));
    }

    /**
     * Tells the first lie of each lieutenant. One who has decided passes nothing on any more, which
     * is no lie.
     */
    private void tellTraitors(long untilNanos) {
        int maxPathLength = story.trace()
                .of(Sent.class)
                .filter(sent -> sent.message() instanceof OralMessage)
                .mapToInt(sent -> path(sent.message()).size())
                .max()
                .orElse(0);
        Map<NodeId, Long> decidedNanos = new TreeMap<>();
        for (Noted noted : story.trace().events().noted(Fact.Chosen.class)) {
            if (((Fact.Chosen) noted.fact()).proposal().position() >= instance) {
                decidedNanos.putIfAbsent(noted.node(), noted.atNanos());
            }
        }
        Set<NodeId> toldTraitors = new TreeSet<>();
        for (Delivered heard : delivered) {
            List<NodeId> path = Stream.concat(path(heard.message()).stream(), Stream.of(heard.to()))
                    .toList();
            long doneNanos = decidedNanos.getOrDefault(heard.to(), untilNanos);
            if (path.size() <= maxPathLength && heard.atNanos() < Math.min(untilNanos, doneNanos)) {
                GeneralsClaim.Passed passed = passed(heard.atNanos(), path, heard);
                if (!passed.isLoyal() && toldTraitors.add(heard.to())) {
                    story.add(passed);
                }
            }
        }
    }

    private GeneralsClaim.Passed passed(
            long atNanos, List<NodeId> path, @Nullable Delivered heard) {
        List<Sent> orders =
                sent.stream().filter(sent -> path(sent.message()).equals(path)).toList();
        List<NodeId> omitted =
                allBut(Stream.concat(path.stream(), orders.stream().map(Sent::to)));
        return new GeneralsClaim.Passed(atNanos, path.getLast(), instance, heard, orders, omitted);
    }

    private Claim decided(Noted decision) {
        Map<NodeId, Delivered> bySender = new TreeMap<>();
        boolean deeper = false;
        for (Delivered letter : delivered) {
            if (letter.to().equals(decision.node()) && path(letter.message()).size() <= 2) {
                bySender.putIfAbsent(letter.from(), letter);
            } else if (letter.to().equals(decision.node())) {
                deeper |= letter.number() < decision.cause();
            }
        }
        List<Delivered> reports = bySender.values().stream()
                .filter(delivered -> delivered.number() < decision.cause())
                .toList();
        List<NodeId> silent = allBut(
                Stream.concat(Stream.of(decision.node()), reports.stream().map(Delivered::from)));
        return new GeneralsClaim.Decided(
                decision.atNanos(),
                decision,
                reports,
                silent,
                (long) bySender.size() - reports.size(),
                deeper);
    }

    private List<NodeId> allBut(Stream<NodeId> generals) {
        List<NodeId> excluded = generals.toList();
        return story.part.shard().nodes().stream()
                .filter(node -> !excluded.contains(node))
                .toList();
    }

    private static List<NodeId> path(Message order) {
        return ((OralMessage) order).path();
    }
}
