package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;
import dev.anachron.trace.Visibility;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * t-visibility as a share: how many reads see a write that was acknowledged a given time before
 * they began. Measured by the trials of workload {@code probe}. The catalogue has a few times; any
 * other one can be requested by name.
 *
 * @param afterNanos the time between acknowledgement and read
 */
public record FreshReads(long afterNanos) implements AboutStaleReads {
    /** The name of these measures before the time. */
    private static final String PREFIX = "fresh-at.";

    private static final Pattern NAMED =
            Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,6}(?:\\.\\d{1,3})?)(ns|us|ms|s)");

    public static final List<Measure> ALL = Stream.of(0, 1, 5, 10, 100)
            .map(millis -> (Measure) new FreshReads(SimTime.millis(millis)))
            .toList();

    /** The measure with this name, for example {@code fresh-at.25ms}; empty for other names. */
    public static Optional<FreshReads> named(String measure) {
        Matcher named = NAMED.matcher(measure);
        if (!named.matches()) {
            return Optional.empty();
        }
        long unit = switch (named.group(2)) {
            case "ns" -> 1;
            case "us" -> SimTime.MICRO;
            case "ms" -> SimTime.MILLI;
            default -> SimTime.SECOND;
        };
        long nanos = StrictMath.round(Double.parseDouble(named.group(1)) * unit);
        return Optional.of(new FreshReads(nanos)).filter(reads -> reads.key().equals(measure));
    }

    @Override
    public String key() {
        return PREFIX + SimTime.span(afterNanos);
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount("coordinators' share of fresh reads "
                + SimTime.span(afterNanos) + " after a write");
    }

    /** {@code at once}, {@code after 25ms}. */
    public String when() {
        return afterNanos == 0 ? "at once" : "after " + SimTime.span(afterNanos);
    }

    @Override
    public String summary() {
        return "How many in a hundred reads see a write when they begin "
                + (afterNanos == 0
                        ? "as soon as it is acknowledged"
                        : SimTime.length(afterNanos) + " after it was acknowledged")
                + ", by the trials of the workload probe.";
    }

    @Override
    public String unit() {
        return "%";
    }

    @Override
    public boolean moreIsBetter() {
        return true;
    }

    @Override
    public double measure(Dossier run) {
        Visibility visibility = run.trace().visibility();
        return visibility.isEmpty() ? Double.NaN : 100 * visibility.freshAt(afterNanos);
    }
}
