package dev.anachron.search.sweep;

import dev.anachron.sweep.Tally;

import java.util.List;
import java.util.stream.Stream;

/**
 * Ends a sweep when all probabilities are known precisely. This is checked after every hundred
 * seeds, so the result does not depend on the number of cores.
 *
 * @param half the greatest permitted half width of an interval, as a fraction; 0 to run all seeds
 */
public record StoppingRule(double half) {
    /** Never ends a sweep early. */
    public static final StoppingRule NEVER = new StoppingRule(0);

    private static final long BATCH = 100;

    boolean reached(long seeds, List<Tally> tallies) {
        return half > 0 && seeds % BATCH == 0 && tallies.stream().allMatch(this::narrow);
    }

    private boolean narrow(Tally tally) {
        Stream<String> expected =
                tally.cell().expectations().stream().map(one -> one.written().subject());
        return Stream.concat(expected, tally.violated().keySet().stream())
                .distinct()
                .allMatch(promise -> tally.violated(promise).half() <= half);
    }
}
