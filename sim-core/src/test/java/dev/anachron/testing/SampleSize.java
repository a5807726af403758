package dev.anachron.testing;

/** The number of seeds or cases of a long test, which is smaller in the README's test command. */
public final class SampleSize {
    private SampleSize() {}

    public static int of(int brief, int full) {
        return isBrief() ? brief : full;
    }

    static boolean isBrief() {
        return Boolean.getBoolean("anachron.brief");
    }
}
