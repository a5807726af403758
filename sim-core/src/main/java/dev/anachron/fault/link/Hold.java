package dev.anachron.fault.link;

import dev.anachron.base.Counts;
import dev.anachron.base.RandomStream;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.trace.FaultType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds messages until the fault ends; then all continue at once.
 *
 * @param type {@code HOLD} or {@code JAM}
 * @param atMost the greatest number of held messages; the others pass
 */
public record Hold(FaultType type, long atMost) implements LinkEffect {
    public static final FaultKind JAM = LinkFault.kind(
            "jam",
            "Holds all messages; when it ends they flood the receivers.",
            List.of(),
            FaultKind.Timing.RENEWABLE,
            settings -> new Hold(FaultType.JAM, Long.MAX_VALUE));

    public static final FaultKind KIND = LinkFault.kind(
            "hold",
            "Holds single messages until it ends.",
            List.of(Setting.number(
                    "at-most", "", "How many are held, the first ones; without it all.")),
            FaultKind.Timing.RENEWABLE,
            Hold::of);

    private static Hold of(Settings settings) {
        long atMost = settings.number("at-most", Long.MAX_VALUE);
        if (atMost < 1) {
            throw new IllegalArgumentException(
                    "'at-most' is " + atMost + "; expected at least one message");
        }
        return new Hold(FaultType.HOLD, atMost);
    }

    @Override
    public String text() {
        return Spelling.of(type) + (atMost == Long.MAX_VALUE ? "" : " of at most " + atMost);
    }

    @Override
    public Fault.Strike narrated(Fault.Strike strike, String messages) {
        String held = atMost == Long.MAX_VALUE
                ? "Messages "
                : "At most " + Counts.of(atMost, "message") + " ";
        return strike.withSentences(
                held + messages + (atMost == 1 ? " was" : " were") + " held back from here on.",
                "The messages " + messages + " that had been held back went on, all at once.");
    }

    @Override
    public String label() {
        return "held back" + (atMost == Long.MAX_VALUE ? "" : " (at most " + atMost + ")");
    }

    @Override
    public boolean stopsAll() {
        return atMost == Long.MAX_VALUE;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return new Gate(atMost);
    }

    private static final class Gate implements LinkRule {
        private long remaining;

        Gate(long atMost) {
            this.remaining = atMost;
        }

        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            if (remaining == 0) {
                return null;
            }
            remaining--;
            return new DeliveryDecision.Hold();
        }
    }
}
