package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.Fault;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * What a {@link LinkFault} does to the messages that it selects, such as losing or delaying them:
 * its rule for the network, and its words.
 */
public interface LinkEffect {
    /** The type of a fault with this effect. */
    FaultType type();

    /** The failures that the effect causes. */
    default List<FailureMode> failureModes() {
        return type().failureModes();
    }

    /** The notation of this effect in the trace: {@code loss of 10%}. */
    String text();

    /** What happens to the messages, in words: {@code delayed by 80 ms}. */
    String label();

    /** Whether none of the selected messages gets through. */
    default boolean stopsAll() {
        return false;
    }

    /** The share of the selected messages that the effect hits. */
    default double share() {
        return 1;
    }

    /**
     * The strike with sentences of its own, if it has any.
     *
     * @param messages the affected messages: {@code of the 2nd Get from n1 to n2}
     */
    default Fault.Strike narrated(Fault.Strike strike, String messages) {
        return strike;
    }

    /**
     * The rule for the duration of the fault. It only gets messages that the fault affects.
     *
     * @param random the rule's random stream
     * @param what the fault in words, for the trace
     */
    LinkRule rule(RandomStream random, String what);
}
