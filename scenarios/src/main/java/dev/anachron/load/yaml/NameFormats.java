package dev.anachron.load.yaml;

import java.util.regex.Pattern;

/**
 * The {@link Format}s of names: which characters the name of a scenario, a party or an object may
 * have.
 */
public final class NameFormats {
    private static final Pattern TITLE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern PARTY = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");

    private static final int LONGEST_TITLE = 100;
    /** The longest name of a party or an object. */
    private static final int LONGEST = 40;

    private NameFormats() {}

    /**
     * The name of a scenario or a variant, or a tag. Such names are used in paths and commands, so
     * they must not have characters with a meaning there.
     */
    public static String title(String text) throws Malformed {
        return checked(
                text,
                TITLE,
                LONGEST_TITLE,
                "the letters A to Z, digits, '-', '_' and '.', starting with a letter or digit");
    }

    /** Whether {@link #title} accepts a text. */
    public static boolean isTitle(String text) {
        return text.length() <= LONGEST_TITLE && TITLE.matcher(text).matches();
    }

    /** The name of a node or a client. */
    public static String party(String text) throws Malformed {
        return checked(
                text,
                PARTY,
                LONGEST,
                "the letters A to Z, digits, '-' and '_', starting with a letter, for example n1");
    }

    /** The name of an object. */
    public static String key(String text) throws Malformed {
        return checked(
                text, KEY, LONGEST, "the letters A to Z, digits, '-' and '_', for example x");
    }

    /** A hint that writes several words as a list in brackets; empty for a single word. */
    public static String asList(String text) {
        String[] words = text.strip().split("\\s*[,;]\\s*|\\s+");
        return words.length > 1 ? "[" + String.join(", ", words) + "]" : "";
    }

    private static String checked(String text, Pattern form, int longest, String expected)
            throws Malformed {
        if (!form.matcher(text).matches()) {
            throw new Malformed(text, "is not a name; expected " + expected);
        }
        if (text.length() > longest) {
            throw new Malformed(
                    text,
                    "is a name of " + text.length() + " characters; expected at most " + longest);
        }
        return text;
    }
}
