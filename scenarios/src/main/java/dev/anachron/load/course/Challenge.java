package dev.anachron.load.course;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A "Break it" exercise: readers reach a goal with a few actions, and then find settings that withstand them.
 *
 * @param scenario the name of the scenario with which it begins
 * @param start changes of that scenario, each as {@code path=value}
 * @param fromNanos the moment at which readers take over
 * @param goal the expectations that the actions must meet, as YAML on one line
 * @param settings by path, the values among which readers choose afterwards
 * @param solution actions that reach the goal, each as {@code path=value}; pages do not contain them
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
        List<String> solution) {
    public Challenge {
        start = List.copyOf(start);
        actions = List.copyOf(actions);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        solution = List.copyOf(solution);
    }
}
