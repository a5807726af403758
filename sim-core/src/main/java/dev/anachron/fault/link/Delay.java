package dev.anachron.fault.link;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Messages take longer.
 *
 * @param by the additional time, drawn for each message
 */
public record Delay(Latency by) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "delay",
            "Makes messages take longer than their link takes.",
            List.of(Setting.latency("by", "50ms", "How much longer.")),
            FaultKind.Timing.STEADY,
            settings -> new Delay(settings.latency("by")));

    @Override
    public String text() {
        return "delay of " + by.text();
    }

    @Override
    public String label() {
        return "delayed by " + FaultWords.time(by);
    }

    @Override
    public FaultType type() {
        return FaultType.DELAY;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return envelope -> {
            long nanos = by.sampleNanos(envelope.stream(random));
            return nanos == 0 ? null : new DeliveryDecision.Delay(nanos, false, "messagesDelayed");
        };
    }
}
