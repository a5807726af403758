package dev.anachron.host;

import dev.anachron.base.RandomStream;

import java.util.Random;

/** A node's random numbers, for code that takes a {@link Random}. */
final class SeededRandom extends Random {
    private final transient RandomStream stream;

    SeededRandom(RandomStream stream) {
        super(0);
        this.stream = stream;
    }

    @Override
    protected int next(int bits) {
        return (int) (stream.nextLong() >>> (Long.SIZE - bits));
    }
}
