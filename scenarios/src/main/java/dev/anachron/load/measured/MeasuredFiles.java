package dev.anachron.load.measured;

import dev.anachron.load.Source;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.SourceFiles;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.text.Place;
import dev.anachron.text.UnreadableFileException;

import java.util.List;
import java.util.Locale;

/**
 * Replaces the file name in {@code empirical: rtt.csv} by the values of the file. So all later
 * steps, and the scenario beside a result, have plain lists. Each value keeps its place in the CSV
 * file for messages.
 */
public final class MeasuredFiles {
    public static final String KEY = "empirical";
    /** Enough for any distribution. The resolved scenario must stay readable. */
    public static final int VALUES_AT_MOST = 10_000;

    private static final int LINES_AT_MOST = 100_000;
    private static final int LONGEST_LINE = 10_000;

    private static final String SUFFIX = ".csv";

    private final Source source;
    private final Problems problems;

    public MeasuredFiles(Source source, Problems problems) {
        this.source = source;
        this.problems = problems;
    }

    public Mapping inline(Mapping mapping) {
        return new Mapping(
                mapping.place(), mapping.entries().stream().map(this::inline).toList());
    }

    private Entry inline(Entry entry) {
        boolean measured = entry.key().equals(KEY) || entry.key().endsWith("." + KEY);
        Tree value = entry.value();
        boolean named = isName(Tree.textOf(value));
        return new Entry(
                entry.place(),
                entry.key(),
                measured && named ? values((Scalar) value) : inline(value));
    }

    private Tree inline(Tree tree) {
        if (tree instanceof Mapping mapping) {
            return inline(mapping);
        }
        return tree instanceof Items items
                ? new Items(
                        items.place(), items.items().stream().map(this::inline).toList())
                : tree;
    }

    public static boolean isName(String text) {
        return text.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
    }

    private Tree values(Scalar name) {
        try {
            Source file = SourceFiles.beside(source, String.valueOf(name.text()), "a CSV file");
            return values(name, file.name(), file.text());
        } catch (UnreadableFileException e) {
            problems.add(
                    name.place(),
                    e.getMessage() + (source.file() ? "" : "; expected a list of durations"));
            return name;
        }
    }

    private Tree values(Scalar name, String path, String text) {
        if (!fits(path, text)) {
            return name;
        }
        int before = problems.all().size();
        List<Tree> values = new MeasuredColumn(path, text, problems).values();
        if (values.isEmpty() && problems.all().size() == before) {
            problems.add(name.place(), path + " has no values; expected one duration per line");
        }
        return values.isEmpty() ? name : new Items(name.place(), values);
    }

    private boolean fits(String path, String text) {
        int line = 1;
        int column = 0;
        for (int i = 0; i < text.length(); i++) {
            if (line > LINES_AT_MOST) {
                problems.add(
                        new Place(path, line, 1),
                        "the file has too many lines; expected at most " + LINES_AT_MOST);
                return false;
            }
            line += text.charAt(i) == '\n' ? 1 : 0;
            column = text.charAt(i) == '\n' ? 0 : column + 1;
            if (column > LONGEST_LINE) {
                problems.add(
                        new Place(path, line, column),
                        "the line is too long; expected at most " + LONGEST_LINE + " characters");
                return false;
            }
        }
        return true;
    }
}
