package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.TraceLine;
import dev.anachron.run.Judgement;
import dev.anachron.run.replay.TraceDivergence;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Prints a comparison of two runs, A and B. */
final class ComparisonText {
    private static final String NOT_ASKED = "not asked";

    private final Terminal terminal;

    ComparisonText(Terminal terminal) {
        this.terminal = terminal;
    }

    void side(String letter, String variant, String rest) {
        line(terminal.bold(letter + " " + variant) + " · " + rest);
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
            new Partings(terminal, "A", "B").print(parting.get());
        } else if (first.equals(second)) {
            line("  traces: the same " + first);
        } else {
            line("  traces: the events read the same, but the hashes differ: by how often random"
                    + " numbers were drawn, or by what the lines leave out");
            line("    A  " + first);
            line("    B  " + second);
        }
    }

    /** Prints verdicts by checker, in the words of {@code result.json}. */
    void verdicts(SortedMap<String, String> first, SortedMap<String, String> second) {
        SortedSet<String> checkers = new TreeSet<>(first.keySet());
        checkers.addAll(second.keySet());
        Table table = new Table("verdicts", checkers, 11);
        for (String checker : checkers) {
            table.row(
                    checker,
                    Judgement.word(first.getOrDefault(checker, NOT_ASKED)),
                    Judgement.word(second.getOrDefault(checker, NOT_ASKED)));
        }
    }

    /** Prints the numbers for which one of the scenarios has expectations, by measure. */
    void numbers(SortedMap<String, String> first, SortedMap<String, String> second) {
        SortedSet<String> measures = new TreeSet<>(first.keySet());
        measures.addAll(second.keySet());
        if (measures.isEmpty()) {
            return;
        }
        Table table = new Table("numbers", measures, 16);
        for (String measure : measures) {
            table.row(
                    measure,
                    first.getOrDefault(measure, NOT_ASKED),
                    second.getOrDefault(measure, NOT_ASKED));
        }
    }

    /** Prints only the rows whose values differ. */
    void differences(String title, Map<String, String> first, Map<String, String> second) {
        List<String> names = Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(first.get(name), second.get(name)))
                .toList();
        if (names.isEmpty()) {
            line("  " + title + ": the same");
            return;
        }
        Table table = new Table(title, names, 20);
        names.forEach(name -> table.row(
                name, first.getOrDefault(name, NOT_ASKED), second.getOrDefault(name, NOT_ASKED)));
    }

    /** Rows with a name and the values of A and B. Different values are marked. */
    private final class Table {
        private final int width;
        private final int column;

        /**
         * Prints the heading.
         *
         * @param column the greatest width of values of A
         */
        Table(String title, Iterable<String> names, int column) {
            int widest = title.length() - 1;
            for (String name : names) {
                widest = Math.max(widest, name.length());
            }
            this.width = widest;
            this.column = column;
            line("  " + title + ":" + " ".repeat(width + 3 - title.length()) + padded("A") + "B");
        }

        void row(String name, String first, String second) {
            String row = name + " ".repeat(width - name.length()) + "  " + padded(first);
            boolean same = first.equals(second);
            line("    " + row + (same ? second : terminal.bold(second) + "  ≠"));
        }

        private String padded(String word) {
            return word + " ".repeat(Math.max(1, column - word.length()));
        }
    }

    void line(String text) {
        terminal.out().println(text);
    }
}
