package dev.anachron.fault.link;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.fault.FaultKind;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Messages arrive twice.
 *
 * @param share the probability for each message
 * @param by the additional time of the copy
 */
public record Duplicate(double share, Latency by) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "duplicate",
            "Delivers messages twice.",
            List.of(
                    Setting.share("share", "10%", "The probability that a message arrives twice."),
                    Setting.latency("by", "1ms", "How much later the second one arrives.")),
            FaultKind.Timing.STEADY,
            settings -> new Duplicate(settings.share("share"), settings.latency("by")));

    @Override
    public String text() {
        return "duplication of " + Shares.percent(share);
    }

    @Override
    public String label() {
        return "duplicated";
    }

    @Override
    public FaultType type() {
        return FaultType.DUPLICATION;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return envelope -> {
            RandomStream stream = envelope.stream(random);
            // The delay has a random stream of its own, so that another delay does not change which
            // messages are copied.
            return stream.chance(share)
                    ? new DeliveryDecision.Duplicate(by.sampleNanos(stream.child("by")))
                    : null;
        };
    }
}
