package dev.anachron.load.course;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A "Break it" exercise: readers reach a goal with a few actions, and then find settings that
 * withstand them.
 *
 * @param scenario the name of the scenario with which it begins
 * @param start changes of that scenario, each as {@code path=value}
 * @param fromNanos the moment at which readers take over
 * @param goal the expectations that the actions must meet, as YAML on one line
 * @param settings by path, the values among which readers choose afterwards
 * @param words what the page shows for the reached {@code goal}, and for paths, values and types of
 *     messages
 * @param solution actions that reach the goal, each as {@code path=value}
 * @param beaten the indexes of those {@link #combinations} against which some attack wins
 */
public record Challenge(
        String scenario,
        String title,
        String task,
        String hint,
        List<String> start,
        long fromNanos,
        List<ActionKind> actions,
        int atMost,
        String goal,
        Map<String, List<String>> settings,
        Map<String, String> words,
        List<String> solution,
        List<Integer> beaten) {
    public Challenge {
        start = List.copyOf(start);
        actions = List.copyOf(actions);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        solution = List.copyOf(solution);
    }

    /** All choices of settings, also those that leave some as they are; the smallest first. */
    public List<List<String>> combinations() {
        List<List<String>> all = new ArrayList<>(List.of(List.of()));
        settings.forEach((path, values) -> {
            for (List<String> before : List.copyOf(all)) {
                values.forEach(value ->
                        all.add(Stream.concat(before.stream(), Stream.of(path + "=" + value))
                                .toList()));
            }
        });
        return all.stream().skip(1).sorted(Comparator.comparingInt(List::size)).toList();
    }

    /** Whether some attack is known to win against these settings. */
    public boolean isBeaten(List<String> chosen) {
        return beaten.stream()
                .map(combinations()::get)
                .anyMatch(solution -> Set.copyOf(solution).equals(Set.copyOf(chosen)));
    }

    public Challenge withBeaten(List<Integer> numbers) {
        return new Challenge(
                scenario, title, task, hint, start, fromNanos, actions, atMost, goal, settings,
                words, solution, numbers);
    }
}
