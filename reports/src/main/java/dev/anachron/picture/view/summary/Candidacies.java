package dev.anachron.picture.view.summary;

import dev.anachron.base.Interval;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.List;

/** The times in which a node asked for votes. */
final class Candidacies {
    private Candidacies() {}

    /** None if the film leaves out a part of the run, in which the role may have changed. */
    static List<Interval> of(Film film, int party) {
        List<Interval> spans = new ArrayList<>();
        boolean whole =
                film.windows().size() == 1 && film.windows().get(0).toNanos() >= film.endNanos();
        for (NodeStates.Steps steps :
                whole ? film.interior().states() : List.<NodeStates.Steps>of()) {
            if (steps.party() == party && steps.name().equals(States.ROLE_KIND)) {
                add(film, steps, spans);
            }
        }
        return spans;
    }

    private static void add(Film film, NodeStates.Steps steps, List<Interval> spans) {
        long fromNanos = 0;
        for (int i = 0; i < steps.at().size(); i++) {
            fromNanos += steps.at().get(i);
            long toNanos =
                    i + 1 < steps.at().size() ? fromNanos + steps.at().get(i + 1) : film.endNanos();
            int word = (int) steps.value().get(i);
            RoleKind kind =
                    word < 0 ? RoleKind.OTHER : RoleKind.valueOf(film.words().get(word));
            if (kind == RoleKind.CANDIDATE || kind == RoleKind.PRE_CANDIDATE) {
                spans.add(new Interval(fromNanos, toNanos));
            }
        }
    }
}
