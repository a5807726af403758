package dev.anachron.report.messages;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Shortens a text visibly. It keeps the beginning, and the end or the place where it differs from
 * similar texts.
 */
public final class Shortening {
    private Shortening() {}

    public static String of(String text, int letters) {
        return cut(List.of(), text, letters);
    }

    /**
     * Shortens a text, and takes more letters if it would otherwise look like one of the others.
     */
    public static String among(Collection<String> others, String text, int letters) {
        String label = cut(others, text, letters);
        boolean alike = !label.equals(text)
                && others.stream()
                        .anyMatch(other -> !other.equals(text)
                                && cut(others, other, letters).equals(label));
        return alike ? among(others, text, 2 * letters) : label;
    }

    private static String cut(Collection<String> others, String text, int letters) {
        if (text.length() <= letters) {
            return text;
        }
        int headLength = (letters - 1) / 2;
        int tailLength = letters - 1 - headLength;
        int differenceAt = others.stream()
                .filter(other -> !other.equals(text))
                .mapToInt(other -> commonPrefix(text, other))
                .reduce(0, Math::max);
        int last = text.length() - tailLength;
        int from = differenceAt < headLength
                ? last
                : Math.max(headLength, Math.min(last, differenceAt - tailLength / 2));
        int to = last - from < 3 ? text.length() : from + tailLength;
        int space = text.indexOf(' ', from - 1);
        if (space >= 0
                && space < (differenceAt < headLength ? to - tailLength / 2 : differenceAt)) {
            from = space + 1;
        }
        int headEnd = boundary(text, headLength);
        int tailStart = Math.max(headEnd, boundary(text, from));
        int tailEnd = Math.max(tailStart, boundary(text, to));
        // A space keeps the ellipsis from seeming to replace the first digits of a number.
        String gap = tailStart < tailEnd && Character.isDigit(text.charAt(tailStart)) ? "… " : "…";
        return text.substring(0, headEnd)
                + (tailStart > headEnd ? gap : "")
                + text.substring(tailStart, tailEnd)
                + (tailEnd < text.length() ? "…" : "");
    }

    /**
     * Moves a cut to the left until it neither follows a digit, where a number would seem to go on,
     * nor splits a surrogate pair.
     */
    private static int boundary(String text, int at) {
        boolean inside = at > 0
                && at < text.length()
                && (Character.isHighSurrogate(text.charAt(at - 1))
                        || Character.isDigit(text.charAt(at - 1)));
        return inside ? boundary(text, at - 1) : at;
    }

    private static int commonPrefix(String text, String other) {
        int most = Math.min(text.length(), other.length());
        return IntStream.range(0, most)
                .filter(i -> text.charAt(i) != other.charAt(i))
                .findFirst()
                .orElse(most);
    }
}
