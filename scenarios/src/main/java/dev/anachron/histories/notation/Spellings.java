package dev.anachron.histories.notation;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides whether a token in classroom notation is an operation or an English word, from the other
 * tokens of the history. {@code Wab} may write b to a, but {@code Wait} does not write "t" to a; so
 * a token that begins like a word counts only if another operation has the same object. It also
 * recognises histories on one unnamed text, where {@code Ax} appends x and {@code Rxy} reads xy.
 */
final class Spellings {
    private static final Pattern TEXT_OPERATION = Pattern.compile("[AR][\\p{L}\\d?]*");

    /** The beginnings of English words, and the abbreviations Wr and Rd. */
    private static final Pattern LIKE_A_WORD = Pattern.compile(
            "(?i)(?![wr]\\p{L}(?:nil|null)$)(?:[wr][aeiouh]\\p{L}|wr[io]|(?:wr|rd)\\p{L}?(?!\\p{L}))");

    private static final Pattern LETTERS = Pattern.compile("\\p{L}{2,}");

    /** Letters that may be the rest of a word with A. */
    private static final Pattern REST_OF_A_WORD = Pattern.compile("(?i)[b-w]\\p{L}+");

    /** Words that stand in a lane among appends and reads, such as Abort and Release. */
    private static final Pattern TECHNICAL_WORD = Pattern.compile(
            "(?i)a(?:bort|c[ckq]|dd|gree|live|nd|nswer|pp|rriv|s[ks]|sync|wait)|r(?:[eo]\\p{L}|un|a[cf][et]|d.)");

    /** Wr or Rd before a number, which may also be the object r or d. */
    private static final Pattern ABBREVIATED = Pattern.compile("(?i)(?:wr|rd)[=:]?-?\\d+");

    /** An operation of the history, and whether it may be a word. */
    private record Use(CallParts parts, boolean doubtful) {}

    private final List<Use> uses = new ArrayList<>();
    private final List<String> appended;
    private final List<String> readTexts;

    /** Whether a read shows that the history appends more than a letter at a time. */
    private final boolean appendsWords;

    /** Whether every call has the form of an append or a read of the text without a name. */
    private final boolean onlyText;

    /**
     * @param lanes whether the calls are those of lanes, since only these may append to a text
     *     without a name
     */
    Spellings(List<String> calls, boolean lanes) {
        for (String call : calls) {
            CallParts parts = CallParts.of(call);
            if (parts != null) {
                uses.add(new Use(parts, parts.compact() && likeAWord(call)));
            }
        }
        this.appended = lanes
                ? texts(calls, "A").stream().filter(text -> !text.isEmpty()).toList()
                : List.of();
        this.onlyText =
                calls.stream().allMatch(call -> TEXT_OPERATION.matcher(call).matches());
        this.readTexts = texts(calls, "R");
        this.appendsWords = appended.stream()
                .filter(text -> LETTERS.matcher(text).matches())
                .anyMatch(text -> readTexts.stream().anyMatch(read -> read.contains(text)));
    }

    private static List<String> texts(List<String> calls, String letter) {
        return calls.stream()
                .filter(call ->
                        call.startsWith(letter) && TEXT_OPERATION.matcher(call).matches())
                .map(call -> call.substring(1))
                .toList();
    }

    private static boolean likeAWord(String call) {
        return LIKE_A_WORD.matcher(call).lookingAt();
    }

    /** Whether the history appends to a text without a name, as in MIT's exams: {@code Ax}. */
    boolean oneText() {
        return appended.stream().anyMatch(this::isAppended);
    }

    private boolean isAppended(String text) {
        return appendsWords || !REST_OF_A_WORD.matcher(text).matches() || isPlainText("A" + text);
    }

    /**
     * Whether a call counts as an operation on the text without another one to confirm it, which a
     * lost append or a wrong read would lack.
     */
    private boolean isPlainText(String call) {
        return onlyText && !TECHNICAL_WORD.matcher(call).lookingAt();
    }

    /**
     * Whether a call appends to the text without a name, or reads it. {@code Abort} and
     * {@code Read} do neither.
     */
    boolean isOfText(String call) {
        if (!TEXT_OPERATION.matcher(call).matches() || !oneText()) {
            return false;
        }
        String text = call.substring(1);
        String letters = String.join("", appended);
        return call.startsWith("A")
                ? isAppended(text)
                : !likeAWord(call)
                        || isPlainText(call)
                        || text.chars().allMatch(character -> letters.indexOf(character) >= 0);
    }

    /** Whether these parts of a text are only the letters of a word. */
    boolean isWord(String call, CallParts parts) {
        if (!parts.compact()
                || !likeAWord(call)
                || (ABBREVIATED.matcher(call).matches() && namesObjects(parts.name()))) {
            return false;
        }
        // In a text of letters only, the object is a single letter, which many words have.
        boolean needsValue = LETTERS.matcher(call).matches() && parts.outer().length() > 1;
        return uses.stream()
                .filter(use -> !use.doubtful || !use.parts.name().equalsIgnoreCase(parts.name()))
                .map(Use::parts)
                .filter(other -> other.key().equals(parts.key()))
                .noneMatch(other -> !needsValue
                        || parts.outer().equals(other.outer())
                        || parts.outer().equals(other.inner()));
    }

    /**
     * Whether the history spells this operation with one letter elsewhere, or has several objects
     * and so must name them.
     */
    private boolean namesObjects(String operation) {
        List<CallParts> certain = uses.stream()
                .filter(use -> !use.doubtful && use.parts.compact())
                .map(Use::parts)
                .toList();
        return certain.stream().anyMatch(other -> other.name().equalsIgnoreCase(operation))
                || certain.stream().map(CallParts::key).distinct().count() > 1;
    }
}
