package dev.anachron.picture.view.comparison;

import dev.anachron.report.Grouping;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Divides the bands of a dot plot among slides: by phase, and within a long phase by their first
 * label. Phases during a fault come first.
 */
final class Parts {
    private Parts() {}

    static List<List<Band>> of(List<Band> bands, Predicate<List<Band>> fits) {
        List<List<Band>> parts = new ArrayList<>();
        List<Band> wholePhases = new ArrayList<>();
        Stream<Band> faultsFirst =
                bands.stream().sorted(Comparator.comparing(band -> !band.phase().isDuring()));
        for (List<Band> phase : Grouping.by(faultsFirst, Band::phase).values()) {
            if (!fits.test(phase)) {
                parts.addAll(divided(phase, fits));
            } else if (!wholePhases.isEmpty() && fits.test(joined(wholePhases, phase))) {
                wholePhases.addAll(phase);
                wholePhases.sort(Comparator.comparing(band -> band.phase().part()));
            } else {
                wholePhases = new ArrayList<>(phase);
                parts.add(wholePhases);
            }
        }
        return parts;
    }

    /** The fewest parts, of about equal length. */
    private static List<List<Band>> divided(List<Band> phase, Predicate<List<Band>> fits) {
        List<List<Band>> pieces = Grouping.by(phase.stream(), Band::group).values().stream()
                .flatMap(group -> fits.test(group)
                        ? Stream.of(group)
                        : group.stream().map(band -> List.of(band)))
                .toList();
        List<List<Band>> full = filled(pieces, fits);
        int most = Math.ceilDiv(phase.size(), full.size());
        List<List<Band>> even = filled(pieces, fits.and(part -> part.size() <= most));
        return even.size() == full.size() ? even : full;
    }

    private static List<List<Band>> filled(List<List<Band>> pieces, Predicate<List<Band>> fits) {
        List<List<Band>> parts = new ArrayList<>();
        for (List<Band> piece : pieces) {
            if (parts.isEmpty() || !fits.test(joined(parts.getLast(), piece))) {
                parts.add(new ArrayList<>());
            }
            parts.getLast().addAll(piece);
        }
        return parts;
    }

    private static List<Band> joined(List<Band> first, List<Band> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
