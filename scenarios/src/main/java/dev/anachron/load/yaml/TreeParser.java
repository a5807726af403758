package dev.anachron.load.yaml;

import dev.anachron.load.Source;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.text.Garbled;
import dev.anachron.text.Lookalikes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * Reads YAML 1.2 into a {@link Tree}. It refuses features that could surprise readers of a
 * scenario: anchors, aliases, tags, duplicate keys and further documents.
 */
public final class TreeParser {
    /** The greatest number of characters. A usual scenario has one page. */
    public static final int LARGEST = 1_000_000;

    private static final int DEEPEST = 40;
    /** Keys with text for readers, which keeps every character. */
    private static final List<String> PROSE = List.of("question", "story", "base-story", "source");

    private static final YAMLFactory FACTORY = YAMLFactory.builder().build();

    private final Source source;
    private final @Nullable Place fixed;
    private final Problems problems;
    private final YAMLParser parser;

    private TreeParser(Source source, @Nullable Place fixed, Problems problems, YAMLParser parser) {
        this.source = source;
        this.fixed = fixed;
        this.problems = problems;
        this.parser = parser;
    }

    /** The tree of a file; null if there is a problem. */
    public static @Nullable Tree parse(Source source, Problems problems) {
        return parse(source, null, false, problems);
    }

    /** The tree of a value on the command line. All its parts have the same place. */
    public static @Nullable Tree parseOption(String value, Place place, Problems problems) {
        return parse(new Source(place.file(), value), place, true, problems);
    }

    /**
     * The tree of a value that was typed or copied from a page. Text for readers stays as it is.
     */
    public static @Nullable Tree parseTyped(
            String path, String value, Place place, Problems problems) {
        return parse(new Source(place.file(), value), place, isProse(path), problems);
    }

    /** Whether the last key of the path has text for readers. */
    private static boolean isProse(String path) {
        return PROSE.contains(path.substring(path.lastIndexOf('.') + 1));
    }

    private static @Nullable Tree parse(
            Source given, @Nullable Place fixed, boolean exact, Problems problems) {
        String text = exact ? given.text() : Typing.plain(given.text());
        Source source = new Source(given.name(), text, given.file());
        if (!readable(source, fixed, problems)) {
            return null;
        }
        Problems own = new Problems();
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), source.text())) {
            Tree tree = new TreeParser(source, fixed, own, (YAMLParser) parser).document(exact);
            problems.addAll(own);
            return own.isEmpty() ? tree : null;
        } catch (JacksonException e) {
            // Problems found before the syntax error are reported, too.
            problems.addAll(own);
            report(e, source, fixed, problems);
            return null;
        }
    }

    /** Checks the size and the characters, since the parser reports these without a place. */
    private static boolean readable(Source source, @Nullable Place fixed, Problems problems) {
        String text = source.text();
        if (text.length() > LARGEST) {
            Place start = fixed != null ? fixed : new Place(source.name(), 1, 1);
            problems.add(
                    start,
                    "the file has " + text.length() + " characters; expected at most " + LARGEST);
            return false;
        }
        int line = 1;
        int column = 1;
        boolean intact = true; // one notice is enough for all garbled characters
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            if (!printable(character) && !(i == 0 && character == 0xFEFF)) {
                Place place = fixed != null ? fixed : new Place(source.name(), line, column);
                problems.add(
                        place,
                        "the character " + Unicode.name(character)
                                + " is not allowed; expected printable text in UTF-8"
                                + (character == 0
                                        ? "; was UTF-16 appended, as PowerShell's >> does?"
                                        : ""));
                return false;
            }
            String garbled = intact && character >= 0x80 ? Garbled.at(text, i) : "";
            if (!garbled.isEmpty()) {
                Place place = fixed != null ? fixed : new Place(source.name(), line, column);
                problems.notice(
                        place,
                        "'" + garbled + "' was '" + Garbled.original(garbled)
                                + "' before the file was read in one encoding and saved in another");
                intact = false;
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

    private static void report(
            JacksonException e, Source source, @Nullable Place fixed, Problems problems) {
        String message = String.valueOf(e.getOriginalMessage());
        YamlSyntaxError mistake = YamlSyntaxError.of(source.text(), message);
        TokenStreamLocation location = e.getLocation();
        int line = mistake != null ? mistake.line() : location == null ? 1 : location.getLineNr();
        int column =
                mistake != null ? mistake.column() : location == null ? 1 : location.getColumnNr();
        Place place = fixed != null
                ? fixed
                : new Place(source.name(), Math.max(1, line), Math.max(1, column));
        problems.add(
                place,
                mistake != null
                        ? mistake.text()
                        : "this is not YAML: " + message.lines().findFirst().orElse(""));
    }

    // Reading the tokens

    private @Nullable Tree document(boolean exact) {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return new Tree.Scalar(here(), null);
        }
        Tree tree = value(first, 0, exact);
        if (tree != null && parser.nextToken() != null) {
            problems.add(here(), "a second document starts here; expected one document in a file");
            return null;
        }
        return tree;
    }

    /** The value that starts at this token; null if reading cannot continue. */
    private @Nullable Tree value(JsonToken token, int depth, boolean exact) {
        Place place = here();
        if (depth > DEEPEST) {
            problems.add(place, "nested too deeply; expected at most " + DEEPEST + " levels");
            return null;
        }
        refuseSpecialities(place);
        if (token == JsonToken.START_OBJECT) {
            return mapping(place, depth, exact);
        }
        if (token == JsonToken.START_ARRAY) {
            return items(place, depth, exact);
        }
        if (token == JsonToken.VALUE_NULL) {
            return new Tree.Scalar(place, null);
        }
        String text = exact ? parser.getString() : Lookalikes.meant(parser.getString());
        refuseControls(place, text);
        // Between commas, the parser reports an empty value as an empty text.
        return new Tree.Scalar(place, text.isEmpty() ? null : text);
    }

    private @Nullable Tree mapping(Place place, int depth, boolean exact) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            Place keyPlace = here();
            String key = exact ? parser.currentName() : Lookalikes.meant(parser.currentName());
            refuseControls(keyPlace, key);
            Tree value = value(parser.nextToken(), depth + 1, exact || PROSE.contains(key));
            if (value == null) {
                return null;
            }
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

    private @Nullable Tree items(Place place, int depth, boolean exact) {
        List<Tree> items = new ArrayList<>();
        JsonToken token = parser.nextToken();
        while (token != JsonToken.END_ARRAY) {
            Tree item = value(token, depth + 1, exact);
            if (item == null) {
                return null;
            }
            items.add(item);
            token = parser.nextToken();
        }
        return new Tree.Items(place, items);
    }

    private void refuseSpecialities(Place place) {
        if (parser.isCurrentAlias()) {
            problems.add(place, "aliases (*name) are not supported; write the value again");
        } else if (parser.getTypeId() != null) {
            problems.add(place, "tags (!name) are not supported; write the value alone");
        } else if (parser.getObjectId() != null) {
            problems.add(place, "anchors (&name) are not supported; write the value alone");
        }
    }

    /** Refuses control characters, which a quoted text can contain as escapes. */
    private void refuseControls(Place place, String text) {
        text.codePoints()
                .filter(character -> !printable(character) || character == '\r')
                .findFirst()
                .ifPresent(character -> problems.add(
                        place,
                        "the character " + Unicode.name(character)
                                + " is not allowed; expected printable text"));
    }

    private Place here() {
        if (fixed != null) {
            return fixed;
        }
        TokenStreamLocation location = parser.currentTokenLocation();
        return new Place(
                source.name(),
                Math.max(1, location.getLineNr()),
                Math.max(1, location.getColumnNr()));
    }
}
