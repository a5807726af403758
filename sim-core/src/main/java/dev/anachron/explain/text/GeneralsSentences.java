package dev.anachron.explain.text;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns each {@link GeneralsClaim}, about an order or a decision, into sentences. {@code say}
 * supplies the names of the generals.
 */
record GeneralsSentences(Notation say) {
    String sentence(GeneralsClaim claim) {
        return switch (claim) {
            case GeneralsClaim.Traitors traitors ->
                traitors.count() + " of the " + traitors.generals()
                        + " generals altered or withheld orders. Oral messages work only if fewer than a third do so.";
            case GeneralsClaim.Passed passed -> passed(passed);
            case GeneralsClaim.Decided decided -> decided(decided);
        };
    }

    private String passed(GeneralsClaim.Passed passed) {
        String general = say.name(passed.general());
        Delivered heard = passed.heard();
        String who = heard == null
                ? "The commander " + general
                        + (passed.isLoyal() ? " sent " : " was disloyal, and sent ")
                : general + " had got " + quoted(GeneralsClaim.plan(heard.message())) + " from "
                        + say.name(heard.from()) + ", but passed on ";
        return who + byPlan(passed.orders(), Sent::message, Sent::to, " to ", passed.omitted())
                + ".";
    }

    private String decided(GeneralsClaim.Decided decided) {
        return say.name(decided.decision().node()) + " decided on "
                + quoted(decided.chosen().value()) + ". It had heard "
                + byPlan(
                        decided.reports(),
                        Delivered::message,
                        Delivered::from,
                        " from ",
                        decided.silent())
                + (decided.deeper() ? "; and their reports about each other." : ".")
                + (decided.late() == 0
                        ? ""
                        : " " + (decided.late() == 1 ? "One report" : decided.late() + " reports")
                                + " reached " + say.name(decided.decision().node())
                                + " only after its time for waiting was over.")
                + rule(decided).map(rule -> " " + rule + ".").orElse("");
    }

    /**
     * How a lieutenant decided; empty if he followed the majority, or if reports of reports
     * counted.
     */
    private Optional<String> rule(GeneralsClaim.Decided decided) {
        if (decided.deeper()
                || decided.majority().equals(Optional.of(decided.chosen().value()))) {
            return Optional.empty();
        }
        String name = say.name(decided.decision().node());
        if (decided.majority().isPresent()) {
            return Optional.of(name + (decided.obeyed() ? " obeyed the commander" : " decided")
                    + " against the majority of its reports");
        }
        return Optional.of(name + " had no majority for any order"
                + (decided.chosen().command() == null
                        ? ", which means retreat"
                        : decided.obeyed()
                                ? ", but obeyed the commander instead of retreating"
                                : ""));
    }

    /**
     * Groups the parties by the order that they got or gave:
     * {@code "attack" to n2 and n3; nothing to n4}.
     */
    private <E> String byPlan(
            List<E> events,
            Function<E, Message> message,
            Function<E, NodeId> party,
            String preposition,
            List<NodeId> without) {
        Map<String, List<NodeId>> parties = new LinkedHashMap<>();
        for (E event : events) {
            parties.computeIfAbsent(
                            quoted(GeneralsClaim.plan(message.apply(event))),
                            _ -> new ArrayList<>())
                    .add(party.apply(event));
        }
        if (!without.isEmpty()) {
            parties.put("nothing", without);
        }
        return parties.entrySet().stream()
                .map(entry -> entry.getKey()
                        + preposition
                        + say.names(entry.getValue().stream().sorted().toList()))
                .collect(Collectors.joining("; "));
    }

    private static String quoted(Described plan) {
        return "\"" + plan.text() + "\"";
    }
}
