package dev.anachron.load.nemesis;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A fault that a nemesis, a hunt or a test of Maelstrom has drawn.
 *
 * @param when the event for which it waits; null to strike at once
 * @param until the event that ends it early; null for none
 * @param forNanos the fault's duration; {@code SimTime.NEVER} for none
 * @param argument the value of the kind's key, as {@link Trees#of} takes it
 */
public record RandomFault(
        RandomFaultKind kind,
        long atNanos,
        @Nullable Tree when,
        @Nullable Tree until,
        long forNanos,
        Object argument) {
    static final Trees TREES = new Trees(SourcePosition.option("the nemesis"));

    /** A fault at fixed times. */
    public RandomFault(RandomFaultKind kind, long atNanos, long forNanos, Object argument) {
        this(kind, atNanos, null, null, forNanos, argument);
    }

    /** Whether the fault never ends. */
    public boolean forGood() {
        return kind.forGood() && forNanos == SimTime.NEVER && until == null;
    }

    /** The fault as an item of {@code faults}. */
    public Tree tree() {
        return tree(Quantities::durationText);
    }

    Tree tree(LongFunction<String> time) {
        String at = time.apply(atNanos);
        String length = forNanos == SimTime.NEVER ? null : time.apply(forNanos);
        return TREES.map(
                "at", at, "when", when, "until", until, "for", length, kind.text(), argument);
    }
}
