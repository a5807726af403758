package dev.anachron.spi;

import java.util.List;
import java.util.stream.Stream;

/**
 * Promises that a protocol keeps in every run that meets the preconditions and has no other
 * failures than those that it tolerates:
 * {@code KeptPromises.of("linearizable").when(reads(STRONG)).unless(WRONG_CLOCKS)}. Bug switches
 * are off.
 *
 * @param promises as {@code expect} names them
 */
public record KeptPromises(
        List<String> promises, List<Precondition> preconditions, List<FailureMode> tolerated) {
    public KeptPromises {
        promises = List.copyOf(promises);
        preconditions = List.copyOf(preconditions);
        tolerated = tolerated.stream().sorted().toList();
    }

    /**
     * Promises that are kept with any settings, despite all {@link FailureMode#BENIGN} failures.
     */
    public static KeptPromises of(String... promises) {
        return new KeptPromises(List.of(promises), List.of(), FailureMode.BENIGN);
    }

    /** With more preconditions. */
    public KeptPromises when(Precondition... more) {
        return new KeptPromises(
                promises,
                Stream.concat(preconditions.stream(), Stream.of(more)).toList(),
                tolerated);
    }

    /** Without tolerance of these failures. */
    public KeptPromises unless(FailureMode... modes) {
        List<FailureMode> fatal = List.of(modes);
        return new KeptPromises(
                promises,
                preconditions,
                tolerated.stream().filter(mode -> !fatal.contains(mode)).toList());
    }

    /** With tolerance of these failures, too. */
    public KeptPromises despite(FailureMode... modes) {
        return new KeptPromises(
                promises,
                preconditions,
                Stream.concat(tolerated.stream(), Stream.of(modes)).toList());
    }
}
