package dev.anachron.report.messages;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Shortens a text visibly. It keeps the beginning, and the end or the place where it differs from similar texts. */
public final class Shortening {
    private Shortening() {}

    public static String of(String text, int letters) {
        return cut(List.of(), text, letters);
    }

    /** Shortens a text, and takes more letters if it would otherwise look like one of the others. */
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
        int head = (letters - 1) / 2;
        int tail = letters - 1 - head;
        int differs = others.stream()
                .filter(other -> !other.equals(text))
                .mapToInt(other -> common(text, other))
                .reduce(0, Math::max);
        int last = text.length() - tail;
        int from = differs < head ? last : Math.max(head, Math.min(last, differs - tail / 2));
        int to = last - from < 3 ? text.length() : from + tail;
        int space = text.indexOf(' ', from - 1);
        if (space >= 0 && space < (differs < head ? to - tail / 2 : differs)) {
            from = space + 1;
        }
        int begins = boundary(text, head);
        int resumes = Math.max(begins, boundary(text, from));
        int ends = Math.max(resumes, boundary(text, to));
        // Directly before a number, the sign would seem to stand for its first digits.
        String gap = resumes < ends && Character.isDigit(text.charAt(resumes)) ? "… " : "…";
        return text.substring(0, begins)
                + (resumes > begins ? gap : "")
                + text.substring(resumes, ends)
                + (ends < text.length() ? "…" : "");
    }

    /** No cut follows a digit, where a number would seem to go on, or splits a character of two code units. */
    private static int boundary(String text, int at) {
        boolean inside = at > 0
                && at < text.length()
                && (Character.isHighSurrogate(text.charAt(at - 1))
                        || Character.isDigit(text.charAt(at - 1)));
        return inside ? boundary(text, at - 1) : at;
    }

    private static int common(String text, String other) {
        int most = Math.min(text.length(), other.length());
        return IntStream.range(0, most)
                .filter(i -> text.charAt(i) != other.charAt(i))
                .findFirst()
                .orElse(most);
    }
}
