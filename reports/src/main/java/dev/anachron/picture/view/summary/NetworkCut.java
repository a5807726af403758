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
 * A line between lanes that a partition separates.
 *
 * @param beyond the parties below the line; empty if there is no line
 * @param faults all faults that cut the network there
 */
record NetworkCut(Set<Integer> beyond, List<Film.Fault> faults) {
    /** The cut in which a message of the story was lost, or else the one at the time of its error. */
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

    /** Empty if a node or an unplaced client reaches both sides, since a line would then cross healthy links. */
    private static Set<Integer> beyond(
            KeyEvents keyEvents, NodeStates.Grip grip, List<Integer> parties) {
        FilmRecords records = keyEvents.records();
        List<Integer> nodes =
                parties.stream().filter(party -> !records.isClient(party)).toList();
        if (nodes.isEmpty()) {
            return Set.of();
        }
        Set<Integer> other = Lanes.cutFrom(grip, nodes.getFirst());
        other.retainAll(parties);
        if (nodes.stream()
                .anyMatch(node ->
                        !other.contains(node) && !Lanes.cutFrom(grip, node).containsAll(other))) {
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
                } else if (other.containsAll(asked)) {
                    other.add(client);
                }
            }
        }
        Set<Integer> beyond = new TreeSet<>(parties);
        beyond.removeIf(party -> other.contains(party) == other.contains(parties.getFirst()));
        return Collections.unmodifiableSet(beyond);
    }
}
