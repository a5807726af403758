package dev.anachron.picture.render;

import java.util.ArrayList;
import java.util.List;
/**
 * Estimates the width of texts. Measuring with a real font would give other layouts in browsers,
 * which may use another font. The estimate follows DejaVu Sans, which is wider than most fonts.
 */
public final class TextWidth {
    private static final String NARROW = "iljI.,:;'|!()[]/ ";
    private static final String SLIM = "frtsJ-\"1";
    private static final String WIDE = "mwMW@%→…";

    private static final double BOLD = 1.09;

    private TextWidth() {}

    public static double of(String words, double size) {
        return hundredths(words, 0, words.length()) / 100.0 * size;
    }

    /** The width of bold text, which is wider. */
    public static double bold(String words, double size) {
        return of(words, size) * BOLD;
    }

    /** The text, shortened with an ellipsis to fit. */
    public static String cut(String words, double size, double width) {
        if (of(words, size) <= width) {
            return words;
        }
        int kept = words.length();
        int hundredths = hundredths(words, 0, kept) + hundredths('…');
        while (kept > 0 && hundredths / 100.0 * size > width) {
            int end = words.offsetByCodePoints(kept, -1);
            hundredths -= hundredths(words, end, kept);
            kept = end;
        }
        return atWord(words, kept);
    }

    /** The text broken between words. If it needs more lines than allowed, the last one is cut. */
    static List<String> lines(String words, Drawing.Look look, double width, int most) {
        double size = look.size() * (look.bold() ? BOLD : 1);
        List<String> lines = new ArrayList<>();
        String rest = words.strip();
        while (!rest.isEmpty()) {
            int end = lines.size() + 1 == most ? rest.length() : fitting(rest, size, width);
            lines.add(cut(rest.substring(0, end), size, width));
            rest = rest.substring(end).strip();
        }
        return lines;
    }

    /** The length of the longest beginning that fits and ends with a word. */
    private static int fitting(String words, double size, double width) {
        int end = words.length();
        while (end > 0 && of(words.substring(0, end), size) > width) {
            end = words.lastIndexOf(' ', end - 1);
        }
        return end <= 0 ? words.length() : end;
    }

    /** The text, shortened with an ellipsis to this number of characters. */
    public static String brief(String words, int letters) {
        return words.length() <= letters ? words : atWord(words, letters - 1);
    }

    /** The beginning of the text, without the part of a word at its end unless nothing else is left. */
    private static String atWord(String words, int letters) {
        int end = words.charAt(letters) == ' ' ? letters : words.lastIndexOf(' ', letters);
        return words.substring(0, end <= 0 ? letters : end).stripTrailing() + "…";
    }

    private static int hundredths(String words, int from, int to) {
        int hundredths = 0;
        for (int i = from; i < to; i++) {
            hundredths += hundredths(words.charAt(i));
        }
        return hundredths;
    }

    /** The width of a letter in hundredths of the size. */
    private static int hundredths(char character) {
        if (NARROW.indexOf(character) >= 0) {
            return 35;
        }
        if (SLIM.indexOf(character) >= 0) {
            return 48;
        }
        if (WIDE.indexOf(character) >= 0) {
            return 95;
        }
        return Character.isUpperCase(character) ? 72 : 63;
    }
}
