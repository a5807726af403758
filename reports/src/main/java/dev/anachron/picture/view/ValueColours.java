package dev.anachron.picture.view;

import dev.anachron.base.Value;
import dev.anachron.picture.model.Role;
import dev.anachron.player.HeldValues;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.OfferedLoad;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives each value, such as {@code x=3}, one background colour for all pictures of a run, so that
 * values which follow each other in a lane differ.
 */
public final class ValueColours {
    public static final ValueColours NONE = new ValueColours(List.of(), List.of());

    /** The first values of a script are enough, since only a short one has a table of steps. */
    private static final int MAX_SCRIPT_VALUES = 200;

    private final Map<String, Role> colours = new LinkedHashMap<>();

    /**
     * Colours the values so that neighbours differ.
     *
     * @param variants the variants whose scripts may have a table of steps
     * @param lanes for each lane of all diagrams, the values that it shows in turn
     */
    public ValueColours(List<Judged> variants, List<List<String>> lanes) {
        Stream<List<String>> held = variants.stream().flatMap(ValueColours::held);
        colour(Stream.concat(held, lanes.stream()).toList(), Role.OF_VALUES);
    }

    /**
     * @param objects for each object, what each lane shows of it in turn; no two objects share a
     *     colour
     */
    public static ValueColours apart(List<List<List<String>>> objects) {
        ValueColours all = new ValueColours(List.of(), List.of());
        for (int i = 0; i < objects.size(); i++) {
            List<Role> palette = new ArrayList<>();
            for (int next = i; next < Role.OF_VALUES.size(); next += objects.size()) {
                palette.add(Role.OF_VALUES.get(next));
            }
            all.colour(objects.get(i), palette);
        }
        return all;
    }

    private void colour(List<List<String>> lanes, List<Role> palette) {
        Map<String, List<String>> neighbours = new LinkedHashMap<>();
        for (List<String> lane : lanes) {
            for (int i = 0; i < lane.size(); i++) {
                neighbours
                        .computeIfAbsent(lane.get(i), _ -> new ArrayList<>())
                        .addAll(lane.subList(Math.max(0, i - 1), Math.min(lane.size(), i + 2)));
            }
        }
        neighbours.forEach((value, beside) -> colours.put(value, leastUsedBy(beside, palette)));
    }

    /** For each object at each node, the values that it had during a script. */
    private static Stream<List<String>> held(Judged judged) {
        Map<List<Object>, List<String>> byPlace = new LinkedHashMap<>();
        judged.run().states().values().stream()
                .limit(OfferedLoad.hasWorkload(judged) ? 0 : MAX_SCRIPT_VALUES)
                .forEach(localValue -> Stream.ofNullable(localValue.value())
                        .filter(value -> !Value.isEmpty(value))
                        .forEach(value -> byPlace.computeIfAbsent(
                                        List.of(localValue.node(), localValue.key()),
                                        _ -> new ArrayList<>())
                                .add(text(localValue.key(), value))));
        return byPlace.values().stream();
    }

    public static String text(String key, Value value) {
        return key + "="
                + new HeldValues(
                                value instanceof Value.Siblings all ? all.values() : List.of(value))
                        .text();
    }

    /** A value that no lane shows gets its colour from its text. */
    public Role of(String value) {
        return colours.getOrDefault(
                value, Role.OF_VALUES.get(Math.floorMod(value.hashCode(), Role.OF_VALUES.size())));
    }

    /** The colour that the fewest of these values have; in a tie, the next one of the palette. */
    private Role leastUsedBy(List<String> values, List<Role> palette) {
        return IntStream.range(0, palette.size())
                .mapToObj(skip -> palette.get((colours.size() + skip) % palette.size()))
                .min(Comparator.comparingLong(role -> values.stream()
                        .filter(value -> colours.get(value) == role)
                        .count()))
                .orElseThrow();
    }
}
