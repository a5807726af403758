package dev.anachron.picture.view;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.picture.model.Role;
import dev.anachron.player.HeldValues;
import dev.anachron.report.Judged;
import dev.anachron.report.OfferedLoad;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives each value one colour for all pictures of a run. A value is spelled with its object, as in {@code x=3}. */
public final class ValueColours {
    /** The first values of a script are enough, since only a short one has a table of steps. */
    private static final int OF_SCRIPT = 200;

    private final Map<String, Role> colours = new LinkedHashMap<>();

    /** The values of a script get their colours in turn, so that each picture finds the same ones. */
    public ValueColours(List<Judged> variants) {
        for (Judged judged : variants) {
            Stream<String> written = judged.variant().setup().script().stream()
                    .flatMap(step -> step.command() instanceof Command.Write write
                            ? Stream.of(text(write.key(), write.value()))
                            : Stream.empty());
            Stream<String> held = judged.run().states().values().stream()
                    .limit(OfferedLoad.hasWorkload(judged) ? 0 : OF_SCRIPT)
                    .filter(one -> one.value() != null && !Value.isEmpty(one.value()))
                    .map(one -> text(one.key(), Objects.requireNonNull(one.value())));
            Stream.concat(written.limit(OF_SCRIPT), held).forEach(this::of);
        }
    }

    public static String text(String key, Value value) {
        return key + "="
                + new HeldValues(
                                value instanceof Value.Siblings all ? all.values() : List.of(value))
                        .text();
    }

    /** Colours the values that follow each other on these lanes, so that neighbours differ. */
    public void separate(List<List<String>> lanes) {
        Map<String, List<String>> neighbours = new LinkedHashMap<>();
        for (List<String> lane : lanes) {
            for (int i = 0; i < lane.size(); i++) {
                neighbours
                        .computeIfAbsent(lane.get(i), first -> new ArrayList<>())
                        .addAll(lane.subList(Math.max(0, i - 1), Math.min(lane.size(), i + 2)));
            }
        }
        neighbours.forEach((value, beside) -> colours.putIfAbsent(value, unlike(beside)));
    }

    public Role of(String value) {
        colours.putIfAbsent(value, unlike(List.of()));
        return Objects.requireNonNull(colours.get(value));
    }

    /** The next colour in turn that none of these values has. */
    private Role unlike(List<String> values) {
        return IntStream.range(0, Role.OF_VALUES.size())
                .mapToObj(
                        skip -> Role.OF_VALUES.get((colours.size() + skip) % Role.OF_VALUES.size()))
                .min(Comparator.comparingLong(role -> values.stream()
                        .filter(value -> colours.get(value) == role)
                        .count()))
                .orElseThrow();
    }
}
