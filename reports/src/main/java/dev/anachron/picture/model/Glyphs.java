package dev.anachron.picture.model;

/**
 * The widths of letters in DejaVu Sans, which is wider than most fonts. A table gives the same
 * layout on every machine.
 */
final class Glyphs {
    private static final char FIRST = ' ';

    /** For ASCII, in hundredths of the size. */
    private static final int[] REGULAR = {
        32, 40, 46, 84, 64, 95, 78, 28, 39, 39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64,
        64, 64, 64, 34, 34, 84, 84, 84, 53, 100, 69, 69, 70, 77, 63, 58, 78, 75, 30, 30, 66, 56, 86,
        75, 79, 61, 79, 70, 64, 61, 73, 69, 99, 69, 61, 69, 39, 34, 39, 84, 50, 50, 61, 64, 55, 64,
        62, 35, 64, 64, 28, 28, 58, 28, 98, 64, 61, 64, 64, 41, 52, 39, 64, 59, 82, 59, 59, 53, 64,
        34, 64, 84
    };

    private static final int[] BOLD = {
        35, 46, 52, 84, 70, 100, 87, 31, 46, 46, 52, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70,
        70, 70, 70, 40, 40, 84, 84, 84, 58, 100, 78, 76, 74, 83, 69, 69, 82, 84, 37, 37, 78, 64,
        100, 84, 85, 73, 85, 77, 72, 68, 81, 78, 111, 77, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72,
        59, 72, 68, 44, 72, 71, 34, 34, 67, 34, 104, 71, 69, 72, 72, 50, 60, 48, 71, 65, 93, 65, 65,
        58, 71, 37, 71, 84
    };

    private static final String NARROW = "‘’·\u00a0";
    private static final String SLIM = "–≥≤✓✗";

    private Glyphs() {}

    /** The width of a text. Letters that the table lacks count as wide. */
    static double width(String words, double size, boolean bold) {
        int[] table = bold ? BOLD : REGULAR;
        int hundredths = 0;
        for (int i = 0; i < words.length(); i++) {
            char letter = words.charAt(i);
            hundredths += letter >= FIRST && letter - FIRST < table.length
                    ? table[letter - FIRST]
                    : NARROW.indexOf(letter) >= 0 ? 38 : SLIM.indexOf(letter) >= 0 ? 84 : 100;
        }
        return hundredths / 100.0 * size;
    }
}
