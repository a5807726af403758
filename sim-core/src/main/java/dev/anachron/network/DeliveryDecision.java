package dev.anachron.network;

import dev.anachron.spi.Message;

/**
 * The effects of a rule on a message. After an effect, the rules that were installed later still
 * apply, unless the message was dropped, held or spared.
 */
public sealed interface DeliveryDecision {
    /** The name of its counter, for example {@code messagesDropped}. */
    String effect();

    /**
     * The message is lost.
     *
     * @param why the reason in a few words, for the trace
     * @param packet whether it is a random packet loss, which TCP would repair
     */
    record Drop(String why, String effect, boolean packet) implements DeliveryDecision {
        private static final String DROPPED = "messagesDropped";

        public Drop(String why) {
            this(why, DROPPED);
        }

        public Drop(String why, String effect) {
            this(why, effect, false);
        }

        /** A random loss on a link that loses this share of its messages. */
        public static Drop byChance(String why, double share) {
            return new Drop(why, DROPPED, share < 1);
        }
    }

    /** The message waits until the rule is removed, and then continues. */
    record Hold() implements DeliveryDecision {
        @Override
        public String effect() {
            return "messagesHeld";
        }
    }

    /**
     * The message takes longer than its link.
     *
     * @param byNanos the additional time
     * @param overtaken whether later messages may arrive first, even on a link that keeps the order
     * @param queuedNanos the part of that time for which it waits behind other messages
     */
    record Delay(long byNanos, boolean overtaken, String effect, long queuedNanos)
            implements DeliveryDecision {
        public Delay(long byNanos, boolean overtaken, String effect) {
            this(byNanos, overtaken, effect, 0);
        }
    }

    /** The message continues, and so does a copy that takes this much longer. */
    record Duplicate(long laterNanos) implements DeliveryDecision {
        /** The copy waits until the rule is removed. */
        public static final Duplicate HELD = new Duplicate(-1);

        public boolean isHeld() {
            return laterNanos < 0;
        }

        @Override
        public String effect() {
            return "messagesDuplicated";
        }
    }

    /**
     * No other rule affects the message.
     *
     * @param withinNanos the longest time that it may take
     */
    record Spare(long withinNanos) implements DeliveryDecision {
        @Override
        public String effect() {
            return "messagesSpared";
        }
    }

    /** Another message replaces it. */
    record Alter(Message into) implements DeliveryDecision {
        @Override
        public String effect() {
            return "messagesAltered";
        }
    }
}
