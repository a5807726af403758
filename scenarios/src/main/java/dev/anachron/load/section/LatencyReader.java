package dev.anachron.load.section;

import dev.anachron.base.Latency;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.load.measured.Fits;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Settings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads a latency distribution in any of its forms, such as {@code 2ms},
 * {@code 1ms..3ms} or {@code { lognormal: { median: 2ms, p99: 9ms } }}.
 */
public final class LatencyReader {

    private static final List<Key> EXPONENTIAL = List.of(
            new Key("mean", "The average duration above the floor."),
            new Key("floor", "The least duration."));

    private static final List<Key> NORMAL = List.of(
            new Key("mean", "The average duration."),
            new Key("deviation", "The standard deviation."));

    private static final List<Key> LOGNORMAL = List.of(
            new Key("median", "Half of the durations are shorter."),
            new Key("p99", "99% of the durations are shorter."));

    private static final List<Key> PARETO = List.of(
            new Key("scale", "The least duration."),
            new Key("alpha", "A smaller number makes the tail longer, for example 1.5."));

    private static final List<Key> PART = List.of(
            new Key("share", "The probability of this part, for example 95%."),
            new Key("latency", Defined.LATENCY, "The latency of this part."));

    public static final List<Key> DECLARED = List.of(
            new Key("constant", Defined.LATENCY, "Always the same duration."),
            new Key("uniform", "A range, for example 1ms..3ms. The range alone means the same."),
            new Key("exponential", Syntax.keys(EXPONENTIAL), "An exponential distribution."),
            new Key("normal", Syntax.keys(NORMAL), "A normal distribution, cut off at zero."),
            new Key(
                    "lognormal",
                    Syntax.keys(LOGNORMAL),
                    "A lognormal distribution: { median: 2ms, p99: 9ms }."),
            new Key("pareto", Syntax.keys(PARETO), "A Pareto distribution."),
            new Key(
                    "mixture",
                    Syntax.listOf(Syntax.keys(PART)),
                    "One of several latencies, each with its share. The shares add up to 100%."),
            new Key("sum", Syntax.listOf(Defined.LATENCY), "The sum of several latencies."),
            new Key("fit", Syntax.oneOf(Fits.NAMES), "A published distribution."),
            new Key(
                    "in-turn",
                    Syntax.listOf(Syntax.single()),
                    "A duration, or never, for each message of a link in turn. The last one repeats."),
            new Key(
                    MeasuredFiles.KEY,
                    Syntax.either(Syntax.words(), Syntax.keys(MeasuredFiles.DECLARED)),
                    "Equally likely durations: a list, or a CSV file with one per line. Its"
                            + " heading identifies the column, and may name the unit of plain numbers:"
                            + " latency (ms). A list holds one-way times."));

    public static final List<String> FORMS = Key.names(DECLARED);

    /** Shares are decimal, so thirds with a few digits do not sum to exactly 1. */
    private static final double SUM_TOLERANCE = 1e-6;

    private final Problems problems;

    /** Stands in for a latency that is missing or cannot be read. */
    private final Latency stopgap;

    private LatencyReader(Latency stopgap, Problems problems) {
        this.stopgap = stopgap;
        this.problems = problems;
    }

    /** The latency; the fallback if there is none, or if it cannot be read, which is reported. */
    public static Latency read(@Nullable Tree tree, Latency fallback, Problems problems) {
        return tree == null ? fallback : new LatencyReader(fallback, problems).read(tree);
    }

    private Latency read(Tree tree) {
        String text = Tree.textOf(tree);
        if (MeasuredFiles.isName(text)) {
            problems.add(
                    tree.place(),
                    Text.quoted(text) + " is no single duration; expected { empirical: " + text
                            + " }");
            return stopgap;
        }
        if (text.contains("..")) {
            return uniform(tree);
        }
        if (tree instanceof Tree.Scalar) {
            Long nanos = Fields.scalar(tree, Quantities::positiveDuration, problems);
            return nanos == null ? stopgap : Latency.constant(nanos);
        }
        Fields fields = Fields.of(tree, "a latency", FORMS, problems);
        Tree.Entry given =
                fields == null ? null : fields.exactlyOne(FORMS, "a latency has one form");
        return given == null ? stopgap : form(given.key(), given.value());
    }

    private Latency form(String form, Tree value) {
        return switch (form) {
            case "constant" -> constant(value);
            case "uniform" -> uniform(value);
            case "exponential" -> exponential(value);
            case "normal" -> normal(value);
            case "lognormal" -> lognormal(value);
            case "pareto" -> pareto(value);
            case "mixture" -> mixture(value);
            case "sum" -> sum(value);
            case "fit" -> fit(value);
            case "in-turn" -> inTurn(value);
            default -> empirical(value);
        };
    }

    private Latency constant(Tree value) {
        String text = Tree.textOf(value);
        if (text.contains("..")) {
            problems.add(
                    value.place(),
                    Text.quoted(text) + " is no single duration; expected { uniform: " + text
                            + " }");
            return stopgap;
        }
        return read(value);
    }

    private Latency uniform(Tree value) {
        Settings.Range range = Fields.scalar(value, LatencyReader::positive, problems);
        return range == null ? stopgap : Latency.uniform(range.lowNanos(), range.highNanos());
    }

    private static Settings.Range positive(String text) throws Malformed {
        Settings.Range range = Quantities.range(text);
        if (range.lowNanos() < 1_000) {
            throw new Malformed(text, "is too short; expected at least 1us");
        }
        return range;
    }

    private Latency exponential(Tree value) {
        Fields fields = Fields.of(value, "exponential", Key.names(EXPONENTIAL), problems);
        return fields == null
                ? stopgap
                : Latency.exponential(
                        required(fields, "mean", "2ms"),
                        fields.read("floor", Quantities::duration, 0L));
    }

    private Latency normal(Tree value) {
        Fields fields = Fields.of(value, "normal", Key.names(NORMAL), problems);
        return fields == null
                ? stopgap
                : Latency.normal(
                        required(fields, "mean", "2ms"),
                        fields.require("deviation", "500us", Quantities::duration, 1_000L));
    }

    private Latency lognormal(Tree value) {
        Fields fields = Fields.of(value, "lognormal", Key.names(LOGNORMAL), problems);
        if (fields == null) {
            return stopgap;
        }
        int before = problems.count();
        long median = required(fields, "median", "2ms");
        long p99 = required(fields, "p99", "9ms");
        if (p99 < median && problems.count() == before) {
            fields.refuse("p99", "p99 is below the median; expected it above or equal");
        }
        return Latency.lognormal(median, p99);
    }

    private Latency pareto(Tree value) {
        Fields fields = Fields.of(value, "pareto", Key.names(PARETO), problems);
        return fields == null
                ? stopgap
                : Latency.pareto(
                        required(fields, "scale", "1ms"),
                        fields.require("alpha", "1.5", LatencyReader::alpha, 1.5));
    }

    private Latency mixture(Tree value) {
        int before = problems.count();
        List<Latency.Part> parts = new ArrayList<>();
        double sum = 0;
        for (Tree item : Fields.itemsOnly(value, "'mixture'", problems)) {
            Fields fields = Fields.of(item, "a part of a mixture", Key.names(PART), problems);
            Tree latency = fields == null ? null : fields.need("latency", "2ms");
            if (fields != null && latency != null) {
                fields.need("share", "95%");
                double share = fields.share("share", Quantities::probability, 0.0);
                sum += share;
                parts.add(new Latency.Part(share, read(latency)));
            }
        }
        if (problems.count() > before) {
            return stopgap;
        }
        if (Math.abs(sum - 1) > SUM_TOLERANCE) {
            problems.add(
                    value.place(),
                    "the shares of this mixture are " + Shares.percent(sum)
                            + " together; expected 100%");
            return stopgap;
        }
        return Latency.mixture(parts);
    }

    private Latency sum(Tree value) {
        List<Latency> parts =
                Fields.readEach(Fields.itemsOnly(value, "'sum'", problems), this::read);
        if (parts.isEmpty() && value instanceof Tree.Items) {
            problems.add(value.place(), "a sum of nothing; expected at least one latency");
        }
        return parts.isEmpty() ? stopgap : Latency.sum(parts);
    }

    private Latency fit(Tree value) {
        String name = Fields.name(value, "fit", Fits.NAMES, problems);
        return name == null ? stopgap : Fits.named(name);
    }

    private Latency inTurn(Tree value) {
        List<Long> nanos = new ArrayList<>();
        for (Tree item : Fields.itemsOnly(value, "'in-turn'", problems)) {
            Long each = Fields.scalar(item, LatencyReader::perhapsNever, problems);
            nanos.add(each == null ? SimTime.NEVER : each);
        }
        if (nanos.isEmpty() && value instanceof Tree.Items) {
            problems.add(value.place(), "no message has a turn; expected at least one duration");
        }
        return nanos.isEmpty() ? stopgap : Latency.inTurn(nanos);
    }

    private static long perhapsNever(String text) throws Malformed {
        return text.equals("never") ? SimTime.NEVER : Quantities.positiveDuration(text);
    }

    private Latency empirical(Tree value) {
        if (!(value instanceof Tree.Items items)) {
            problems.wrongKind(
                    value, "'empirical'", "a list of durations or a .csv file beside the scenario");
            return stopgap;
        }
        int size = items.items().size();
        if (size == 0 || size > MeasuredFiles.VALUES_AT_MOST) {
            problems.add(
                    value.place(),
                    size + " measured values; expected 1 to " + MeasuredFiles.VALUES_AT_MOST);
            return stopgap;
        }
        List<Long> values = Fields.scalars(value, Quantities::positiveDuration, problems);
        return values.size() == size ? Latency.empirical(values) : stopgap;
    }

    private static double alpha(String text) throws Malformed {
        double alpha = Quantities.decimal(text);
        if (alpha < 0.1 || alpha > 1000) {
            throw new Malformed(text, "is outside its bounds; expected 0.1 to 1000");
        }
        return alpha;
    }

    private static long required(Fields fields, String key, String example) {
        return fields.require(key, example, Quantities::positiveDuration, 1_000L);
    }
}
