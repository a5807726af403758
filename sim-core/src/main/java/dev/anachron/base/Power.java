package dev.anachron.base;

/**
 * Powers of positive numbers, with the same bits as {@link StrictMath#pow}. The algorithm and the
 * constants are those of fdlibm, as in {@link PureMath}, which has its notice: it computes the
 * logarithm to base 2 in two parts, multiplies it, and raises 2 to the result.
 */
final class Power {
    private static final double LN2 = 0.6931471805599453;
    private static final double LN2_HIGH = 0.6931471824645996;
    private static final double LN2_LOW = -1.904654299957768e-09;
    private static final double PER_LN2 = 1.4426950408889634;
    private static final double PER_LN2_HIGH = 1.4426950216293335;
    private static final double PER_LN2_LOW = 1.9259629911266175e-08;
    /** 2 / (3 ln 2). */
    private static final double FACTOR = 0.9617966939259756;

    private static final double FACTOR_HIGH = 0.9617967009544373;
    private static final double FACTOR_LOW = -7.028461650952758e-09;
    /** The logarithm of 1.5. */
    private static final double LOG_1_5_HIGH = 0.5849624872207642;

    private static final double LOG_1_5_LOW = 1.350039202129749e-08;
    /** The distance below 1024 at which the exponent already gives an infinite result. */
    private static final double OVERFLOW_MARGIN = 8.008566259537294e-17;

    private static final double[] LOG_COEFFICIENTS = {
        0.5999999999999946,
        0.4285714285785502,
        0.33333332981837743,
        0.272728123808534,
        0.23066074577556175,
        0.20697501780033842
    };

    private final double high;
    private final double low;

    /**
     * An instance is a logarithm to base 2, as the sum of a high and a low part for more precision.
     */
    private Power(double high, double low) {
        this.high = high;
        this.low = low;
    }

    static double of(double x, double y) {
        if (!(x > 0) || Double.isInfinite(x) || Double.isNaN(y) || Double.isInfinite(y)) {
            throw new IllegalArgumentException(
                    Digits.text(x, 9) + " to the power of " + Digits.text(y, 9));
        }
        if (y == 0 || x == 1) {
            return 1;
        }
        if (y == 2) {
            return x * x;
        }
        if (y == 0.5) {
            return Math.sqrt(x);
        }
        if (Math.abs(y) == 1) {
            return y > 0 ? x : 1 / x;
        }
        if (Math.abs(y) <= 0x1.00000ffffffffp31) {
            return logarithm(x).raiseTwo(y);
        }
        if (x < 0x1.fffffp-1) {
            return y < 0 ? Double.POSITIVE_INFINITY : 0;
        }
        if (x > 0x1.00000ffffffffp0) {
            return y > 0 ? Double.POSITIVE_INFINITY : 0;
        }
        return logarithmNearOne(x).raiseTwo(y);
    }

    private static Power logarithmNearOne(double x) {
        double t = x - 1;
        double w = t * t * (0.5 - t * (0.3333333333333333 - t * 0.25));
        double u = PER_LN2_HIGH * t;
        double v = t * PER_LN2_LOW - w * PER_LN2;
        double high = upperHalf(u + v);
        return new Power(high, v - (high - u));
    }

    private static Power logarithm(double number) {
        boolean tiny = number < Double.MIN_NORMAL;
        double x = tiny ? number * 0x1p53 : number;
        int n = (PureMath.high(x) >> 20) - 0x3ff - (tiny ? 53 : 0);
        int fraction = PureMath.high(x) & 0xfffff;
        int exponent = 0x3ff00000;
        boolean middle = fraction > 0x3988e && fraction < 0xbb67a;
        if (fraction >= 0xbb67a) {
            n++;
            exponent -= 0x100000;
        }
        int word = fraction | exponent;
        x = PureMath.withHigh(x, word);
        double near = middle ? 1.5 : 1;

        // s is (x - near) / (x + near), in two parts
        double u = x - near;
        double v = 1 / (x + near);
        double s = u * v;
        double sHigh = upperHalf(s);
        double sum =
                PureMath.withHigh(0, ((word >> 1) | 0x20000000) + 0x80000 + (middle ? 0x40000 : 0));
        double sLow = v * (u - sHigh * sum - sHigh * (x - (sum - near)));

        double s2 = s * s;
        double r = s2 * s2 * PureMath.polynomial(s2, LOG_COEFFICIENTS) + sLow * (sHigh + s);
        double square = sHigh * sHigh;
        double tHigh = upperHalf(3 + square + r);
        double tLow = r - (tHigh - 3 - square);
        double a = sHigh * tHigh;
        double b = sLow * tHigh + tLow * s;
        double pHigh = upperHalf(a + b);
        double pLow = b - (pHigh - a);
        double zHigh = FACTOR_HIGH * pHigh;
        double zLow = FACTOR_LOW * pHigh + pLow * FACTOR + (middle ? LOG_1_5_LOW : 0);
        double logOfNear = middle ? LOG_1_5_HIGH : 0;
        double high = upperHalf(zHigh + zLow + logOfNear + n);
        return new Power(high, zLow - (high - n - logOfNear - zHigh));
    }

    /** 2 to the power of y times this logarithm. */
    private double raiseTwo(double y) {
        double yHigh = upperHalf(y);
        double pLow = (y - yHigh) * high + y * low;
        double pHigh = yHigh * high;
        double z = pLow + pHigh;
        if (z > 1024 || (z == 1024 && pLow + OVERFLOW_MARGIN > z - pHigh)) {
            return Double.POSITIVE_INFINITY;
        }
        if (z < -1075 || (z == -1075 && pLow <= z - pHigh)) {
            return 0;
        }
        int n = 0;
        if (Math.abs(z) > 0.5) {
            n = (int) (z + (z < 0 ? -0.5 : 0.5));
            pHigh -= n;
        }
        double t = upperHalf(pLow + pHigh);
        double u = t * LN2_HIGH;
        double v = (pLow - (t - pHigh)) * LN2 + t * LN2_LOW;
        double r = u + v;
        double w = v - (r - u);
        double c = r - r * r * PureMath.even(r * r);
        double result = 1 - (r * c / (c - 2) - (w + r * w) - r);
        return Math.scalb(result, n);
    }

    /** The number without the lower half of its bits. */
    private static double upperHalf(double x) {
        return Double.longBitsToDouble(Double.doubleToRawLongBits(x) & 0xffffffff00000000L);
    }
}
