package dev.anachron.base;

/**
 * The functions of {@link StrictMath}, bit for bit, by basic arithmetic only. The functions of a
 * browser may differ in the last bit, which would change a run. Hexadecimal limits apply to the
 * upper 32 bits of a double. The algorithms, constants and one-letter names are those of fdlibm,
 * which defines the results of {@code StrictMath}:
 *
 * <p>Copyright (C) 1993, 2004 by Sun Microsystems, Inc. All rights reserved. Permission to use,
 * copy, modify, and distribute this software is freely granted, provided that this notice is
 * preserved.
 */
public final class PureMath {
    private static final double LN2_HIGH = 0.6931471803691238;
    private static final double LN2_LOW = 1.9082149292705877e-10;
    private static final double PER_LN2 = 1.4426950408889634;

    /** For greater x, e to the power of x is infinite. */
    private static final double LARGEST_EXPONENT = 709.782712893384;
    /** For smaller x, e to the power of x is 0. */
    private static final double SMALLEST_EXPONENT = -745.1332191019411;

    private static final double TWO_TO_54 = 0x1p54;

    private static final double[] EXP_COEFFICIENTS = {
        0.16666666666666602,
        -0.0027777777777015593,
        6.613756321437934e-05,
        -1.6533902205465252e-06,
        4.1381367970572385e-08
    };
    private static final double[] EXPM1_COEFFICIENTS = {
        1,
        -0.03333333333333313,
        0.0015873015872548146,
        -7.93650757867488e-05,
        4.008217827329362e-06,
        -2.0109921818362437e-07
    };
    private static final double[] LOG_TERMS = {
        0.6666666666666735,
        0.3999999999940942,
        0.2857142874366239,
        0.22222198432149784,
        0.1818357216161805,
        0.15313837699209373,
        0.14798198605116586
    };
    /** Every second coefficient, beginning with the first. */
    private static final double[] ODD_LOG_TERMS = {
        LOG_TERMS[0], LOG_TERMS[2], LOG_TERMS[4], LOG_TERMS[6]
    };

    private static final double[] EVEN_LOG_TERMS = {LOG_TERMS[1], LOG_TERMS[3], LOG_TERMS[5]};

    private PureMath() {}

    /** e to the power of x. */
    public static double exp(double x) {
        if (Double.isNaN(x) || x > LARGEST_EXPONENT) {
            return x + Double.POSITIVE_INFINITY;
        }
        if (x < SMALLEST_EXPONENT) {
            return 0;
        }
        int absHigh = high(x) & 0x7fffffff;
        if (absHigh < 0x3e300000) {
            return 1 + x;
        }
        // x is k ln 2 + r, with r small
        int k = nearestExponent(x, absHigh);
        double rest = x - k * LN2_HIGH;
        double low = k * LN2_LOW;
        double r = k == 0 ? x : rest - low;
        double c = r - r * r * even(r * r);
        if (k == 0) {
            return 1 - (r * c / (c - 2) - r);
        }
        double y = 1 - (low - r * c / (2 - c) - rest);
        return k >= -1021 ? scaled(y, k) : scaled(y, k + 1000) * 0x1p-1000;
    }

    /**
     * The exponent of the power of 2 that is nearest to e to the power of x.
     *
     * @param absHigh the upper word of x without its sign
     */
    private static int nearestExponent(double x, int absHigh) {
        if (absHigh <= 0x3fd62e42) {
            return 0;
        }
        if (absHigh < 0x3ff0a2b2) {
            return x > 0 ? 1 : -1;
        }
        return (int) (PER_LN2 * x + (x > 0 ? 0.5 : -0.5));
    }

    static double even(double t) {
        return polynomial(t, EXP_COEFFICIENTS);
    }

    /**
     * The value of the polynomial with these coefficients: the sum of the numbers times 1, x, x²,
     * and so on.
     */
    static double polynomial(double x, double[] numbers) {
        double sum = numbers[numbers.length - 1];
        for (int i = numbers.length - 2; i >= 0; i--) {
            sum = numbers[i] + x * sum;
        }
        return sum;
    }

    /** e to the power of x, minus 1; also exact near 0. */
    public static double expm1(double x) {
        if (Double.isNaN(x) || x > LARGEST_EXPONENT) {
            return x + Double.POSITIVE_INFINITY;
        }
        int absHigh = high(x) & 0x7fffffff;
        if (x < 0 && absHigh >= 0x4043687a) {
            return -1;
        }
        if (absHigh < 0x3c900000) {
            return x;
        }
        int k = nearestExponent(x, absHigh);
        double rest = x - k * LN2_HIGH;
        double low = k * LN2_LOW;
        double r = k == 0 ? x : rest - low;
        double error = k == 0 ? 0 : rest - r - low;
        double half = 0.5 * r;
        double square = r * half;
        double r1 = polynomial(square, EXPM1_COEFFICIENTS);
        double t = 3 - r1 * half;
        double e = square * ((r1 - t) / (6 - r * t));
        return k == 0 ? r - (r * e - square) : expm1(k, r, r * (e - error) - error - square);
    }

    /**
     * As {@link #expm1(double)}, from its parts: 2 to the power of k, times e to the power of r,
     * where e is the error of r.
     */
    private static double expm1(int k, double r, double e) {
        if (k == -1) {
            return 0.5 * (r - e) - 0.5;
        }
        if (k == 1) {
            return r < -0.25 ? -2 * (e - (r + 0.5)) : 1 + 2 * (r - e);
        }
        if (k <= -2 || k > 56) {
            return scaled(1 - (e - r), k) - 1;
        }
        double inverse = scaled(1, -k);
        return scaled(k < 20 ? 1 - inverse - (e - r) : r - (e + inverse) + 1, k);
    }

    /**
     * x to the power of y.
     *
     * @param x a positive number
     */
    public static double pow(double x, double y) {
        return Power.of(x, y);
    }

    /** The natural logarithm. */
    public static double log(double x) {
        if (x <= 0 || Double.isNaN(x) || x == Double.POSITIVE_INFINITY) {
            return x == 0 ? Double.NEGATIVE_INFINITY : x < 0 ? Double.NaN : x;
        }
        boolean tiny = x < Double.MIN_NORMAL;
        double normal = tiny ? x * TWO_TO_54 : x;
        int k = (high(normal) >> 20) - 1023 - (tiny ? 54 : 0);
        int fraction = high(normal) & 0xfffff;
        int above = (fraction + 0x95f64) & 0x100000;
        k += above >> 20;
        // x is 2 to the power of k, times 1 + f
        double f = withHigh(normal, fraction | (above ^ 0x3ff00000)) - 1;
        if ((0xfffff & (2 + fraction)) < 3) {
            if (f == 0) {
                return k == 0 ? 0 : k * LN2_HIGH + k * LN2_LOW;
            }
            double r = f * f * (0.5 - 0.3333333333333333 * f);
            return k == 0 ? f - r : k * LN2_HIGH - (r - k * LN2_LOW - f);
        }
        double s = f / (2 + f);
        double z = s * s;
        double w = z * z;
        double r = z * polynomial(w, ODD_LOG_TERMS) + w * polynomial(w, EVEN_LOG_TERMS);
        if (((fraction - 0x6147a) | (0x6b851 - fraction)) > 0) {
            double half = 0.5 * f * f;
            return k == 0
                    ? f - (half - s * (half + r))
                    : k * LN2_HIGH - (half - (s * (half + r) + k * LN2_LOW) - f);
        }
        return k == 0 ? f - s * (f - r) : k * LN2_HIGH - (s * (f - r) - k * LN2_LOW - f);
    }

    /** The natural logarithm of 1 + x; also exact near 0. */
    public static double log1p(double x) {
        if (x <= -1 || Double.isNaN(x) || x == Double.POSITIVE_INFINITY) {
            return x == -1 ? Double.NEGATIVE_INFINITY : x < -1 ? Double.NaN : x;
        }
        int absHigh = high(x) & 0x7fffffff;
        if (absHigh < 0x3e200000) {
            return absHigh < 0x3c900000 ? x : x - x * x * 0.5;
        }
        if (high(x) < 0x3fda827a && (high(x) > 0 || high(x) <= 0xbfd2bec3)) {
            return log1p(0, x, 0, false);
        }
        boolean large = high(x) >= 0x43400000;
        double u = large ? x : 1 + x;
        int k = (high(u) >> 20) - 1023;
        double error = large ? 0 : (k > 0 ? 1 - (u - x) : x - (u - 1)) / u;
        int fraction = high(u) & 0xfffff;
        boolean lower = fraction < 0x6a09e;
        double f = withHigh(u, fraction | (lower ? 0x3ff00000 : 0x3fe00000)) - 1;
        boolean near = (lower ? fraction : (0x100000 - fraction) >> 2) == 0;
        return log1p(lower ? k : k + 1, f, error, near);
    }

    /** As {@link #log1p(double)}, from its parts: 1 + x is 2 to the power of k, times 1 + f. */
    private static double log1p(int k, double f, double error, boolean near) {
        double half = 0.5 * f * f;
        if (near) {
            if (f == 0) {
                return k == 0 ? 0 : k * LN2_HIGH + (error + k * LN2_LOW);
            }
            double r = half * (1 - 0.6666666666666666 * f);
            return k == 0 ? f - r : k * LN2_HIGH - (r - (k * LN2_LOW + error) - f);
        }
        double s = f / (2 + f);
        double z = s * s;
        double r = z * polynomial(z, LOG_TERMS);
        return k == 0
                ? f - (half - s * (half + r))
                : k * LN2_HIGH - (half - (s * (half + r) + (k * LN2_LOW + error)) - f);
    }

    /** 2 to the power of k, times y, if the result is not a subnormal number. */
    private static double scaled(double y, int k) {
        return Double.longBitsToDouble(Double.doubleToRawLongBits(y) + ((long) k << 52));
    }

    static int high(double x) {
        return (int) (Double.doubleToRawLongBits(x) >> 32);
    }

    static double withHigh(double x, int high) {
        return Double.longBitsToDouble(
                ((long) high << 32) | (Double.doubleToRawLongBits(x) & 0xffffffffL));
    }
}
