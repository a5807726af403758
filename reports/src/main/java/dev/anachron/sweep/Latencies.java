package dev.anachron.sweep;

import dev.anachron.check.measure.Percentile;
import dev.anachron.check.requests.Quantiles;

import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The percentiles of the reads or the writes of one run.
 *
 * @param count the number of requests that were sent
 * @param millis one for each of {@link #PERCENTILES}; infinite if that request got no answer
 */
public record Latencies(long count, List<Double> millis) implements Serializable {
    public static final List<Percentile> PERCENTILES = Stream.of(
                    100, 250, 500, 650, 750, 850, 900, 930, 950, 965, 980, 990, 995, 998, 999)
            .map(Percentile::new)
            .toList();

    public static String kind(boolean reads) {
        return reads ? "read" : "write";
    }

    public static Latencies of(Quantiles sent) {
        return new Latencies(
                sent.count(),
                PERCENTILES.stream()
                        .map(percentile -> sent.at(percentile.perMille() / 10.0))
                        .map(sample -> sample.over()
                                ? Double.POSITIVE_INFINITY
                                : RunLine.Ran.asWritten(sample.millis()))
                        .toList());
    }
}
