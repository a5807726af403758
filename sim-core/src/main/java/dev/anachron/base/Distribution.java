package dev.anachron.base;

import java.util.List;

/**
 * A probability distribution over real numbers, with its textbook parameters. Costly steps, such as
 * logarithms of quantiles and sorting, are done once, when it is created. Samples are reproducible:
 * they come from a {@link RandomStream} and functions of {@link StrictMath}.
 */
public sealed interface Distribution {
    double sample(RandomStream random);

    /** A sample rounded to the nearest whole number, at least 0. */
    default long sampleWhole(RandomStream random) {
        double drawn = sample(random);
        return drawn <= 0 ? 0 : (long) Math.rint(drawn); // exact by definition
    }

    /** A constant, which draws no random number. */
    record Constant(double value) implements Distribution {
        @Override
        public double sample(RandomStream random) {
            return value;
        }
    }

    /** Uniform in [low, high). */
    record Uniform(double low, double high) implements Distribution {
        @Override
        public double sample(RandomStream random) {
            return low + (high - low) * random.nextDouble();
        }

        /** Each whole number from low to high, both included, is equally likely. */
        @Override
        public long sampleWhole(RandomStream random) {
            return random.between((long) low, (long) high);
        }
    }

    /** A fixed floor plus an exponential part with this mean. */
    record Exponential(double floor, double mean) implements Distribution {
        @Override
        public double sample(RandomStream random) {
            return floor + random.exponential(mean);
        }
    }

    /** Normal. */
    record Normal(double mean, double deviation) implements Distribution {
        @Override
        public double sample(RandomStream random) {
            return mean + deviation * random.normal();
        }
    }

    /** The logarithm is normal with mean {@code mu} and deviation {@code sigma}. */
    record Lognormal(double mu, double sigma) implements Distribution {
        /** The 99th percentile of the standard normal distribution. */
        private static final double NORMAL_P99 = 2.3263478740408408;

        /** The lognormal distribution with this median and 99th percentile. */
        public static Lognormal of(double median, double p99) {
            return new Lognormal(StrictMath.log(median), StrictMath.log(p99 / median) / NORMAL_P99);
        }

        @Override
        public double sample(RandomStream random) {
            return StrictMath.exp(mu + sigma * random.normal());
        }
    }

    /**
     * Pareto, by inversion: at least {@code scale}, with a heavier tail for a smaller
     * {@code alpha}.
     */
    record Pareto(double scale, double alpha) implements Distribution {
        @Override
        public double sample(RandomStream random) {
            return scale / PureMath.pow(random.nextPositive(), 1 / alpha);
        }
    }

    /**
     * Selects a part by its weight and draws from it.
     *
     * @param parts at least one; the weights sum to 1, and the last part takes the rounding error
     */
    record Mixture(List<Part> parts) implements Distribution {
        /** One of the distributions, with its probability from 0 to 1. */
        public record Part(double weight, Distribution of) {}

        public Mixture {
            parts = List.copyOf(parts);
            requireSome(parts);
        }

        @Override
        public double sample(RandomStream random) {
            double left = random.nextDouble();
            int last = parts.size() - 1;
            int i = 0;
            while (i < last && left >= parts.get(i).weight()) {
                left -= parts.get(i).weight();
                i++;
            }
            return parts.get(i).of().sample(random);
        }
    }

    /**
     * The sum of one sample from each part.
     *
     * @param parts at least one
     */
    record Sum(List<Distribution> parts) implements Distribution {
        public Sum {
            parts = List.copyOf(parts);
            requireSome(parts);
        }

        @Override
        public double sample(RandomStream random) {
            double sum = 0;
            for (Distribution part : parts) {
                sum += part.sample(random);
            }
            return sum;
        }
    }

    /**
     * Measured values, each equally likely: the inverse transform of their step function, without
     * interpolation, so every sample is one of the values. Their order does not matter, and a value
     * given twice is twice as likely.
     *
     * @param values at least one
     */
    record Empirical(List<Double> values) implements Distribution {
        public Empirical {
            values = values.stream().sorted().toList();
            requireSome(values);
        }

        @Override
        public double sample(RandomStream random) {
            return random.pick(values);
        }
    }

    /**
     * The values in order, without randomness; after the last one, always that one. The number of
     * draws from a child stream serves as the position.
     *
     * @param values at least one
     */
    record InTurn(List<Long> values) implements Distribution {
        public InTurn {
            values = List.copyOf(values);
            requireSome(values);
        }

        @Override
        public double sample(RandomStream random) {
            return sampleWhole(random);
        }

        @Override
        public long sampleWhole(RandomStream random) {
            RandomStream turns = random.child("in turn");
            long place = turns.draws();
            turns.nextLong();
            return values.get((int) Math.min(place, values.size() - 1));
        }
    }

    private static void requireSome(List<?> list) {
        if (list.isEmpty()) {
            throw new IllegalArgumentException("nothing to draw from");
        }
    }
}
