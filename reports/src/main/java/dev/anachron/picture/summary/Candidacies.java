package dev.anachron.picture.summary;

import dev.anachron.check.invariant.Roles;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.List;

/** The times in which a node asked for votes. */
record Candidacies(List<Span> spans) {
    record Span(long fromNanos, long toNanos) {}

    /** None if the film leaves out a part of the run, in which the role may have changed. */
    static Candidacies of(Film film, int party) {
        List<Span> spans = new ArrayList<>();
        boolean whole =
                film.windows().size() == 1 && film.windows().get(0).toNanos() >= film.endNanos();
        for (NodeStates.Steps steps :
                whole ? film.interior().states() : List.<NodeStates.Steps>of()) {
            if (steps.party() == party && steps.name().equals(States.ROLE)) {
                add(film, steps, spans);
            }
        }
        return new Candidacies(List.copyOf(spans));
    }

    private static void add(Film film, NodeStates.Steps steps, List<Span> spans) {
        long fromNanos = 0;
        for (int i = 0; i < steps.at().size(); i++) {
            fromNanos += steps.at().get(i);
            long toNanos =
                    i + 1 < steps.at().size() ? fromNanos + steps.at().get(i + 1) : film.endNanos();
            int role = (int) steps.value().get(i);
            if (role >= 0 && film.words().get(role).endsWith(Roles.CANDIDATE)) {
                spans.add(new Span(fromNanos, toNanos));
            }
        }
    }
}
