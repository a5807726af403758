package dev.anachron.load.experiment;

import dev.anachron.base.Digits;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads a scenario's {@code sweep:}: the seeds, the settings to vary with their
 * values, further measures to show ({@code also}), and labels.
 *
 * @param place null if the scenario has no such section
 * @param about the scenario's subject; empty for none
 * @param seeds null if the section names none
 */
public record SweepSection(
        @Nullable SourcePosition place,
        String about,
        @Nullable Span seeds,
        List<Varied> vary,
        List<String> also,
        Map<String, String> labels) {
    public static final String KEY = "sweep";
    private static final List<String> SCALES = List.of("linear", "log");
    private static final List<Key> RANGE = List.of(
            new Key("from", "The first value."),
            new Key("to", "The last value."),
            new Key(
                    "points",
                    "The number of values. Default: 5, or each of up to 12 whole numbers."),
            new Key("step", "The distance between values, in place of 'points'."),
            new Key("scale", Syntax.oneOf(SCALES), "How the points are spread. Default: linear."));
    public static final List<Key> DECLARED = List.of(
            new Key("seeds", "The first and the last seed. Default: 1..100."),
            new Key(
                    "vary",
                    Syntax.mapOf(Syntax.either(
                            Syntax.single(), Syntax.listOf(Syntax.any()), Syntax.keys(RANGE))),
                    "For each path, a list of values or a range. Every combination runs; the first path with numbers is the x axis."),
            new Key(
                    "also",
                    Syntax.words(),
                    "Measures or promises that get a table and a chart, beside that of 'about'."),
            new Key(
                    "labels",
                    Syntax.mapOf(Syntax.single()),
                    "For a varied path or a measure, its words on axes and in sentences."));

    /** A setting with its values, each as YAML. */
    public record Varied(SourcePosition place, String path, List<Fields.Word> values) {}

    public static SweepSection read(Mapping root, Problems problems) {
        Tree tree = root.value(KEY);
        Fields fields = Objects.requireNonNullElse(
                Fields.ofOptional(tree, "'sweep'", Key.names(DECLARED), problems),
                Fields.none(problems));
        List<Varied> vary = new ArrayList<>();
        for (Entry entry : fields.entries("vary", "a map such as { cluster.nodes: [3, 5] }")) {
            if (List.of("seed", "about", "name", "question", KEY)
                    .contains(entry.key().split("\\.", -1)[0])) {
                problems.add(
                        entry.place(),
                        "a sweep cannot vary " + Text.quoted(entry.key())
                                + "; expected a setting such as cluster.nodes");
            }
            vary.add(new Varied(entry.place(), entry.key(), values(entry.value(), problems)));
        }
        List<Fields.Word> also = Fields.words(fields.find("also"), problems);
        for (Fields.Word word : also) {
            if (Measures.named(word.text()).isEmpty()) {
                List<String> subjects = Stream.concat(
                                Measures.ALL.stream().map(Measure::key),
                                Checkers.all().stream()
                                        .map(checker -> checker.promise().key()))
                        .toList();
                problems.checkName(word.place(), "measure or promise", word.text(), subjects);
            }
        }
        return new SweepSection(
                tree == null ? null : tree.place(),
                root.text("about").strip(),
                fields.optional("seeds", SweepSection::seeds),
                vary,
                also.stream().map(Fields.Word::text).toList(),
                labels(fields, vary));
    }

    private static Map<String, String> labels(Fields fields, List<Varied> vary) {
        Problems problems = fields.problems();
        List<String> paths = vary.stream().map(Varied::path).toList();
        Map<String, String> labels = new TreeMap<>();
        for (Entry entry :
                fields.entries("labels", "a map such as { cluster.nodes: cluster size }")) {
            String key = entry.key();
            if (!paths.contains(key)
                    && Measures.named(key).isEmpty()
                    && Checkers.all().stream()
                            .noneMatch(checker -> checker.promise().key().equals(key))) {
                problems.notice(
                        entry.place(),
                        "the label of " + Text.quoted(key)
                                + " names no measure and no path of 'vary'"
                                + (paths.isEmpty() ? "" : Nearest.expectation(key, paths)));
            }
            String words = Fields.scalar(entry.value(), String::strip, problems);
            if (words != null && !words.isEmpty()) {
                labels.put(key, words);
            }
        }
        return labels;
    }

    public boolean isPresent() {
        return place != null;
    }

    private static long points(String text) throws Malformed {
        String expected = "expected 2 to " + Digits.grouped(ValueRange.MOST);
        return Quantities.whole(text, 2, ValueRange.MOST, () -> text + " points; " + expected);
    }

    private static Span seeds(String text) throws Malformed {
        if (text.matches("\\d+")) {
            throw new Malformed(text, "is not a range of seeds; expected for example 1.." + text);
        }
        return Quantities.span(
                text, Quantities.atLeast(0, "is negative; expected a seed from 0"), "seed");
    }

    private static List<Fields.Word> values(Tree tree, Problems problems) {
        if (tree instanceof Tree.Items list) {
            if (list.items().isEmpty()) {
                problems.add(tree.place(), "the list is empty; expected values such as [3, 5, 7]");
            }
            return list.items().stream()
                    .map(item -> new Fields.Word(item.place(), TreeWriter.flow(item)))
                    .toList();
        }
        try {
            List<String> values;
            if (tree instanceof Mapping keys) {
                values = range(Fields.checked(keys, Key.names(RANGE), problems));
            } else {
                ValueRange range = ValueRange.read(Tree.textOf(tree));
                values = range.points(range.usualPoints(), false);
            }
            return values.stream()
                    .map(value -> new Fields.Word(tree.place(), value))
                    .toList();
        } catch (Malformed e) {
            problems.add(tree.place(), e.text());
            return List.of();
        }
    }

    private static List<String> range(Fields fields) throws Malformed {
        fields.need("from", "1ms");
        fields.need("to", "100ms");
        Amount from = fields.optional("from", Amount::read);
        Amount to = fields.optional("to", Amount::read);
        Amount step = fields.optional("step", Amount::read);
        Long points = fields.optional("points", SweepSection::points);
        Tree scale = fields.find("scale");
        boolean logarithmic = scale != null
                && "log".equals(Fields.name(scale, "scale", SCALES, fields.problems()));
        if (from == null || to == null) {
            return List.of();
        }
        if (step != null && (points != null || logarithmic)) {
            throw new Malformed(
                    "a 'step' gives equal distances; expected neither 'points' nor 'scale: log' beside it");
        }
        ValueRange range = ValueRange.of(from, to);
        return step != null
                ? range.steps(step)
                : range.points(
                        points == null ? range.usualPoints() : points.intValue(), logarithmic);
    }
}
