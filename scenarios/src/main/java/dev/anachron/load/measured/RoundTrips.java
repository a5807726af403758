package dev.anachron.load.measured;

import dev.anachron.base.SimTime;
import dev.anachron.text.Resources;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;

/**
 * Measured round-trip times between the regions of a public cloud, in milliseconds. The rows of the
 * table are the first regions, its columns the second ones. Each file names its source.
 */
public record RoundTrips(List<String> regions, List<List<BigDecimal>> millis) {
    /** The names for scenarios. */
    public static final List<String> NAMES = List.of("aws-2017", "azure-2026");

    private static final BigDecimal TWO = BigDecimal.valueOf(2);

    public static RoundTrips named(String name) {
        List<List<String>> rows = Resources.text(RoundTrips.class, name + ".csv")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> Arrays.asList(line.split(",", -1)))
                .toList();
        List<String> regions = rows.getFirst().subList(1, rows.getFirst().size());
        List<List<BigDecimal>> millis = rows.subList(1, rows.size()).stream()
                .map(row -> row.subList(1, row.size()).stream()
                        .map(cell -> cell.isEmpty() ? BigDecimal.ZERO : new BigDecimal(cell))
                        .toList())
                .toList();
        return new RoundTrips(regions, millis);
    }

    /** Half the round trip. */
    public long oneWayNanos(String from, String to) {
        BigDecimal roundTrip = millis.get(regions.indexOf(from)).get(regions.indexOf(to));
        return roundTrip.multiply(BigDecimal.valueOf(SimTime.MILLI)).divide(TWO).longValueExact();
    }
}
