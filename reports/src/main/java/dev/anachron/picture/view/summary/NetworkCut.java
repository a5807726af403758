package dev.anachron.picture.view.summary;

import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.NamedMessages.Named;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import dev.anachron.report.messages.Arrow;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the partition that a {@link LanePicture} draws as a line between its lanes, and the parties
 * below that line.
 *
 * @param beyond the parties below the line; empty if there is no line
 * @param faults all faults that cut the network there
 */
record NetworkCut(Set<Integer> beyond, List<Film.Fault> faults) {
    /**
     * The cut in which a message of the story was lost, or else the one at the time of its error.
     */
    static NetworkCut of(KeyEvents keyEvents, NodeMoments ofNodes, List<Integer> parties) {
        Film film = keyEvents.records().film();
        Map<Film.Fault, Set<Integer>> sides = new LinkedHashMap<>();
        for (NodeStates.Grip grip : film.interior().grips()) {
            sides.put(film.faults().get(grip.fault()), beyond(keyEvents, grip, parties));
        }
        return Stream.of(
                        ofNodes.named.stream()
                                .map(Named::message)
                                .filter(Arrow::lost)
                                .map(Arrow::handledNanos),
                        keyEvents.subject().feats().stream().map(PictureSubject.Feat::atNanos),
                        Stream.concat(keyEvents.wrong().stream(), keyEvents.calls().stream())
                                .map(DrawnOperation::invokedNanos))
                .flatMap(times -> times)
                .flatMap(at -> sides.entrySet().stream()
                        .filter(entry -> entry.getKey().atNanos() <= at
                                && at <= entry.getKey().untilNanos()))
                .map(Map.Entry::getValue)
                .filter(side -> !side.isEmpty())
                .findFirst()
                .map(side -> new NetworkCut(
                        side,
                        sides.keySet().stream()
                                .filter(fault -> side.equals(sides.get(fault)))
                                .toList()))
                .orElse(new NetworkCut(Set.of(), List.of()));
    }

    /**
     * The parties below a fault's line. Empty if a node reaches both sides or a client's side is
     * unknown, since a line would then mislead.
     */
    private static Set<Integer> beyond(
            KeyEvents keyEvents, NodeStates.Grip grip, List<Integer> parties) {
        FilmRecords records = keyEvents.records();
        List<Integer> nodes =
                parties.stream().filter(party -> !records.isClient(party)).toList();
        if (nodes.isEmpty()) {
            return Set.of();
        }
        Set<Integer> otherSide = Lanes.cutFrom(grip, nodes.getFirst());
        otherSide.retainAll(parties);
        if (nodes.stream()
                .anyMatch(node -> !otherSide.contains(node)
                        && !Lanes.cutFrom(grip, node).containsAll(otherSide))) {
            return Set.of();
        }
        for (int client : parties) {
            // A client that reaches all nodes belongs with those that it asks.
            List<Integer> asked = keyEvents.calls().stream()
                    .filter(call -> call.client() == client)
                    .map(DrawnOperation::servedBy)
                    .toList();
            if (records.isClient(client) && Lanes.cutFrom(grip, client).isEmpty()) {
                if (asked.isEmpty()) {
                    return Set.of();
                } else if (otherSide.containsAll(asked)) {
                    otherSide.add(client);
                }
            }
        }
        Set<Integer> beyond = new TreeSet<>(parties);
        beyond.removeIf(
                party -> otherSide.contains(party) == otherSide.contains(parties.getFirst()));
        return Collections.unmodifiableSet(beyond);
    }
}
