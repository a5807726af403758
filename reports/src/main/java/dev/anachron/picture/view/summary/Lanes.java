package dev.anachron.picture.view.summary;

import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import dev.anachron.report.messages.Arrow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the parties of a {@link LanePicture} and the y of their lanes. On top are the client with
 * the wrong answer and the node that it asked. Below them, beyond a partition if there is one, are
 * those that had the newer value.
 *
 * @param cutY the position of the cut; NaN for none
 * @param cuts the faults that cut the network there
 */
record Lanes(Map<Integer, Double> byParty, double cutY, List<Film.Fault> cuts, double bottom) {
    /** More nodes would leave too little space for their texts. */
    private static final int NODES_AT_MOST = 5;

    private static final double CUT_HEIGHT_IN_LANES = 0.62;

    /** More lines than this are closer together, so that the picture fits on a screen. */
    private static final int MANY_LANES = 6;

    private static final double CLOSE_FACTOR = 0.88;

    /** So few lines are further apart, which leaves room for the labels of arrows. */
    private static final int FEW_LANES = 3;

    private static final double APART_FACTOR = 1.3;

    static Lanes of(
            KeyEvents keyEvents,
            NodeMoments nodeMoments,
            Predicate<Integer> shown,
            double top,
            double usualStep) {
        List<Integer> parties =
                parties(keyEvents, nodeMoments.parties).stream().filter(shown).toList();
        double step = parties.size() > MANY_LANES
                ? usualStep * CLOSE_FACTOR
                : parties.size() <= FEW_LANES ? usualStep * APART_FACTOR : usualStep;
        NetworkCut sides = NetworkCut.of(keyEvents, nodeMoments, parties);
        Set<Integer> beyond = sides.beyond();
        List<Integer> near =
                parties.stream().filter(party -> !beyond.contains(party)).toList();
        List<Integer> far = parties.stream().filter(beyond::contains).toList();
        Map<Integer, Double> places = new LinkedHashMap<>();
        double y = top;
        for (int party : near) {
            places.put(party, y);
            y += step;
        }
        double cut = Double.NaN;
        if (!far.isEmpty()) {
            cut = y - step * (1 - CUT_HEIGHT_IN_LANES) / 2;
            y += step * CUT_HEIGHT_IN_LANES;
        }
        for (int party : far) {
            places.put(party, y);
            y += step;
        }
        return new Lanes(places, cut, sides.faults(), y - step);
    }

    private static List<Integer> parties(KeyEvents keyEvents, Set<Integer> named) {
        FilmRecords records = keyEvents.records();
        Set<Integer> topParties = new LinkedHashSet<>();
        keyEvents.subject().feats().forEach(feat -> topParties.add(records.party(feat.node())));
        first(keyEvents).ifPresent(call -> add(topParties, call, true));

        Set<Integer> bottomParties = new LinkedHashSet<>();
        keyEvents.missed().ifPresent(call -> add(bottomParties, call, false));
        keyEvents.calls().forEach(call -> add(bottomParties, call, false));
        named.stream().filter(records::isClient).forEach(bottomParties::add);
        bottomParties.removeAll(topParties);
        Stream<Integer> asked = keyEvents.calls().stream()
                .flatMap(call -> keyEvents.messages().requests(call).stream())
                .map(keyEvents.messages()::to);
        List<Integer> nodes = Stream.of(
                        named.stream(),
                        asked,
                        IntStream.range(0, records.film().parties().size()).boxed())
                .flatMap(some -> some)
                .distinct()
                .filter(party -> !records.isClient(party))
                .filter(party -> !topParties.contains(party) && !bottomParties.contains(party))
                .toList();
        long room = NODES_AT_MOST
                - Stream.concat(topParties.stream(), bottomParties.stream())
                        .filter(party -> !records.isClient(party))
                        .count();
        List<Integer> parties = new ArrayList<>(topParties);
        nodes.stream().limit(Math.max(0, room)).forEach(parties::add);
        bottomParties.stream().filter(party -> !records.isClient(party)).forEach(parties::add);
        bottomParties.stream().filter(records::isClient).forEach(parties::add);
        return parties;
    }

    /** The operation whose client has the top lane. */
    private static Optional<DrawnOperation> first(KeyEvents keyEvents) {
        return keyEvents.subject().feats().isEmpty()
                ? keyEvents.wrong().or(() -> keyEvents.calls().stream().findFirst())
                : keyEvents.wrong();
    }

    private static void add(Set<Integer> parties, DrawnOperation call, boolean clientFirst) {
        if (clientFirst) {
            parties.add(call.client());
        }
        if (call.servedBy() >= 0) {
            parties.add(call.servedBy());
        }
        parties.add(call.client());
    }

    /** The parties from which a fault cuts a party off. */
    static Set<Integer> cutFrom(NodeStates.Grip grip, int from) {
        Set<Integer> beyond = new LinkedHashSet<>();
        for (int row = 0; row < grip.cut().size(); row++) {
            if (grip.cut().get(row) == 1 && grip.from().get(row) == from) {
                beyond.add((int) grip.to().get(row));
            } else if (grip.cut().get(row) == 1 && grip.to().get(row) == from) {
                beyond.add((int) grip.from().get(row));
            }
        }
        return beyond;
    }

    boolean has(int party) {
        return byParty.containsKey(party);
    }

    double y(int party) {
        return byParty.getOrDefault(party, 0.0);
    }

    boolean isCut() {
        return !Double.isNaN(cutY);
    }

    /** Whether a message meets the cut while it lasts. */
    boolean crosses(Arrow lost, int from, int to) {
        return cuts.stream()
                        .anyMatch(cut -> cut.atNanos() <= lost.handledNanos()
                                && lost.sentNanos() <= cut.untilNanos())
                && (y(from) < cutY) != (y(to) < cutY);
    }
}
