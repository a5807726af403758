package dev.anachron.load.yaml;

import dev.anachron.text.Lookalikes;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Restores the characters of YAML's syntax if word processors, web pages, chats or keyboards have
 * replaced them by similar ones: spaces, quotes, dashes and colons. Texts in quotes and
 * blocks stay as they are. Almost every character keeps its line and column, which messages need.
 */
final class SyntaxRepair {
    private static final String SPACES = "\\p{Zs}&&[^ ]";
    private static final String INVISIBLE = "\\u00ad\\u200b\\u200e\\u200f\\u2060\\ufeff";

    private static final String BULLETS = "•·‣◦▪–—−";

    private static final Pattern FENCE = Pattern.compile("\\s*+(?:```|~~~)\\s*+\\w*+\\s*");
    private static final Pattern BLANK = Pattern.compile("[\\s\\p{Zs}" + INVISIBLE + "]*");
    private static final Pattern INDENTATION =
            Pattern.compile("^[\\p{Zs}" + INVISIBLE + "]*[" + SPACES + INVISIBLE + "]");
    /** A key whose text is on the following lines. */
    private static final Pattern BLOCK =
            Pattern.compile(" *+(?:-|[^#'\"]*:) ++[|>][+-]?\\d?[+-]?(?: +#.*| *)");

    // Each of these looks ahead first, since looking behind at every character of a long line takes
    // seconds.
    private static final Pattern ITEM = Pattern.compile(
            "(?=[" + BULLETS + "])(?<=^ {0,40}).(?=\\s+(?:\\S+$|[\\w.-]+ *:|[{\\[]))");
    private static final Pattern WIDE_COLON =
            Pattern.compile("(?=：)(?<=^ {0,40}(?:- )?[\\w.-]{1,40})：");
    private static final Pattern SPACE = Pattern.compile("(?<=[:,\\[{\\s-])[" + SPACES
            + "]|(?<=[:-])\\t" + "|[" + SPACES + "](?=[\\s\\p{Zs}]{0,20}(?:$|[,\\]}:#]))");
    /**
     * A whole quoted value. If one of its quotes is an ASCII quote, only the other one was
     * replaced.
     */
    private static final Pattern QUOTED =
            Pattern.compile("(?=[\"“”„‟«'‘’‚‛‹])(?<=[:,\\[{-] {1,9}|^ {0,40})"
                    + "(?:([\"“”„‟«])([^\"“”„‟«»\\\\]*)([\"“”‟»])|(['‘’‚‛‹])([^'‘’‚‛‹›]*)(['‘’‛›]))"
                    + "(?=\\s*(?:$|[,\\]}]| #))");

    /** Escapes in text that was copied from the source of a web page. */
    private static final Pattern ENTITY = Pattern.compile("&(gt|lt|amp|quot|nbsp);");

    private static final Map<String, String> ENTITIES =
            Map.of("gt", ">", "lt", "<", "amp", "&", "quot", "\"", "nbsp", " ");

    /** An escape where a value begins shows that the whole file was escaped. */
    private static final Pattern ESCAPED_SYNTAX =
            Pattern.compile("(?:[:,\\[{-] {1,9}|[\\[{])&(?:gt|lt|amp|quot);|(?:^|[\\n:,-])&nbsp;");

    /** Replaces the characters in quotes during the repair. No file may contain it. */
    private static final char HIDDEN = '\1';

    private SyntaxRepair() {}

    /** A name or a quantity with the characters that were meant. */
    static String word(String written) {
        return Lookalikes.meant(written.indexOf('&') < 0 ? written : unescaped(written));
    }

    /** Whether a key or a word without quotes contains what was meant as syntax. */
    static boolean hasDamagedSyntax(String word) {
        return word.contains("&nbsp;")
                || (!word.isEmpty() && BULLETS.indexOf(word.charAt(0)) >= 0)
                || word.chars().anyMatch(character -> {
                    int meant = Lookalikes.meant(character);
                    return meant != character
                            && (meant == Lookalikes.NOTHING || " \"':".indexOf(meant) >= 0);
                });
    }

    static boolean isTypographicQuote(int character) {
        int meant = Lookalikes.meant(character);
        return meant != character && (meant == '"' || meant == '\'');
    }

    /** Whether the lines below this one, as far as they are indented more, are a text. */
    static boolean beginsBlock(String line) {
        return BLOCK.matcher(line).matches();
    }

    /** The index of the quote that ends a whole value in quotes; -1 if none begins at the index. */
    static int endOfQuotes(String text, int start) {
        char quote = start < text.length() ? text.charAt(start) : ' ';
        if (quote != '"' && quote != '\'') {
            return -1;
        }
        int end = start + 1;
        while (end < text.length()) {
            boolean escape = quote == '"' ? text.charAt(end) == '\\' : text.startsWith("''", end);
            if (!escape && text.charAt(end) == quote) {
                int next = end + 1;
                while (next < text.length() && isSpace(text.charAt(next))) {
                    next++;
                }
                boolean whole =
                        next == text.length() || "\r\n,]}:#".indexOf(text.charAt(next)) >= 0;
                return whole ? end : -1;
            }
            end += escape ? 2 : 1;
        }
        return -1;
    }

    private static boolean isSpace(char character) {
        int meant = Lookalikes.meant(character);
        return meant == ' ' || meant == '\t' || meant == Lookalikes.NOTHING;
    }

    /**
     * Masks the characters inside quotes with {@link #HIDDEN}, and appends them to {@code content},
     * so that they can be put back.
     */
    private static String hideQuoted(String text, StringBuilder content) {
        char[] rest = text.toCharArray();
        char before = '\n';
        int i = 0;
        while (i < rest.length) {
            int end = "\r\n:：,[{-".indexOf(before) >= 0 ? endOfQuotes(text, i) : -1;
            while (i < end - 1) {
                i++;
                if (" \r\n".indexOf(rest[i]) < 0) {
                    content.append(rest[i]);
                    rest[i] = HIDDEN;
                }
            }
            i = Math.max(i, end);
            before = isSpace(rest[i]) ? before : rest[i];
            i++;
        }
        return new String(rest);
    }

    /** The text with repaired syntax. */
    static String plain(String text) {
        boolean ascii = text.chars()
                .allMatch(character -> character == '\n' || (character >= ' ' && character < 0x7f));
        if (ascii
                && !FENCE.matcher(firstLine(text)).matches()
                && !ENTITY.matcher(text).find()) {
            return text;
        }
        if (text.indexOf(HIDDEN) >= 0) {
            return text;
        }
        StringBuilder content = new StringBuilder();
        char[] repaired = repaired(hideQuoted(text, content)).toCharArray();
        int next = 0;
        for (int i = 0; i < repaired.length; i++) {
            if (repaired[i] == HIDDEN) {
                repaired[i] = content.charAt(next++);
            }
        }
        return new String(repaired);
    }

    private static String repaired(String text) {
        boolean escaped = ESCAPED_SYNTAX.matcher(text).find();
        // Old editors on Windows write this after the last character.
        List<String> lines = text.replaceFirst("\\u001a$", "").lines().toList();
        StringBuilder plain = new StringBuilder(text.length());
        int[] nonBlank = IntStream.range(0, lines.size())
                .filter(i -> !BLANK.matcher(lines.get(i)).matches())
                .toArray();
        int blockIndent = -1;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean mayBeFence = nonBlank.length > 0
                    && (i == nonBlank[0] || i == nonBlank[nonBlank.length - 1])
                    && FENCE.matcher(firstLine(text)).matches();
            if (BLANK.matcher(line).matches()
                    || (mayBeFence && FENCE.matcher(line).matches())) {
                plain.append('\n');
                continue;
            }
            String indented = INDENTATION.matcher(line).replaceFirst(SyntaxRepair::spaces);
            int indent = indented.length() - indented.stripLeading().length();
            if (blockIndent < 0 || indent <= blockIndent) {
                indented = repairLine(escaped ? unescaped(indented) : indented);
                blockIndent = beginsBlock(indented) ? indent : -1;
            }
            plain.append(indented).append('\n');
        }
        return plain.toString();
    }

    /** The first line that is not empty. */
    private static String firstLine(String text) {
        return text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    }

    private static String spaces(MatchResult indentation) {
        return " "
                .repeat(indentation
                        .group()
                        .replaceAll("[" + INVISIBLE + "]", "")
                        .length());
    }

    private static String unescaped(String text) {
        return ENTITY.matcher(text)
                .replaceAll(entity -> Objects.requireNonNull(ENTITIES.get(entity.group(1))));
    }

    private static String repairLine(String line) {
        String plain = ITEM.matcher(line).replaceFirst("-");
        plain = WIDE_COLON.matcher(plain).replaceFirst(":");
        plain = SPACE.matcher(plain).replaceAll(" ");
        return QUOTED.matcher(plain).replaceAll(found -> Matcher.quoteReplacement(requoted(found)));
    }

    private static String requoted(MatchResult found) {
        boolean isDouble = found.group(1) != null;
        String quote = isDouble ? "\"" : "'";
        String inner = found.group(isDouble ? 2 : 5);
        if (found.group().equals(quote + inner + quote)) {
            return found.group();
        }
        // Some languages have spaces between quotes and text. These are moved outside the quotes.
        String text = inner.strip();
        int before = inner.length() - inner.stripLeading().length();
        int behind = inner.length() - text.length() - before;
        return " ".repeat(before) + quote + text + quote + " ".repeat(Math.max(0, behind));
    }
}
