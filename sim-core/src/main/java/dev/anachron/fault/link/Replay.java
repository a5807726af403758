package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Messages arrive, and arrive again when the fault ends, however many leaders later that is.
 *
 * @param share the probability for each message
 */
public record Replay(double share) implements LinkEffect {
    /** The copies come late and out of order, unlike those of a plain duplication. */
    public static final List<FailureMode> FAILURE_MODES =
            List.of(FailureMode.DELAY, FailureMode.DUPLICATION, FailureMode.REORDERING);

    public static final FaultKind KIND = LinkFault.kind(
            "replay",
            "Lets messages pass, and delivers them again when it ends.",
            List.of(Setting.share("share", "100%", "The probability that a message returns.")),
            FaultKind.Timing.RENEWABLE,
            settings -> new Replay(settings.share("share")));

    @Override
    public String text() {
        return "replay of " + Shares.percent(share);
    }

    @Override
    public Fault.Strike narrated(Fault.Strike strike, String messages) {
        return strike.withSentences(
                "From here on, the network kept copies of "
                        + (share < 1 ? Shares.percent(share) + " of the " : "the ") + "messages "
                        + messages + ".",
                "The old copies of messages " + messages + " were sent again, all at once.");
    }

    @Override
    public String label() {
        return "sent again later";
    }

    @Override
    public FaultType type() {
        return FaultType.DUPLICATION;
    }

    @Override
    public List<FailureMode> failureModes() {
        return FAILURE_MODES;
    }

    /** Copies are not copied again, so that several such faults do not multiply. */
    @Override
    public LinkRule rule(RandomStream random, String what) {
        return envelope ->
                envelope.copy() == 0 && (share >= 1 || envelope.stream(random).chance(share))
                        ? DeliveryDecision.Duplicate.HELD
                        : null;
    }
}
