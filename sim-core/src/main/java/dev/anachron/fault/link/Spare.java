package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.FaultKind;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Protects messages from other faults and lossy links. Everything else stays the same, so the run
 * shows what would have happened with these messages.
 *
 * @param withinNanos the longest time that they may take
 */
public record Spare(long withinNanos) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "spare",
            "Lets messages through, whatever other faults and lossy links would do to them.",
            List.of(Setting.duration(
                    "within",
                    "",
                    "How long they take at most; without it as long as their link takes.")),
            FaultKind.Timing.RENEWABLE,
            settings -> new Spare(settings.duration("within", SimTime.NEVER)));

    @Override
    public String text() {
        return "sparing";
    }

    @Override
    public String label() {
        return "protected from faults";
    }

    @Override
    public FaultType type() {
        return FaultType.SPARING;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return new Pass(new DeliveryDecision.Spare(withinNanos));
    }

    private record Pass(DeliveryDecision.Spare decision) implements LinkRule {
        @Override
        public DeliveryDecision decide(Envelope envelope) {
            return decision;
        }

        @Override
        public boolean comesFirst() {
            return true;
        }
    }
}
