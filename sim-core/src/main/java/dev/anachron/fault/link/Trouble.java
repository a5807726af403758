package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.Fault;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;

import java.util.List;

/** An effect of a fault on messages. */
public interface Trouble {
    /** What it does. */
    FaultType type();

    /** The failures that it causes. */
    List<FailureMode> failureModes();

    /** In words: {@code loss of 10%}. */
    String text();

    /**
     * The strike with sentences of its own, if it has any.
     *
     * @param messages the affected messages: {@code of the 2nd Get from n1 to n2}
     */
    default Fault.Strike told(Fault.Strike strike, String messages) {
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
