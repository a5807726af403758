package dev.anachron.load.yaml;

import dev.anachron.load.yaml.KeyPath.Role;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.text.SourcePosition;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * Reads YAML 1.2 into a {@link Tree}. The parser refuses features that could surprise readers of a
 * scenario: anchors, aliases, tags, duplicate keys and further documents.
 */
public final class TreeParser {
    /** The greatest number of characters. A usual scenario has one page. */
    public static final int LARGEST = 1_000_000;

    private static final int MAX_DEPTH = 40;
    private static final int KEYS_AT_MOST = 5_000;
    /** The greatest number of characters in a text, and in any other key or value. */
    private static final int LONGEST_TEXT = 100_000;

    private static final int LONGEST_WORD = 2_000;

    /** The part of a line that a message may look at. */
    private static final int MAX_LINE_REST = 200;

    /**
     * A {@code #} that YAML reads as a comment although it probably continues the text, as in
     * {@code request #3}.
     */
    private static final Pattern FALSE_COMMENT = Pattern.compile(" +#(?:[^\\s#]| \\d).*");

    /** A key that has no space after its colon, which has a message of its own. */
    private static final Pattern TIGHT_KEY = Pattern.compile("[\\w.-]+:\\S.*");

    private static final YAMLFactory FACTORY = YAMLFactory.builder().build();

    private final Origin origin;
    private final Problems problems;
    private final YAMLParser parser;

    /** The parser counts its offsets in code points. */
    private final int[] characters;

    /**
     * Whether a key or value has typographic look-alikes of YAML's syntax, so that parsing is
     * repeated after {@link SyntaxRepair}.
     */
    private boolean damaged;

    /**
     * Where a text comes from.
     *
     * @param fixed the place of all parts of an option's value; null for a file
     */
    private record Origin(String name, @Nullable SourcePosition fixed) {
        SourcePosition at(int line, int column) {
            return fixed != null
                    ? fixed
                    : new SourcePosition(name, Math.max(1, line), Math.max(1, column));
        }
    }

    private TreeParser(String text, Origin origin, Problems problems, YAMLParser parser) {
        this.origin = origin;
        this.problems = problems;
        this.parser = parser;
        this.characters = text.codePoints().toArray();
    }

    /** The tree of a file; null if there is a problem. */
    public static @Nullable Tree parse(YamlText source, Problems problems) {
        return parse(source.text(), new Origin(source.name(), null), KeyPath.TOP, problems);
    }

    /** The tree of a value that no user has typed. All its parts have the same place. */
    public static @Nullable Tree parseOption(
            String value, SourcePosition place, Problems problems) {
        return parse(value, new Origin(place.file(), place), KeyPath.EXACT, problems);
    }

    /** As {@link #parseOption}, for what a user gives as the value of a path. */
    public static @Nullable Tree parseTyped(
            String path, String value, SourcePosition place, Problems problems) {
        return parse(value, new Origin(place.file(), place), KeyPath.TOP.below(path), problems);
    }

    /** Reads the text as it is, and with repaired syntax only if it would be refused that way. */
    private static @Nullable Tree parse(
            String text, Origin origin, KeyPath keys, Problems problems) {
        if (text.length() > LARGEST) {
            problems.add(
                    origin.at(1, 1),
                    "the file has " + text.length() + " characters; expected at most " + LARGEST);
            return null;
        }
        Attempt attempt = attempt(text, origin, keys);
        String repaired = attempt.tree == null || attempt.damaged ? SyntaxRepair.plain(text) : text;
        if (!repaired.equals(text)) {
            attempt = attempt(repaired, origin, keys);
        }
        problems.addAll(attempt.problems);
        return attempt.tree;
    }

    private record Attempt(@Nullable Tree tree, boolean damaged, Problems problems) {}

    private static Attempt attempt(String text, Origin origin, KeyPath keys) {
        Problems problems = new Problems();
        if (!readable(text, origin, problems)) {
            return new Attempt(null, false, problems);
        }
        try (JsonParser parser =
                FACTORY.createParser(ObjectReadContext.empty(), new StringReader(text))) {
            TreeParser reader = new TreeParser(text, origin, problems, (YAMLParser) parser);
            Tree tree = reader.document(keys);
            return new Attempt(problems.isEmpty() ? tree : null, reader.damaged, problems);
        } catch (JacksonException e) {
            // Problems found before the syntax error are reported, too.
            report(e, text, origin, problems);
            return new Attempt(null, false, problems);
        }
    }

    /** Checks the characters, since the parser reports these without a place. */
    private static boolean readable(String text, Origin origin, Problems problems) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            if (!printable(character) && !(i == 0 && character == 0xFEFF)) {
                problems.add(
                        origin.at(line, column),
                        "the character " + Unicode.name(character)
                                + " is not allowed; expected printable text in UTF-8");
                return false;
            }
            line += character == '\n' ? 1 : 0;
            column = character == '\n' ? 1 : column + 1;
            i += Character.charCount(character);
        }
        return true;
    }

    private static boolean printable(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || Unicode.printable(character);
    }

    private static void report(JacksonException e, String text, Origin origin, Problems problems) {
        String message = String.valueOf(e.getOriginalMessage());
        YamlSyntaxError mistake = YamlSyntaxError.of(text, message);
        if (mistake != null) {
            problems.add(origin.at(mistake.line(), mistake.column()), mistake.text());
            return;
        }
        TokenStreamLocation location = e.getLocation();
        problems.add(
                location == null
                        ? origin.at(1, 1)
                        : origin.at(location.getLineNr(), location.getColumnNr()),
                "this is not YAML: " + message.lines().findFirst().orElse(""));
    }

    // Reading the tokens

    private @Nullable Tree document(KeyPath keys) {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return new Tree.Scalar(here(), null);
        }
        Tree tree = value(first, 0, keys);
        if (tree != null && parser.nextToken() != null) {
            problems.add(here(), "a second document starts here; expected one document in a file");
            return null;
        }
        return tree;
    }

    /** The value that starts at this token; null if reading cannot continue. */
    private @Nullable Tree value(JsonToken token, int depth, KeyPath keys) {
        SourcePosition place = here();
        if (depth > MAX_DEPTH) {
            problems.add(place, "nested too deeply; expected at most " + MAX_DEPTH + " levels");
            return null;
        }
        boolean single = token != JsonToken.START_OBJECT && token != JsonToken.START_ARRAY;
        if (single && keys.role() != Role.WORD && beginsWith("*&!")) {
            String text = writtenFrom(tokenStart());
            problems.add(place, UnquotedText.advice("that begins with " + text.charAt(0), text));
            return null;
        }
        refuseAliasTagOrAnchor(place);
        if (token == JsonToken.START_OBJECT) {
            return mapping(place, depth, keys);
        }
        if (token == JsonToken.START_ARRAY) {
            return items(place, depth, keys);
        }
        return scalar(place, token == JsonToken.VALUE_NULL ? "" : parser.getString(), keys);
    }

    private @Nullable Tree scalar(SourcePosition place, String written, KeyPath keys) {
        Role role = keys.role();
        if (!fits(place, written, role == Role.WORD ? LONGEST_WORD : LONGEST_TEXT)) {
            return null;
        }
        boolean quoted = isQuoted();
        boolean word = keys.isWord(written, quoted);
        boolean number = role == Role.VALUE
                && !quoted
                && Quantities.looksNumeric(SyntaxRepair.word(written));
        String text = word || number ? word(written) : written;
        if (!quoted && !word && !number) {
            checkUnquoted(place, text, keys);
        }
        refuseControls(place, text);
        return new Tree.Scalar(
                place,
                text.isEmpty() ? null : text,
                role == Role.VALUE && quoted && Quantities.looksNumeric(text));
    }

    /** The name or quantity at this token, as it was meant. */
    private String word(String written) {
        damaged |= !isQuoted() && SyntaxRepair.hasDamagedSyntax(written);
        return SyntaxRepair.word(written);
    }

    /** Gives a notice if a text without quotes is not what its author may have meant. */
    private void checkUnquoted(SourcePosition place, String text, KeyPath keys) {
        boolean opens = !text.isEmpty() && SyntaxRepair.isTypographicQuote(text.charAt(0));
        if (opens && text.chars().skip(1).noneMatch(SyntaxRepair::isTypographicQuote)) {
            damaged = true; // YAML has ended the text between its quotes
        } else if (opens
                && keys.role() == Role.VALUE
                && SyntaxRepair.isTypographicQuote(text.charAt(text.length() - 1))) {
            problems.notice(
                    place,
                    "the typographic quotes of " + Text.quoted(text)
                            + " are part of the value; to quote it, write \"");
        }
        String rest = restOfLine((int) parser.currentLocation().getCharOffset());
        // A question that is cut off lacks its question mark, which has a notice of its own.
        if (FALSE_COMMENT.matcher(rest).matches() && !keys.key().equals("question")) {
            problems.notice(
                    place,
                    Text.quoted(rest.strip()) + " is a comment; "
                            + UnquotedText.advice("with a #", (text + rest).strip()));
        }
    }

    private boolean fits(SourcePosition place, String text, int longest) {
        if (text.length() > longest) {
            problems.add(
                    place,
                    Text.quoted(text) + " has " + text.length() + " characters; expected at most "
                            + longest);
        }
        return text.length() <= longest;
    }

    private @Nullable Tree mapping(SourcePosition place, int depth, KeyPath keys) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        boolean braces = beginsWith("{");
        Tree lastText = null;
        int lastStart = 0;
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            SourcePosition keyPlace = here();
            if (!fits(keyPlace, parser.currentName(), LONGEST_WORD)) {
                return null;
            }
            if (entries.size() == KEYS_AT_MOST) {
                problems.add(
                        keyPlace, "too many keys in one map; expected at most " + KEYS_AT_MOST);
                return null;
            }
            String written = parser.currentName();
            String key = keys.equals(KeyPath.EXACT) ? written : word(written);
            if (lastText != null && continuesText(key)) {
                problems.add(
                        lastText.place(),
                        UnquotedText.advice("with a comma", writtenFrom(lastStart)));
                return null;
            }
            refuseControls(keyPlace, key);
            KeyPath below = keys.below(key);
            Tree value = value(parser.nextToken(), depth + 1, below);
            if (value == null) {
                return null;
            }
            boolean text = braces
                    && !keys.equals(KeyPath.EXACT)
                    && below.role() != Role.WORD
                    && value instanceof Tree.Scalar
                    && !value.isNothing()
                    && !isQuoted();
            lastText = text ? value : null;
            lastStart = tokenStart();
            Entry earlier = entries.putIfAbsent(key, new Entry(keyPlace, key, value));
            if (earlier != null) {
                problems.add(
                        keyPlace,
                        "the key " + Text.quoted(key) + " is given twice; it is at "
                                + earlier.place() + " already");
            }
        }
        return new Tree.Mapping(place, new ArrayList<>(entries.values()));
    }

    /** Whether the key at this token is rather what follows a comma in a text. */
    private boolean continuesText(String key) {
        String rest = restOfLine((int) parser.currentLocation().getCharOffset());
        // A path or the name of a link may have spaces, too.
        boolean words = !isQuoted() && key.contains(" ") && !key.matches(".*[.>→-].*");
        return !TIGHT_KEY.matcher(key).matches()
                && (words || !rest.stripLeading().startsWith(":"));
    }

    private @Nullable Tree items(SourcePosition place, int depth, KeyPath keys) {
        List<Tree> items = new ArrayList<>();
        JsonToken token = parser.nextToken();
        while (token != JsonToken.END_ARRAY) {
            Tree item = value(token, depth + 1, keys);
            if (item == null) {
                return null;
            }
            items.add(item);
            token = parser.nextToken();
        }
        return new Tree.Items(place, items);
    }

    private void refuseAliasTagOrAnchor(SourcePosition place) {
        if (parser.isCurrentAlias()) {
            problems.add(place, "aliases (*name) are not supported; write the value again");
        } else if (parser.getTypeId() != null) {
            problems.add(place, "tags (!name) are not supported; write the value alone");
        } else if (parser.getObjectId() != null) {
            problems.add(place, "anchors (&name) are not supported; write the value alone");
        }
    }

    /** Refuses control characters, which a quoted text can contain as escapes. */
    private void refuseControls(SourcePosition place, String text) {
        text.codePoints()
                .filter(character -> !printable(character) || character == '\r')
                .findFirst()
                .ifPresent(character -> problems.add(
                        place,
                        "the character " + Unicode.name(character)
                                + " is not allowed; expected printable text"));
    }

    private SourcePosition here() {
        TokenStreamLocation location = parser.currentTokenLocation();
        return origin.at(location.getLineNr(), location.getColumnNr());
    }

    // The characters of the source, for what the tokens do not tell

    private int tokenStart() {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    private boolean beginsWith(String signs) {
        int start = tokenStart();
        return start >= 0 && start < characters.length && signs.indexOf(characters[start]) >= 0;
    }

    /** Whether the value at this token is in quotes or is a block of lines. */
    private boolean isQuoted() {
        return beginsWith("\"'|>");
    }

    private String restOfLine(int offset) {
        StringBuilder rest = new StringBuilder();
        int end = Math.min(characters.length, offset + MAX_LINE_REST);
        for (int i = Math.max(0, offset); i < end; i++) {
            if (characters[i] == '\n' || characters[i] == '\r') {
                break;
            }
            rest.appendCodePoint(characters[i]);
        }
        return rest.toString();
    }

    /** The text that its author probably meant to begin at an offset. */
    private String writtenFrom(int offset) {
        return UnquotedText.withinBraces(restOfLine(offset));
    }
}
