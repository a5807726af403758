package dev.anachron.picture.view.summary;

import dev.anachron.base.SimTime;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import dev.anachron.report.Grouping;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives the faults of a film short names for pictures, such as {@code c1 paused}. */
final class FaultLabels {
    private static final int LONGEST_NAME = 60;

    private final Film film;
    private final Map<Film.Fault, List<NodeStates.Grip>> linksByFault;

    FaultLabels(Film film) {
        this.film = film;
        this.linksByFault = Grouping.by(
                film.interior().grips().stream(), grip -> film.faults().get(grip.fault()));
    }

    /** {@code c1 paused}, {@code network cut}. */
    String name(Film.Fault fault) {
        return switch (fault.type()) {
            case PAUSE -> stopped(fault) + " paused";
            case CRASH -> stopped(fault) + " down";
            case PARTITION -> link(fault).orElse(isOneWay(fault) ? "one-way cut" : "network cut");
            default ->
                fault.what().length() <= LONGEST_NAME
                        ? fault.what()
                        : fault.type().noun();
        };
    }

    private String stopped(Film.Fault fault) {
        String who = fault.parties().stream()
                .limit(2)
                .map(party -> film.parties().get(party).name())
                .collect(Collectors.joining(" and "));
        return fault.parties().size() > 2 ? who + " and others" : who;
    }

    /** The name of a partition that cuts a single link, in one direction or in both. */
    private Optional<String> link(Film.Fault fault) {
        if (fault.splits() || fault.parties().size() != 2) {
            return Optional.empty();
        }
        String from = film.parties().get(fault.parties().get(0)).name();
        String to = film.parties().get(fault.parties().get(1)).name();
        return linksByFault.getOrDefault(fault, List.of()).stream()
                .findFirst()
                .map(grip -> grip.from().size() > 1
                        ? "no link " + from + "–" + to
                        : to + " does not hear " + from);
    }

    /**
     * Whether a fault cuts only one direction: no party that it keeps from sending is kept from
     * receiving.
     */
    boolean isOneWay(Film.Fault fault) {
        return linksByFault.getOrDefault(fault, List.of()).stream()
                .anyMatch(grip -> Collections.disjoint(
                        grip.from().stream().boxed().toList(),
                        grip.to().stream().boxed().toList()));
    }

    /** The name of a fault with its duration, unless the name contains a time already. */
    String text(Film.Fault fault) {
        long length = fault.untilNanos() - fault.atNanos();
        return name(fault)
                + (length == 0 || fault.type().hasTimeInLabel()
                        ? ""
                        : " for " + SimTime.length(length));
    }
}
