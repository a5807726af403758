package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.TraceLine;
import dev.anachron.run.replay.TraceDivergence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints a comparison of two runs, A and B. */
record ComparisonText(Terminal terminal) {
    private static final String NOT_ASKED = "not asked";

    void side(String letter, String variant, String rest) {
        terminal.line(terminal.bold(letter + " " + variant) + " · " + rest);
    }

    void settings(List<String> settings) {
        terminal.say("  settings: " + (settings.isEmpty() ? "the same" : "A → B"));
        settings.forEach(setting -> terminal.say("    " + setting));
    }

    /**
     * Prints the first difference of the two traces.
     *
     * @param first the hash of A
     * @param second the hash of B
     */
    void traces(Optional<TraceDivergence> divergence, String first, String second) {
        if (divergence.isPresent()) {
            terminal.say("  traces: "
                    + terminal.bold("first differ at "
                            + TraceLine.instant(divergence.get().atNanos()))
                    + ", after " + divergence.get().event() + " identical events");
            new Partings(terminal, "A", "B").printFirst(divergence.get());
        } else if (first.equals(second)) {
            terminal.say("  traces: the same");
        } else {
            terminal.say(
                    "  traces: the events read the same, but the hashes differ: by how often random"
                            + " numbers were drawn, or by what the lines leave out");
            terminal.say("    A  " + first);
            terminal.say("    B  " + second);
        }
    }

    /** Prints only the rows whose values differ. */
    void differences(String title, Map<String, String> first, Map<String, String> second) {
        List<String> names = Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(first.get(name), second.get(name)))
                .toList();
        if (names.isEmpty() && !first.isEmpty()) {
            terminal.say("  " + title + ": the same");
        }
        Map<String, String> byChange = new LinkedHashMap<>();
        names.forEach(name -> byChange.merge(
                first.getOrDefault(name, NOT_ASKED) + " → "
                        + terminal.bold(second.getOrDefault(name, NOT_ASKED)),
                name,
                (some, next) -> some + ", " + next));
        if (!names.isEmpty()) {
            terminal.say("  " + title + ": A → B");
        }
        byChange.forEach((change, subjects) -> terminal.say("    " + subjects + ": " + change));
    }
}
