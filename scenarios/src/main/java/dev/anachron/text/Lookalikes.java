package dev.anachron.text;

import java.util.Locale;

/**
 * Recognises characters that look like ASCII characters, or are invisible. Word processors, web
 * pages and keyboards insert them. Such characters are correct in texts for readers, but not in
 * numbers and names.
 */
public final class Lookalikes {
    /** Represents an invisible character. */
    public static final int NOTHING = -2;

    private static final String DOUBLE_QUOTES = "“”„‟«»″";
    private static final String SINGLE_QUOTES = "‘’‚‛‹›′´";
    /** Dashes that Unicode does not count as dash punctuation. */
    private static final String DASHES = "−˗⁃─➖";

    private static final String INVISIBLE =
            "\u00ad\u180e\u200b\u200c\u200d\u200e\u200f\u2060\ufeff";

    private Lookalikes() {}

    /** The ASCII character that was meant, {@link #NOTHING}, or the character itself. */
    public static int meant(int character) {
        if (character < 0x80) {
            return character;
        }
        if (character >= 0xff01 && character <= 0xff5e) {
            return character - 0xff01 + '!'; // East Asian keyboards have these
        }
        if (Character.getType(character) == Character.SPACE_SEPARATOR) {
            return ' ';
        }
        return INVISIBLE.indexOf(character) >= 0
                ? NOTHING
                : DOUBLE_QUOTES.indexOf(character) >= 0
                        ? '"'
                        : SINGLE_QUOTES.indexOf(character) >= 0
                                ? '\''
                                : isDash(character) ? '-' : character;
    }

    /**
     * The text with ASCII characters in place of similar ones. If it had any, spaces at its ends
     * are removed.
     */
    public static String meant(String text) {
        if (text.chars().allMatch(character -> character < 0x80)) {
            return text;
        }
        StringBuilder meant = new StringBuilder();
        text.codePoints().forEach(character -> {
            int ascii = meant(character);
            if (character == '…') {
                meant.append("...");
            } else if (character == '≥' || character == '≤') {
                meant.append(character == '≥' ? ">=" : "<=");
            } else if (ascii != NOTHING) {
                meant.appendCodePoint(ascii);
            }
        });
        return meant.toString().strip();
    }

    private static boolean isDash(int character) {
        return Character.getType(character) == Character.DASH_PUNCTUATION
                || DASHES.indexOf(character) >= 0;
    }

    /** {@code a no-break space (U+00A0)}. */
    public static String name(int character) {
        String name = String.valueOf(Character.getName(character)).toLowerCase(Locale.ROOT);
        String article = "aeiou".indexOf(name.charAt(0)) >= 0 ? "an " : "a ";
        return article + name + String.format(Locale.ROOT, " (U+%04X)", character);
    }
}
