package dev.anachron.cli.option;

import dev.anachron.load.experiment.Amount;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Span;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.search.sweep.StoppingRule;
import dev.anachron.sweep.Design.Part;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options for the number of runs, the number of parallel ones, and the limits of each, with
 * converters that other commands use, too.
 */
public final class SweepArguments {
    private static final long MILLION = 1_000_000;

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            converter = SeedsConverter.class,
            description =
                    "The first and the last seed; by default those of the scenario's 'sweep', or 1..100.")
    public @Nullable Span seeds;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            converter = JobsConverter.class,
            description = "How many runs at a time; by default as many as there are processors."
                    + " The result is the same for any number.")
    public @Nullable Integer jobs;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            defaultValue = "1/1",
            converter = PartConverter.class,
            description = "Run the I-th of N parts, which 'anachron merge' joins.")
    public Part part;

    @Option(
            names = "--until",
            paramLabel = "±P%",
            converter = EnoughConverter.class,
            description =
                    "Stop as soon as the answer is known to within P %% on either side, or to within a time such as ±0.5ms. For shares and chances, these are percentage points.")
    public @Nullable StoppingRule enough;

    @Option(
            names = "--events",
            paramLabel = "N",
            defaultValue = "" + RunLimits.USUAL_EVENTS,
            converter = CountConverter.class,
            description = "Give up a run with more events; 100000000 by default.")
    Long events;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            defaultValue = "300",
            converter = CountConverter.class,
            description = "Give up a run after this many seconds of real time; 300 by default.")
    Long patience;

    public RunLimits limits() {
        return new RunLimits(events, Math.multiplyExact(patience, 1_000 * MILLION));
    }

    public StoppingRule enough() {
        return enough == null ? StoppingRule.NEVER : enough;
    }

    /** The end of the name of a part's folder; empty for the whole. */
    public static String suffix(Part part) {
        return part.equals(Part.WHOLE) ? "" : "-part-" + part.index() + "-of-" + part.of();
    }

    /** Reads a range of seeds: {@code 1..200}, {@code 1-200}, or {@code 7} for a single one. */
    public static final class SeedsConverter implements ITypeConverter<Span> {
        private static final Pattern RANGE =
                Pattern.compile("(-?\\d{1,18})(?:\\s*(?:\\.{2,3}|…|[-–—:])\\s*(-?\\d{1,18}))?");

        @Override
        public Span convert(String value) {
            Matcher range = RANGE.matcher(value.strip());
            if (!range.matches()) {
                throw new TypeConversionException("'" + value
                        + "' are no seeds; expected the first and the last, for example 1..200");
            }
            long first = Long.parseLong(range.group(1));
            long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
            if (last < first) {
                throw new TypeConversionException(
                        "'" + value + "' are no seeds: the last comes before the first");
            }
            return new Span(first, last);
        }
    }

    /** Reads {@code 2/8}. */
    public static final class PartConverter implements ITypeConverter<Part> {
        private static final Pattern PART = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

        @Override
        public Part convert(String value) {
            Matcher part = PART.matcher(value.strip());
            if (part.matches()) {
                int index = Integer.parseInt(part.group(1));
                int of = Integer.parseInt(part.group(2));
                if (index >= 1 && index <= of) {
                    return new Part(index, of);
                }
            }
            throw new TypeConversionException(
                    "'" + value + "' is no part; expected for example 1/4, 2/4, 3/4 or 4/4");
        }
    }

    /** Reads {@code ±0.5%}. */
    static final class EnoughConverter implements ITypeConverter<StoppingRule> {
        @Override
        public StoppingRule convert(String value) {
            try {
                Amount halfWidth = Amount.read(value.strip().replaceFirst("^(±|\\+-|\\+/-)", ""));
                double number = halfWidth.number().doubleValue();
                if (number > 0
                        && !halfWidth.unit().isEmpty()
                        && (number < 100 || !halfWidth.unit().equals("%"))) {
                    return new StoppingRule(number, halfWidth.unit());
                }
            } catch (Malformed e) {
                // The message below fits this, too.
            }
            throw new TypeConversionException(
                    "'" + value + "' is no precision; expected for example ±0.5%");
        }
    }

    /** Reads the number of parallel jobs. */
    public static final class JobsConverter implements ITypeConverter<Integer> {
        private static final int MOST = 1_024;

        @Override
        public Integer convert(String value) {
            long jobs = new CountConverter().convert(value);
            if (jobs > MOST) {
                throw new TypeConversionException("'" + value + "' are too many; at most " + MOST);
            }
            return (int) jobs;
        }
    }

    /** Reads a number that is at least 1. */
    public static final class CountConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String value) {
            if (!Pattern.matches("[1-9]\\d{0,11}", value.strip())) {
                throw new TypeConversionException("'" + value + "' is no number from 1");
            }
            return Long.parseLong(value.strip());
        }
    }
}
