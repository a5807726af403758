package dev.anachron.picture.layout;

import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.messages.Shortening;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Fits texts into a width, by breaking them into lines or shortening them with an ellipsis. */
public final class TextWidth {
    private TextWidth() {}

    /** The text, shortened with an ellipsis to fit. */
    public static String cut(String words, TextStyle look, double width) {
        if (look.width(words) <= width) {
            return words;
        }
        int kept = 0;
        double usedWidth = look.width("…");
        while (true) {
            int next = words.offsetByCodePoints(kept, 1);
            usedWidth += look.width(words.substring(kept, next));
            if (usedWidth > width) {
                return atWord(words, kept);
            }
            kept = next;
        }
    }

    /** The text broken between words. If it needs more lines than allowed, the last one is cut. */
    public static List<String> lines(String words, TextStyle look, double width, int maxLines) {
        return lines(words, look, width, maxLines, line -> cut(line, look, width));
    }

    /** The text broken between words. A line that is too long is shortened in its middle. */
    public static List<String> linesWithEnd(
            String words, TextStyle look, double width, int maxLines) {
        return lines(words, look, width, maxLines, line -> {
            int letters = Math.min(line.length(), (int) width);
            while (letters > 3 && look.width(Shortening.of(line, letters)) > width) {
                letters--;
            }
            return Shortening.of(line, letters);
        });
    }

    private static List<String> lines(
            String words,
            TextStyle look,
            double width,
            int maxLines,
            UnaryOperator<String> shortened) {
        List<String> lines = new ArrayList<>();
        String rest = words.strip();
        while (!rest.isEmpty()) {
            int end = lines.size() + 1 == maxLines ? rest.length() : fitting(rest, look, width);
            lines.add(shortened.apply(rest.substring(0, end)));
            rest = rest.substring(end).strip();
        }
        return lines;
    }

    /**
     * Like {@link #lines}, but a word that is wider than a line continues in the next, after a
     * hyphen if it has one.
     */
    public static List<String> wrapped(String words, TextStyle look, double width, int maxLines) {
        List<String> lines = new ArrayList<>();
        String rest = words.strip();
        while (!rest.isEmpty() && lines.size() + 1 < maxLines) {
            int end = fitting(rest, look, width);
            if (look.width(rest.substring(0, end)) > width) {
                end = withinWord(rest, look, width);
            }
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).strip();
        }
        lines.addAll(lines(rest, look, width, 1));
        return lines;
    }

    /** Wraps a text into as many lines as it needs. */
    public static List<String> wrapped(String words, TextStyle look, double width) {
        return wrapped(words, look, width, Integer.MAX_VALUE);
    }

    private static int withinWord(String word, TextStyle look, double width) {
        int end = word.offsetByCodePoints(0, 1);
        while (end < word.length()
                && look.width(word.substring(0, word.offsetByCodePoints(end, 1))) <= width) {
            end = word.offsetByCodePoints(end, 1);
        }
        int hyphen = word.lastIndexOf('-', end - 1);
        return hyphen > 0 ? hyphen + 1 : end;
    }

    /** A set-up in two lines, or in more if the pieces that must be kept need them. */
    public static List<String> lines(SetUpLine setUp, TextStyle look, double width) {
        String words = setUp.text(text -> lines(text, look, width, 3).size() <= 2);
        return lines(words, look, width, Integer.MAX_VALUE);
    }

    /** The length of the longest beginning that fits and ends with a word. */
    public static int fitting(String words, TextStyle look, double width) {
        int end = words.length();
        while (end > 0 && look.width(words.substring(0, end)) > width) {
            end = words.lastIndexOf(' ', end - 1);
        }
        return end <= 0 ? words.length() : end;
    }

    /** The text, shortened with an ellipsis to this number of characters. */
    public static String brief(String words, int letters) {
        return words.length() <= letters ? words : atWord(words, letters - 1);
    }

    /**
     * The beginning of the text, without the part of a word at its end unless nothing else is left,
     * and never with the part of a number.
     */
    private static String atWord(String words, int letters) {
        int end = words.charAt(letters) == ' ' ? letters : words.lastIndexOf(' ', letters);
        end = end <= 0 ? letters : end;
        while (end > 0 && words.substring(end - 1, end + 1).matches("[0-9.]+")) {
            end--;
        }
        return words.substring(0, end).stripTrailing() + "…";
    }
}
