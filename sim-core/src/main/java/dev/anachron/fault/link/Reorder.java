package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Messages are held back so that later ones overtake them, even on links that keep the order.
 *
 * @param share the probability for each message
 * @param by the range of the additional time, from which each value is equally likely
 */
public record Reorder(double share, Settings.Range by) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "reorder",
            "Holds messages back, so that later ones overtake them, even on links that keep order.",
            List.of(
                    Setting.share("share", "10%", "The probability that a message is held back."),
                    Setting.range("by", "0ms..20ms", "For how long.")),
            FaultKind.Timing.STEADY,
            settings -> new Reorder(settings.share("share"), settings.range("by")));

    public Reorder {
        if (by.highNanos() == 0) {
            throw new IllegalArgumentException(
                    "messages that are held back for no time keep their order; expected 'by' of"
                            + " more than 0ms");
        }
    }

    @Override
    public String text() {
        return "reordering of " + Shares.percent(share) + " by " + SimTime.span(by.lowNanos())
                + ".." + SimTime.span(by.highNanos());
    }

    @Override
    public String label() {
        return "reordered by " + FaultWords.range(by.lowNanos(), by.highNanos());
    }

    @Override
    public FaultType type() {
        return FaultType.REORDERING;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return envelope -> {
            RandomStream stream = envelope.stream(random);
            if (!stream.chance(share)) {
                return null;
            }
            long nanos = stream.child("by").between(by.lowNanos(), by.highNanos());
            return nanos == 0 ? null : new DeliveryDecision.Delay(nanos, true, "messagesHeldBack");
        };
    }
}
