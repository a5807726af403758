package dev.anachron.fault.byzantine;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.fault.Betrayal;
import dev.anachron.spi.Message;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What the traitors of a Byzantine fault do to the messages that they send: withhold, falsify,
 * repeat or delay them.
 */
public sealed interface Behaviour {
    /** In words: {@code forge 20%}. */
    String text();

    /** In a label, before the names of the traitors: {@code forged messages}. */
    String noun();

    /** For each traitor, the changes of its messages during the fault. */
    Function<NodeId, Betrayal> betrayals(Plot plot);

    /** The traitors receive messages, and send none. */
    record Mute() implements Behaviour {
        @Override
        public String text() {
            return "mute";
        }

        @Override
        public String noun() {
            return "silence";
        }

        @Override
        public Function<NodeId, Betrayal> betrayals(Plot plot) {
            return traitor -> (to, message, voice) -> voice.count("messagesMuted");
        }
    }

    /**
     * The traitors send different messages to some of the receivers, always the same ones.
     *
     * @param share the share of these receivers
     * @param colluding whether several traitors send the same false message
     */
    record Equivocate(double share, boolean colluding) implements Behaviour {
        @Override
        public String text() {
            return "equivocate to " + Shares.percent(share) + colludingSuffix(colluding);
        }

        @Override
        public String noun() {
            return "conflicting messages";
        }

        @Override
        public Function<NodeId, Betrayal> betrayals(Plot plot) {
            List<NodeId> deceived = plot.deceived(share);
            return lying(plot, 1, colluding, "equivocations", deceived);
        }
    }

    /**
     * Traitors send the same lie to all receivers.
     *
     * @param share the probability for each message
     * @param colluding whether several traitors turn the same message into the same lie
     */
    record Forge(double share, boolean colluding) implements Behaviour {
        @Override
        public String text() {
            return "forge " + Shares.percent(share) + colludingSuffix(colluding);
        }

        @Override
        public String noun() {
            return "forged messages";
        }

        @Override
        public Function<NodeId, Betrayal> betrayals(Plot plot) {
            List<NodeId> deceived = colluding ? plot.strangers() : plot.receivers();
            return lying(plot, share, colluding, "messagesForged", deceived);
        }
    }

    /**
     * After a message, the traitors sometimes repeat one of the last hundred that they sent to the
     * same receiver.
     *
     * @param share the probability for each message
     */
    record Replay(double share) implements Behaviour {
        private static final int REMEMBERED = 100;

        @Override
        public String text() {
            return "replay " + Shares.percent(share);
        }

        @Override
        public String noun() {
            return "replayed messages";
        }

        @Override
        public Function<NodeId, Betrayal> betrayals(Plot plot) {
            return traitor -> {
                Map<NodeId, List<Message>> sent = new LinkedHashMap<>();
                return (to, message, voice) -> {
                    voice.say(message, 0);
                    List<Message> past = sent.computeIfAbsent(to, id -> new ArrayList<>());
                    RandomStream random = plot.stream(traitor, to);
                    if (random.chance(share) && !past.isEmpty()) {
                        voice.say(random.child("which").pick(past), 0);
                        voice.count("messagesReplayed");
                    }
                    if (past.size() == REMEMBERED) {
                        past.removeFirst();
                    }
                    past.add(message);
                };
            };
        }
    }

    /**
     * The traitors send messages to some receivers late.
     *
     * @param by the delay, drawn for each message
     */
    record Delay(Latency by) implements Behaviour {
        @Override
        public String text() {
            return "delay by " + by.text();
        }

        @Override
        public String noun() {
            return "deliberately late messages";
        }

        @Override
        public Function<NodeId, Betrayal> betrayals(Plot plot) {
            return traitor -> (to, message, voice) -> {
                voice.say(message, by.sampleNanos(plot.stream(traitor, to)));
                voice.count("messagesDelayed");
            };
        }
    }

    private static String colludingSuffix(boolean colluding) {
        return colluding ? ", colluding" : "";
    }

    private static Function<NodeId, Betrayal> lying(
            Plot plot, double share, boolean colluding, String effect, List<NodeId> deceived) {
        long sharedSecret = colluding ? plot.secret("all") : 0;
        return traitor -> {
            Lies lies = new Lies(colluding ? sharedSecret : plot.secret(traitor.name()), share);
            return (to, message, voice) -> {
                Message lie = deceived.contains(to) ? lies.insteadOf(message) : null;
                voice.say(lie == null ? message : lie, 0);
                if (lie != null) {
                    voice.count(effect);
                }
            };
        };
    }
}
