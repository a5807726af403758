package dev.anachron.fault.byzantine;

import dev.anachron.base.RandomStream;
import dev.anachron.base.StoredText;
import dev.anachron.spi.Message;

import org.jspecify.annotations.Nullable;

/**
 * Computes lies from the message and a secret. So the same message becomes the same lie for every
 * receiver, and from every traitor with the same secret.
 *
 *
 * @param share the probability that a message becomes a lie
 */
record Lies(long secret, double share) {
    /**
     * The false message; null if the message stays as it is, possibly because it has nothing to
     * falsify.
     */
    @Nullable
    Message insteadOf(Message message) {
        RandomStream random = RandomStream.root(secret ^ StoredText.of(message).hashCode());
        return random.chance(share) ? message.forged(random) : null;
    }
}
