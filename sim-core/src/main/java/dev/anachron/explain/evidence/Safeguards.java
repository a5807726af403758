package dev.anachron.explain.evidence;

import dev.anachron.explain.Path;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the refusal or wait by which nodes kept a promise, so that a story can say why this run
 * held while another one broke.
 */
public final class Safeguards {
    private Safeguards() {}

    /**
     * The first refusal or wait of {@code run} that never occurs in {@code other}; empty unless
     * both runs handled that input at the same moment.
     */
    public static Optional<Path> firstDifference(Trace run, Trace other) {
        Set<String> otherReasons = other.reasons().stream()
                .map(Reason::why)
                .collect(Collectors.toCollection(TreeSet::new));
        return run.reasons().stream()
                .filter(reason ->
                        reason.kind() != Reason.Kind.ACTS && !otherReasons.contains(reason.why()))
                .findFirst()
                .flatMap(reason -> input(reason, run)
                        .filter(handled -> input(reason, other)
                                .filter(same -> same.atNanos() == handled.atNanos())
                                .isPresent())
                        .map(handled -> Reasons.claim(
                                reason,
                                handled instanceof Delivered message
                                                && message.from().equals(reason.party())
                                        ? message.message().type()
                                        : "")));
    }

    /** The refusal that nodes gave most often. */
    public static Optional<Path.Refused> commonestRefusal(Trace trace) {
        Reasons reasons = new Reasons();
        trace.reasons().forEach(reason -> reasons.add(reason, ""));
        return reasons.refusals().stream().findFirst();
    }

    private static Optional<Input> input(Reason reason, Trace trace) {
        return trace.of(Input.class)
                .filter(input -> input.number() == reason.cause())
                .findFirst()
                .filter(input -> input.process().equals(reason.node()));
    }
}
