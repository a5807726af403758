package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Layout;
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
final class ComparisonText {
    private static final String NOT_ASKED = "not asked";

    private final Terminal terminal;

    ComparisonText(Terminal terminal) {
        this.terminal = terminal;
    }

    void side(String letter, String variant, String rest) {
        terminal.out().println(terminal.bold(letter + " " + variant) + " · " + rest);
    }

    void settings(List<String> settings) {
        line("  settings: " + (settings.isEmpty() ? "the same" : "A → B"));
        settings.forEach(setting -> line("    " + setting));
    }

    /**
     * Prints the first difference of their traces.
     *
     * @param first the hash of A
     * @param second the hash of B
     */
    void traces(Optional<TraceDivergence> parting, String first, String second) {
        if (parting.isPresent()) {
            line("  traces: "
                    + terminal.bold(
                            "first differ at " + TraceLine.instant(parting.get().atNanos()))
                    + ", after " + parting.get().event() + " identical events");
            new Partings(terminal, "A", "B").printFirst(parting.get());
        } else if (first.equals(second)) {
            line("  traces: the same");
        } else {
            line("  traces: the events read the same, but the hashes differ: by how often random"
                    + " numbers were drawn, or by what the lines leave out");
            line("    A  " + first);
            line("    B  " + second);
        }
    }

    /** Prints only the rows whose values differ. */
    void differences(String title, Map<String, String> first, Map<String, String> second) {
        List<String> names = Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(first.get(name), second.get(name)))
                .toList();
        if (names.isEmpty() && !first.isEmpty()) {
            line("  " + title + ": the same");
        }
        Map<String, String> byChange = new LinkedHashMap<>();
        names.forEach(name -> byChange.merge(
                first.getOrDefault(name, NOT_ASKED) + " → "
                        + terminal.bold(second.getOrDefault(name, NOT_ASKED)),
                name,
                (some, next) -> some + ", " + next));
        if (!names.isEmpty()) {
            line("  " + title + ": A → B");
        }
        byChange.forEach((change, same) -> line("    " + same + ": " + change));
    }

    void line(String text) {
        Layout.wrapping(terminal).indented(text);
    }
}
