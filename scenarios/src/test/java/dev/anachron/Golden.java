package dev.anachron;

/**
 * The one switch for all expected texts: {@code -Danachron.golden=rewrite}. Read the difference
 * before you commit it.
 */
public final class Golden {
    private Golden() {}

    public static boolean isRewritten() {
        return "rewrite".equals(System.getProperty("anachron.golden"));
    }
}
