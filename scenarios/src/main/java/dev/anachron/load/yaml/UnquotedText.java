package dev.anachron.load.yaml;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Explains a YAML error that comes from missing quotes: finds a free text with a character such as
 * a colon or {@code #}, and shows it quoted.
 */
final class UnquotedText {
    private static final String TEXT_KEY = "(?:" + String.join("|", KeyPath.TEXTS) + "):";
    private static final String COMMAND = "(?:" + String.join("|", KeyPath.COMMANDS) + "):";

    private static final Pattern BEFORE_TEXT =
            Pattern.compile("(?<![\\w-])(?:" + TEXT_KEY + "|" + COMMAND + " *+\\{ *+[\\w-]++:) ++");

    /** A line after which the items or entries are texts. */
    private static final Pattern ABOVE_TEXTS =
            Pattern.compile("(?:.*[ .])?(?:(" + TEXT_KEY + ")|" + COMMAND + ") *+");

    private static final Pattern ITEM = Pattern.compile(" *+- ++");
    private static final Pattern ENTRY = Pattern.compile(" *+[\\w-]++: ++");
    private static final Pattern NEXT_KEY = Pattern.compile(", *+[\\w.-]++:(?: |$)");
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?\\d?[+-]?(?: +#.*)?");

    private static final int LONGEST_SHOWN = 80;

    private UnquotedText() {}

    /** The first text in a line that needs quotes; null if there is none. */
    static @Nullable YamlSyntaxError in(List<String> lines, int number) {
        if (number < 1 || number > lines.size()) {
            return null;
        }
        String line = lines.get(number - 1);
        int start = textStartUnderKey(lines, number);
        Matcher key = BEFORE_TEXT.matcher(line);
        if (start < 0 && key.find()) {
            start = key.end();
        }
        while (start >= 0) {
            String before = line.substring(0, start);
            boolean inBraces = count(before, '{') > count(before, '}');
            String rest = line.substring(start);
            String text = inBraces ? withinBraces(rest) : rest.stripTrailing();
            String cause = cause(text, inBraces);
            if (!cause.isEmpty()) {
                return new YamlSyntaxError(number, start + 1, advice(cause, text));
            }
            start = key.find(start + text.length()) ? key.end() : -1;
        }
        return null;
    }

    /** {@code put quotes around a text with a comma: "First, a read"}. */
    static String advice(String cause, String text) {
        String shown =
                text.length() > LONGEST_SHOWN ? text.substring(0, LONGEST_SHOWN) + "…" : text;
        return "put quotes around a text " + cause + ": " + TreeWriter.inQuotes(shown);
    }

    /** The beginning of a line's rest, up to the next key or the brace that ends the map. */
    static String withinBraces(String rest) {
        int quoted = SyntaxRepair.endOfQuotes(rest, 0);
        if (quoted > 0) {
            return rest.substring(0, quoted + 1);
        }
        Matcher next = NEXT_KEY.matcher(rest);
        int end = next.find() ? next.start() : rest.length();
        return rest.substring(0, Math.min(end, closingBracket(rest, 0))).stripTrailing();
    }

    /** Where the text begins if its key is in a line above; otherwise -1. */
    private static int textStartUnderKey(List<String> lines, int number) {
        String line = lines.get(number - 1);
        Matcher item = ITEM.matcher(line);
        boolean listed = item.lookingAt();
        int depth = line.length() - line.stripLeading().length();
        for (int i = number - 2; i >= 0; i--) {
            String above = lines.get(i);
            int indent = above.length() - above.stripLeading().length();
            boolean sibling = indent == depth && (!listed || ITEM.matcher(above).lookingAt());
            if (!above.isBlank() && indent <= depth && !sibling) {
                Matcher key = ABOVE_TEXTS.matcher(above);
                Matcher before = listed ? item : ENTRY.matcher(line);
                boolean texts = key.matches() && listed == (key.group(1) != null);
                return texts && before.lookingAt() ? before.end() : -1;
            }
        }
        return -1;
    }

    /** Why YAML cannot read a text; empty if it can, or if it may not be meant as a text. */
    private static String cause(String text, boolean inBraces) {
        if (text.isEmpty()) {
            return "";
        }
        char first = text.charAt(0);
        String begins = "that begins with " + first;
        if (first == '"' || first == '\'') {
            int end = text.indexOf(first, 1);
            boolean more = end > 0 && SyntaxRepair.endOfQuotes(text, 0) < 0 && !text.contains(": ");
            return inBraces && more ? begins : "";
        }
        if (first == '{' || first == '[') {
            int end = closingBracket(text, 1);
            String more = end < text.length() ? text.substring(end + 1).strip() : "";
            return more.isEmpty() || more.matches("[,;}\\] ]*+(?:#.*)?") ? "" : begins;
        }
        if (!inBraces && (first == '#' || BLOCK.matcher(text).matches())) {
            return "";
        }
        if ("*&!%@`|>#,".indexOf(first) >= 0 || text.startsWith("- ") || text.startsWith("? ")) {
            return begins;
        }
        if (!inBraces) {
            return "";
        }
        if (text.contains(" #")) {
            return "with a #";
        }
        if (text.contains(": ") || text.endsWith(":")) {
            return "with a colon (or a comma before a key)";
        }
        return text.contains("[") || text.contains("{") ? "with a bracket" : "";
    }

    /** The index of the first bracket that closes one from before an index, or else the length. */
    private static int closingBracket(String text, int from) {
        int open = 0;
        for (int i = from; i < text.length(); i++) {
            char character = text.charAt(i);
            open += character == '[' || character == '{' ? 1 : 0;
            if ((character == ']' || character == '}') && open-- == 0) {
                return i;
            }
        }
        return text.length();
    }

    private static long count(String text, char wanted) {
        return text.chars().filter(character -> character == wanted).count();
    }
}
