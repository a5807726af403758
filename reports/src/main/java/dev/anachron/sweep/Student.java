package dev.anachron.sweep;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Student's t distribution, by the finite series of Abramowitz and Stegun, 26.7.3 and 26.7.4. */
final class Student {
    /** Beyond this, the quantile falls by only a thousandth more. */
    private static final int MOST_DEGREES = 1000;

    private static final int BISECTIONS = 50;
    private static final Map<Integer, Double> QUANTILES = new ConcurrentHashMap<>();

    private Student() {}

    /** The number of standard errors on either side of a 95 % interval. */
    static double quantile(long degrees) {
        return QUANTILES.computeIfAbsent((int) Math.min(degrees, MOST_DEGREES), cappedDegrees -> {
            double low = 0;
            double high = 16;
            for (int i = 0; i < BISECTIONS; i++) {
                double middle = (low + high) / 2;
                if (beyond(middle, cappedDegrees) > Moments.RISK) {
                    low = middle;
                } else {
                    high = middle;
                }
            }
            return high;
        });
    }

    /** The probability of a value outside of ±t. */
    static double beyond(double t, long degrees) {
        int n = (int) Math.min(degrees, MOST_DEGREES);
        double angle = StrictMath.atan(Math.abs(t) / Math.sqrt(n));
        double cosine = StrictMath.cos(angle);
        double term = n % 2 == 0 ? 1 : cosine;
        double sum = 0;
        for (int power = n % 2; power <= n - 2; power += 2) {
            sum += term;
            term *= cosine * cosine * (power + 1) / (power + 2);
        }
        sum *= StrictMath.sin(angle);
        return 1 - (n % 2 == 0 ? sum : 2 / Math.PI * (angle + sum));
    }
}
