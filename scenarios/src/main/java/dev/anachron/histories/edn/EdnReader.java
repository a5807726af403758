package dev.anachron.histories.edn;

import dev.anachron.histories.Limits;
import dev.anachron.text.Characters;
import dev.anachron.text.Lookalikes;
import dev.anachron.text.MalformedException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN (github.com/edn-format/edn), value by value. Tags are ignored, so
 * {@code #jepsen.history.Op{…}} is read as a map, and also comments, metadata and values after
 * {@code #_}. JSON is read as the equivalent EDN: {@code {"f": null}} is {@code {:f nil}}.
 */
public final class EdnReader {
    /** The greatest exponent of a number, more than any language has. */
    private static final int MAX_EXPONENT = 400;

    public static final String NO_COMMA =
            " Was a comma put into a number? Here a comma is a space: write 1000, not 1,000";

    public static final String CUT_OFF =
            ". Was it cut off? Then delete its last, unfinished event, and the rest is judged";

    private static final String CLOSING = "}])";

    private static final int RECENT_BITS = 10;
    /** Spreads similar words (Knuth, volume 3, 6.4). */
    private static final int HASH_MULTIPLIER = 0x9E3779B9;

    /** Numbers with fewer digits fit into a {@code long}. */
    private static final int LONG_DIGITS = 18;

    private static final Pattern WITH_FRACTION = Pattern.compile("[.eEM]");
    private static final Pattern LEADING_ZEROS = Pattern.compile("[-+]?0\\d+");

    /**
     * Stands for a value after {@code #_}. It is recognised by its line 0, which no real value has.
     */
    private static final Edn DISCARDED = new Edn.Nil(0, 0);

    private final Characters in;
    private final boolean json;
    private final Map<String, String> words = new HashMap<>();
    /** A cache in front of {@link #words}: recent words, each in the slot that its hash selects. */
    private final String[] recent = new String[1 << RECENT_BITS];

    private final StringBuilder token = new StringBuilder();

    public EdnReader(Characters in, boolean json) {
        this.in = in;
        this.json = json;
    }

    /** The first values of a text that begins at this line and column. */
    public static List<Edn> first(int most, String text, int line, int column)
            throws MalformedException {
        try {
            return new EdnReader(Characters.of(text, line, column), false).next(most);
        } catch (IOException e) {
            throw new AssertionError("a text in memory cannot be read", e);
        }
    }

    /** The next values; fewer at the end. */
    public List<Edn> next(int most) throws IOException, MalformedException {
        List<Edn> values = new ArrayList<>(most);
        while (values.size() < most) {
            Edn value = next();
            if (value == null) {
                break;
            }
            values.add(value);
        }
        return values;
    }

    /** The next value; null at the end. */
    public @Nullable Edn next() throws IOException, MalformedException {
        Edn next = DISCARDED;
        while (next.line() == DISCARDED.line()) {
            skipSpace();
            if (in.peek() == Characters.END) {
                return null;
            }
            next = value(0);
        }
        return next;
    }

    /** Skips this character if it is next; returns whether it was. */
    public boolean skips(char character) throws IOException {
        skipSpace();
        if (in.peek() != character) {
            return false;
        }
        in.read();
        return true;
    }

    /** Skips spaces and comments, and the marks around code in Markdown. */
    private void skipSpace() throws IOException {
        while (true) {
            int next = in.peek();
            if (next == ';' || next == '`' || (json && (next == '#' || next == '/'))) {
                Limits.skipLine(in);
            } else if (next == ',' || (json && next == ':') || isSpace(next) || invisible(next)) {
                in.read();
            } else {
                return;
            }
        }
    }

    /** Whether a character is a space or looks like one. */
    private static boolean isSpace(int character) {
        return character != Characters.END
                && (Character.isWhitespace(character)
                        || (character >= 0x80 && Lookalikes.meant(character) == ' '));
    }

    private static boolean invisible(int character) {
        return character >= 0x80 && Lookalikes.meant(character) == Lookalikes.NOTHING;
    }

    private Edn value(int depth) throws IOException, MalformedException {
        skipSpace();
        int line = in.line();
        int column = in.column();
        if (depth > Limits.DEPTH) {
            throw Limits.tooDeep(line, column);
        }
        return switch (in.peek()) {
            case '{' -> new Edn.Fields(pairs(depth, line, column), line, column);
            case '[' -> new Edn.Vec(items(']', depth, line, column), line, column);
            case '(' -> new Edn.Vec(items(')', depth, line, column), line, column);
            case '"' -> new Edn.Str(string(line, column), line, column);
            case '\\' -> new Edn.Word(character(line, column), line, column);
            case '#' -> afterHash(depth, line, column);
            case '^' -> {
                in.read();
                value(depth + 1); // metadata
                yield value(depth + 1);
            }
            case Characters.END -> throw endOfFile(line, column, "a value");
            case '}', ']', ')' ->
                throw new MalformedException(
                        line,
                        column,
                        "'" + (char) in.read() + "' closes nothing; expected a value");
            default -> atom(line, column);
        };
    }

    private static MalformedException endOfFile(int line, int column, String expected) {
        return new MalformedException(
                line, column, "the file ends here; expected " + expected + CUT_OFF);
    }

    private List<Edn> items(char close, int depth, int line, int column)
            throws IOException, MalformedException {
        in.read();
        List<Edn> items = new ArrayList<>(4);
        while (!skips(close)) {
            if (in.peek() == Characters.END) {
                throw new MalformedException(
                        line,
                        column,
                        "what begins here does not end; expected '" + close
                                + "' before the end of the file" + CUT_OFF);
            }
            if (CLOSING.indexOf(in.peek()) >= 0) {
                String opening =
                        (in.line() == line ? "" : "in line " + line + ", ") + "in column " + column;
                throw new MalformedException(
                        in.line(),
                        in.column(),
                        "found '" + (char) in.read() + "'; expected '" + close
                                + "' for what begins " + opening);
            }
            Edn item = value(depth + 1);
            if (item.line() != DISCARDED.line()) {
                items.add(item);
            }
        }
        return items;
    }

    private List<Edn> pairs(int depth, int line, int column)
            throws IOException, MalformedException {
        List<Edn> items = items('}', depth, line, column);
        if (items.size() % 2 != 0) {
            Edn last = items.getLast();
            throw last.wrong(Edn.shortened(last) + " has no value; expected one"
                    + (last instanceof Edn.Num ? "." + NO_COMMA : ""));
        }
        boolean few = items.size() <= 20;
        Set<String> keys = few ? Set.of() : new HashSet<>();
        for (int i = 0; i < items.size(); i += 2) {
            Edn key = items.get(i);
            if (json) {
                key = key.wordHere(":" + key.name());
                items.set(i, key);
            }
            if (few ? isRepeated(items, i) : !keys.add(key.text())) {
                throw key.wrong(
                        Edn.shortened(key) + " for a second time in one map; expected it once");
            }
        }
        return items;
    }

    /** Whether an earlier key is the same. */
    private static boolean isRepeated(List<Edn> items, int key) {
        String text = items.get(key).text();
        for (int i = 0; i < key; i += 2) {
            if (items.get(i).text().equals(text)) {
                return true;
            }
        }
        return false;
    }

    private Edn afterHash(int depth, int line, int column) throws IOException, MalformedException {
        in.read();

        if (isSpace(in.peek())) {
            throw new MalformedException(
                    line, column, "# begins no comment in EDN; expected ; for a comment");
        }
        return switch (in.peek()) {
            case '<' -> new Edn.Word(unreadable(line, column), line, column);
            case '{' -> new Edn.Members(items('}', depth, line, column), line, column);
            case '#' -> {
                in.read();
                yield atom(line, column); // ##NaN
            }
            case '\'' ->
                new Edn.Word("#" + word(line, column), line, column); // a variable of Clojure
            case '"' -> new Edn.Word("#" + regex(line, column), line, column);
            case '_' -> {
                in.read();
                value(depth + 1);
                yield DISCARDED;
            }
            default -> {
                word(line, column); // a tag
                yield value(depth + 1);
            }
        };
    }

    /** Reads a regular expression, {@code #"a\\d+"}, in which backslashes are not escapes. */
    private String regex(int line, int column) throws IOException, MalformedException {
        StringBuilder text = new StringBuilder();
        text.appendCodePoint(in.read());
        int before = 0;
        while (in.peek() != '"' || before == '\\') {
            if (in.peek() == Characters.END) {
                throw endOfFile(line, column, "'\"'");
            }
            int next = in.read();
            before = next == '\\' && before == '\\' ? 0 : next;
            append(text, next, line, column);
        }
        return text.appendCodePoint(in.read()).toString();
    }

    /**
     * Reads an object as Clojure printed it until version 1.6:
     * {@code #<ConnectException java.net.ConnectException: Connection refused>}.
     */
    private String unreadable(int line, int column) throws IOException, MalformedException {
        StringBuilder text = new StringBuilder("#");
        int open = 0;
        do {
            if (in.peek() == Characters.END) {
                throw endOfFile(line, column, "'>'");
            }
            int next = in.read();
            open += next == '<' ? 1 : next == '>' ? -1 : 0;
            append(text, next, line, column);
        } while (open > 0);
        return text.toString();
    }

    private String character(int line, int column) throws IOException, MalformedException {
        token.setLength(0);
        token.appendCodePoint(in.read());
        if (in.peek() == Characters.END) {
            throw endOfFile(line, column, "a character");
        }
        token.appendCodePoint(in.read());
        return restOfWord(line, column);
    }

    private static void append(StringBuilder text, int character, int line, int column)
            throws MalformedException {
        if (text.length() >= Limits.TEXT) {
            throw Limits.tooLong("text", Limits.TEXT, line, column);
        }
        text.appendCodePoint(character);
    }

    private String string(int line, int column) throws IOException, MalformedException {
        in.read();
        token.setLength(0);
        while (in.peek() != '"') {
            if (in.peek() == Characters.END) {
                throw new MalformedException(
                        line,
                        column,
                        "the text that begins here does not end; expected '\"' before the end of the"
                                + " file" + CUT_OFF);
            }
            int next = in.read();
            append(token, next == '\\' ? escaped() : next, line, column);
        }
        in.read();
        return token.length() < 40 ? intern() : token.toString();
    }

    private int escaped() throws IOException, MalformedException {
        int line = in.line();
        int column = in.column();
        int next = in.peek() == Characters.END ? ' ' : in.read();
        return switch (next) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\', '/' -> next;
            case 'u' -> hexadecimal(line, column);
            default ->
                throw new MalformedException(
                        line,
                        column,
                        "no such escape; expected one of \\n \\t \\r \\b \\f \\\" \\\\ \\uXXXX");
        };
    }

    private int hexadecimal(int line, int column) throws IOException, MalformedException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(in.peek(), 16);
            if (digit < 0) {
                throw new MalformedException(
                        line, column, "\\u without four hexadecimal digits behind it");
            }
            in.read();
            code = code * 16 + digit;
        }
        return code;
    }

    private Edn atom(int line, int column) throws IOException, MalformedException {
        token.setLength(0);
        if (in.peek() >= '0' && in.peek() <= '9') {
            long number = digits();
            if (endsWord(in.peek()) && isWhole()) {
                return new Edn.Num(number, line, column);
            }
        }
        String word = restOfWord(line, column);
        if (word.isEmpty() && in.peek() == Characters.END) {
            throw endOfFile(line, column, "a value");
        }
        if (word.isEmpty()) {
            String odd = Character.toString(in.read());
            throw new MalformedException(line, column, "'" + odd + "' begins no value");
        }
        if (word.equals(json ? "null" : "nil")) {
            return new Edn.Nil(line, column);
        }
        char first = word.charAt(0);
        if (first >= 0x80 && Lookalikes.meant(first) != first) {
            throw new MalformedException(
                    line,
                    column,
                    Lookalikes.name(first) + "; expected " + (char) Lookalikes.meant(first)
                            + ", as programs write it");
        }
        return isNumeric(word) ? number(word, line, column) : new Edn.Word(word, line, column);
    }

    private static boolean isNumeric(CharSequence word) {
        char first = word.charAt(0);
        boolean signed = (first == '-' || first == '+') && word.length() > 1;
        return (first >= '0' && first <= '9') || (signed && Character.isDigit(word.charAt(1)));
    }

    /** Reads as many digits as fit into a {@code long}, and returns their value. */
    private long digits() throws IOException {
        long number = 0;
        while (in.peek() >= '0' && in.peek() <= '9' && token.length() < LONG_DIGITS) {
            int digit = in.read();
            token.append((char) digit);
            number = 10 * number + digit - '0';
        }
        return number;
    }

    /** Whether the digits so far are a plain number: short enough, and without a leading zero. */
    private boolean isWhole() {
        return token.length() < LONG_DIGITS && (token.charAt(0) != '0' || token.length() == 1);
    }

    private Edn number(String word, int line, int column) throws MalformedException {
        if (LEADING_ZEROS.matcher(word).matches()) {
            throw new MalformedException(
                    line,
                    column,
                    "found " + word + "; expected a number without zeros before it." + NO_COMMA);
        }
        try {
            String digits = word.endsWith("N") ? word.substring(0, word.length() - 1) : word;
            return new Edn.Num(Long.parseLong(digits), line, column);
        } catch (NumberFormatException e) {
            return fraction(word, line, column);
        }
    }

    /**
     * A fraction, or a number that is too large for a {@code long}. Equal numbers have the same
     * text, and JSON's 1.0 is 1.
     */
    private Edn fraction(String word, int line, int column) {
        try {
            BigDecimal number = new BigDecimal(word.replaceFirst("[MN]$", "")).stripTrailingZeros();
            if (number.scale() < -MAX_EXPONENT) {
                return new Edn.Word(word, line, column);
            }
            if (number.scale() > 0) {
                return new Edn.Word(number.toString(), line, column);
            }
            boolean whole = json || !WITH_FRACTION.matcher(word).find();
            if (json && number.precision() - number.scale() < 19) {
                return new Edn.Num(number.longValueExact(), line, column);
            }
            return new Edn.Word(number.toPlainString() + (whole ? "" : ".0"), line, column);
        } catch (NumberFormatException | ArithmeticException e) {
            return new Edn.Word(word, line, column); // 1/2, or 0x1F
        }
    }

    private String word(int line, int column) throws IOException, MalformedException {
        token.setLength(0);
        return restOfWord(line, column);
    }

    /**
     * Reads the rest of a word. An invisible character is dropped after ASCII, but kept in other
     * scripts, where it may join letters.
     */
    private String restOfWord(int line, int column) throws IOException, MalformedException {
        while (!endsWord(in.peek())) {
            int next = in.read();
            if (!invisible(next)
                    || (!token.isEmpty() && token.charAt(token.length() - 1) >= 0x80)) {
                append(token, next, line, column);
            }
            if (token.length() > Limits.NUMBER && isNumeric(token)) {
                throw Limits.tooLong("number", Limits.NUMBER, line, column);
            }
        }
        return intern();
    }

    private boolean endsWord(int next) {
        return switch (next) {
            case ':' -> json;
            case Characters.END,
                    ' ',
                    '\n',
                    '\t',
                    '\r',
                    ',',
                    '{',
                    '}',
                    '[',
                    ']',
                    '(',
                    ')',
                    '"',
                    ';' -> true;
            default -> isSpace(next);
        };
    }

    /** Returns the same object for equal words, since a history has few different ones. */
    private String intern() {
        int slot = token.length();
        for (int i = 0; i < token.length(); i++) {
            slot = 31 * slot + token.charAt(i);
        }
        slot = (slot * HASH_MULTIPLIER) >>> (Integer.SIZE - RECENT_BITS);
        String last = recent[slot];
        if (last != null && last.contentEquals(token)) {
            return last;
        }
        String word = token.toString();
        if (words.size() > 1 << 16) {
            return word;
        }
        String known = words.putIfAbsent(word, word);
        recent[slot] = known == null ? word : known;
        return recent[slot];
    }
}
