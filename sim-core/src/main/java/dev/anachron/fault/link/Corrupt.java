package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Message;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages are damaged. If a checksum detects it, they are lost; otherwise they arrive with wrong
 * content (J. Stone and C. Partridge, "When the CRC and TCP checksum disagree", 2000, found one in
 * some millions of packets).
 *
 * @param share the probability for each message
 * @param undetected whether they arrive
 */
public record Corrupt(double share, boolean undetected) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "corrupt",
            "Damages messages: a checksum finds it and they are lost, or they arrive altered.",
            List.of(
                    Setting.share("share", "1%", "The probability that a message is damaged."),
                    Setting.flag(
                            "undetected",
                            "false",
                            "Whether no checksum finds it, so that the message arrives with a"
                                    + " plausible lie in it; one without anything to lie about is"
                                    + " lost.")),
            FaultKind.Timing.STEADY,
            settings -> new Corrupt(settings.share("share"), settings.flag("undetected")));

    @Override
    public String text() {
        return (undetected ? "undetected corruption of " : "corruption of ")
                + Shares.percent(share);
    }

    @Override
    public Fault.Strike narrated(Fault.Strike strike, String messages) {
        return undetected ? strike.markedAsFalsifying() : strike;
    }

    @Override
    public String label() {
        return undetected ? "altered unnoticed" : "damaged";
    }

    @Override
    public FaultType type() {
        return FaultType.CORRUPTION;
    }

    @Override
    public List<FailureMode> failureModes() {
        return List.of(undetected ? FailureMode.CORRUPTION : FailureMode.LOSS);
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return envelope -> {
            RandomStream stream = envelope.stream(random);
            return stream.chance(share) ? damage(envelope, stream.child("lie"), what) : null;
        };
    }

    private DeliveryDecision damage(Envelope envelope, RandomStream random, String what) {
        @Nullable Message lie = undetected ? envelope.message().forged(random) : null;
        return lie == null
                ? new DeliveryDecision.Drop(what, "messagesCorrupted")
                : new DeliveryDecision.Alter(lie);
    }
}
