package dev.anachron.fault.link;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Filter;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Messages are lost, each with the same probability or in bursts.
 *
 * @param share the share of lost messages in the long run
 * @param burst the average number of messages that a link loses in a row; 0 if each is lost
 *     independently
 */
public record Loss(double share, double burst) implements LinkEffect {
    public static final FaultKind KIND = LinkFault.kind(
            "loss",
            "Loses each message with a given probability, or messages in bursts.",
            List.of(
                    Setting.share("share", "10%", "The share of the messages that are lost."),
                    Setting.decimal(
                            "burst",
                            "",
                            "How many messages a link loses in a row on average; without it each"
                                    + " message is lost or not by itself."),
                    Setting.flag(
                            "connections",
                            "false",
                            "Whether it is a share of the connections: between two parties all messages"
                                    + " are lost, or none.")),
            FaultKind.Timing.STEADY,
            Loss::effect);

    private static LinkEffect effect(Settings settings) {
        if (!settings.flag("connections")) {
            return ofMessages(settings);
        }
        if (settings.has("burst")) {
            throw new IllegalArgumentException(
                    "a connection that is lost has no bursts; expected 'connections' or 'burst'");
        }
        return new LostConnections(settings.share("share"));
    }

    /**
     * The loss of single messages, or of bursts, that the settings describe.
     *
     * @throws IllegalArgumentException if bursts of this length cannot give this share
     */
    private static Loss ofMessages(Settings settings) {
        double share = settings.share("share");
        if (!settings.has("burst")) {
            return new Loss(share, 0);
        }
        double burst = settings.decimal("burst");
        if (burst < 1) {
            throw new IllegalArgumentException(
                    "a burst of less than one message; expected 1 or more");
        }
        // Between two bursts at least one message passes.
        if (share > burst / (burst + 1)) {
            throw new IllegalArgumentException("bursts of " + plain(burst) + " lose at most "
                    + Shares.percent(burst / (burst + 1)) + " in the long run; expected a longer"
                    + " burst or a smaller share");
        }
        return new Loss(share, burst);
    }

    /** Each message from one group to the other is lost with the same probability. */
    public static LinkFault of(double share, List<String> from, List<String> to) {
        return new LinkFault(Filter.between(from, to), new Loss(share, 0));
    }

    private static String plain(double number) {
        return Shares.percent(number / 100).replace("%", "");
    }

    @Override
    public String text() {
        String bursts = burst == 0 ? "" : " in bursts of " + plain(burst);
        return "loss of " + Shares.percent(share) + bursts;
    }

    @Override
    public Fault.Strike narrated(Fault.Strike strike, String messages) {
        String bursts = burst == 0 ? "" : ", in bursts of " + plain(burst) + " on average";
        String lost =
                (share >= 1 ? "all" : Shares.percent(share) + " of the") + " messages " + messages;
        return strike.withSentences(
                "From here on, " + lost + " were lost" + bursts + ".",
                "The loss of " + lost + " ended.");
    }

    @Override
    public String label() {
        return burst == 0 ? "lost" : "lost in bursts";
    }

    @Override
    public boolean stopsAll() {
        return share >= 1;
    }

    @Override
    public FaultType type() {
        return FaultType.LOSS;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return burst == 0 ? new Each(share, random, what) : new Bursts(this, random, what);
    }

    private record Each(double share, RandomStream random, String what) implements LinkRule {
        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            return envelope.stream(random).chance(share)
                    ? DeliveryDecision.Drop.byChance(what, share)
                    : null;
        }
    }

    /**
     * Each link has two states and loses all messages in the bad one (E. N. Gilbert, "Capacity of a
     * burst-noise channel", 1960, with no losses in the good state). Its first state has the
     * probabilities of the long run.
     */
    private static final class Bursts implements LinkRule {
        private final double share;
        private final double endChance;
        private final double beginChance;
        private final RandomStream random;
        private final String what;
        private final SortedMap<String, Boolean> inBurst = new TreeMap<>();

        Bursts(Loss loss, RandomStream random, String what) {
            this.share = loss.share;
            this.endChance = 1 / loss.burst;
            // In the long run, as many bursts begin as end: good · beginChance = bad · endChance.
            this.beginChance = loss.share == 0 ? 0 : loss.share * endChance / (1 - loss.share);
            this.random = random;
            this.what = what;
        }

        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            RandomStream stream = envelope.stream(random);
            Boolean wasLosing = inBurst.get(stream.name());
            boolean losing;
            if (wasLosing == null) {
                losing = stream.chance(share);
            } else {
                losing = wasLosing ? !stream.chance(endChance) : stream.chance(beginChance);
            }
            inBurst.put(stream.name(), losing);
            return losing ? DeliveryDecision.Drop.byChance(what, share) : null;
        }
    }
}
