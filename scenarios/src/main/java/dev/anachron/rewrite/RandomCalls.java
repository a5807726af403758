package dev.anachron.rewrite;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Replaces Java's randomness in a rewritten library by the running node's. The generators ask the
 * node each time, so static fields may keep them.
 */
public final class RandomCalls {
    private RandomCalls() {}

    /**
     * Stands for {@link Random} and for {@link ThreadLocalRandom}. With a seed it is an ordinary
     * generator.
     */
    public static class NodeRandom extends Random {
        private static final NodeRandom SHARED = new NodeRandom();

        private boolean seeded;

        public NodeRandom() {
            super(0);
            seeded = false; // the constructor of Random has called setSeed
        }

        public NodeRandom(long seed) {
            super(seed);
        }

        public static NodeRandom current() {
            return SHARED;
        }

        @Override
        public synchronized void setSeed(long seed) {
            super.setSeed(seed);
            seeded = true;
        }

        @Override
        protected int next(int bits) {
            return seeded ? super.next(bits) : (int) (seed() >>> (Long.SIZE - bits));
        }

        /**
         * Java's generator caches every second number for the next call, which could come from
         * another run.
         */
        @Override
        public synchronized double nextGaussian() {
            return seeded ? super.nextGaussian() : new Random(seed()).nextGaussian();
        }
    }

    /** Stands for {@link SecureRandom}, whose other methods all use these two. */
    public static class NodeSecureRandom extends SecureRandom {
        public NodeSecureRandom() {}

        public NodeSecureRandom(byte[] seed) {
            super(seed);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            NodeRandom.current().nextBytes(bytes);
        }

        @Override
        public byte[] generateSeed(int length) {
            byte[] bytes = new byte[length];
            nextBytes(bytes);
            return bytes;
        }
    }

    public static long seed() {
        Environment.Machine machine = Environment.machine();
        return machine == null ? ThreadLocalRandom.current().nextLong() : machine.nextLong();
    }

    @InsteadOf(Math.class)
    public static double random() {
        return NodeRandom.current().nextDouble();
    }

    @InsteadOf(value = StrictMath.class, method = "random")
    public static double strictRandom() {
        return random();
    }

    @InsteadOf(RandomGenerator.class)
    public static RandomGenerator getDefault() {
        return new NodeRandom();
    }

    @InsteadOf(SecureRandom.class)
    public static SecureRandom getInstanceStrong() {
        return new NodeSecureRandom();
    }

    @InsteadOf(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, NodeRandom.current());
    }

    /** With the bits of version 4 and of the variant (RFC 9562, 5.4). */
    @InsteadOf(UUID.class)
    public static UUID randomUUID() {
        return new UUID((seed() & ~0xf000L) | 0x4000L, (seed() >>> 2) | Long.MIN_VALUE);
    }
}
