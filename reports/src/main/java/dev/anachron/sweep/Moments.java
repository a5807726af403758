package dev.anachron.sweep;

/** Computes mean and deviation of numbers one by one, after B. P. Welford (1962). */
public final class Moments {
    /** 95 % of a normal distribution are within this many standard deviations of the mean. */
    static final double DEVIATIONS = 1.959963984540054;

    /** The share of intervals that may miss the true value. */
    static final double RISK = 0.05;

    private long count;
    private double mean;
    private double squares;

    void add(double number) {
        count++;
        double off = number - mean;
        mean += off / count;
        squares += off * (number - mean);
    }

    public long count() {
        return count;
    }

    /** The mean; {@code NaN} without numbers. */
    public double mean() {
        return count == 0 ? Double.NaN : mean;
    }

    /** The standard deviation of a sample; {@code NaN} with fewer than two numbers. */
    public double deviation() {
        return count < 2 ? Double.NaN : Math.sqrt(squares / (count - 1));
    }

    /**
     * Half the width of Student's 95 % interval for the mean; {@code NaN} with fewer than two
     * numbers.
     */
    public double half() {
        return count < 2
                ? Double.NaN
                : Student.quantile(count - 1) * deviation() / Math.sqrt((double) count);
    }
}
