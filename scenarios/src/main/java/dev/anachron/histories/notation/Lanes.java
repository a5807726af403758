package dev.anachron.histories.notation;

import dev.anachron.base.Enumerations;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.notation.NotationLines.Line;
import dev.anachron.text.MalformedException;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the operations of all lanes, and notes what it assumed if the drawing leaves a doubt. */
final class Lanes {
    private static final int NAMES_IN_A_NOTE = 6;

    private Lanes() {}

    static List<WrittenOperation> read(List<Line> lines, Findings findings)
            throws MalformedException {
        List<Lane> lanes =
                lines.stream().map(line -> new Lane(line.text(), line.number())).toList();
        List<String> givenNames = namesForUnnamed(lanes);
        List<WrittenOperation> operations = operations(lanes, givenNames.iterator());
        if (lanes.stream().anyMatch(Lane::hasUnevenCells)) {
            findings.note("Each operation lasts from bar to bar, with the spaces of its cell."
                    + " If one ends earlier or begins later, add a bar there.");
        }
        if (!givenNames.isEmpty()) {
            findings.note("Each lane without a name is a process of its own; from the top: "
                    + Enumerations.first(NAMES_IN_A_NOTE, givenNames) + ".");
        }
        long processes =
                operations.stream().map(WrittenOperation::client).distinct().count();
        if (processes > 1 && lanes.stream().allMatch(Lane::isSqueezed)) {
            findings.note("All lanes begin together and have only single spaces, so their first"
                    + " operations overlap. If pasting lost spaces, restore them: columns decide"
                    + " what came first.");
        }
        return operations;
    }

    /** A name for each lane that has none: P1, P2 and so on, except those that are taken. */
    private static List<String> namesForUnnamed(List<Lane> lanes) {
        List<String> names = lanes.stream().map(Lane::name).toList();
        return IntStream.rangeClosed(1, lanes.size())
                .mapToObj(number -> "P" + number)
                .filter(name -> !names.contains(name))
                .limit(names.stream().filter(String::isEmpty).count())
                .toList();
    }

    private static List<WrittenOperation> operations(List<Lane> lanes, Iterator<String> givenNames)
            throws MalformedException {
        boolean allBare = lanes.stream().allMatch(Lane::isBare);
        List<WrittenOperation> operations = new ArrayList<>();
        for (Lane lane : lanes) {
            String process = lane.name().isEmpty() ? givenNames.next() : lane.name();
            operations.addAll(lane.operations(process, allBare));
            if (operations.size() > NotationLines.OPERATIONS_AT_MOST) {
                throw NotationLines.tooManyOperations(
                        operations.get(NotationLines.OPERATIONS_AT_MOST).line());
            }
        }
        return operations;
    }
}
