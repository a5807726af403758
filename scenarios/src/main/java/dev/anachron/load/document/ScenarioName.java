package dev.anachron.load.document;

import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.YamlText;

import java.util.List;

/** Makes a name for folders, links and commands from any name of a scenario. */
public final class ScenarioName {
    /** Leaves room for a hash, and for the endings that searches add. */
    private static final int MAX_LENGTH = 60;

    /**
     * Letters and their spellings in ASCII; a table, since the engine for browsers must give the
     * same name.
     */
    private static final List<String> SPELLINGS =
            List.of(("äæ:ae öœø:oe ü:ue ß:ss þ:th \u0308:e àáâãåāăą:a çćč:c ďđð:d èéêëēėęě:e ğ:g"
                            + " ìíîïīı:i łľ:l ñńň:n òóôõōő:o ř:r śşšș:s ţťț:t ùúûūůű:u ýÿ:y źżž:z")
                    .split(" "));

    private ScenarioName() {}

    /** The safe name of a file, without its folder and extension. */
    public static String ofFile(String path) {
        return safe(baseName(path));
    }

    private static String baseName(String path) {
        String file = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        int dot = file.lastIndexOf('.');
        return dot > 0 ? file.substring(0, dot) : file;
    }

    /** {@code Uebung-3} for {@code Übung 3}. A safe name stays as it is. */
    public static String safe(String written) {
        if (NameFormats.isTitle(written)) {
            return written;
        }
        StringBuilder spelt = new StringBuilder();
        boolean lostLetters = false;
        for (int i = 0; i < written.length(); i++) {
            char character = written.charAt(i);
            String spelling = spelling(character);
            lostLetters |= spelling.equals("-") && Character.isLetterOrDigit(character);
            spelt.append(spelling);
        }
        String name = trimmed(spelt.toString().replaceAll("[^A-Za-z0-9._]+", "-"));
        if (!lostLetters && !name.isEmpty() && name.length() <= MAX_LENGTH) {
            return name;
        }
        // The hash keeps the results of scenarios apart whose names differ only in the lost part.
        return (name.isEmpty()
                        ? "scenario"
                        : trimmed(name.substring(0, Math.min(name.length(), MAX_LENGTH))))
                + "-"
                + Integer.toString(written.hashCode() & Integer.MAX_VALUE, Character.MAX_RADIX);
    }

    /** The name in a scenario's text or of its file, if it is the one behind this safe name. */
    public static String asWritten(YamlText source, String safeName) {
        Tree root = TreeParser.parse(source, new Problems());
        String written =
                root instanceof Tree.Mapping mapping ? mapping.text("name").strip() : "";
        String name = written.isEmpty() ? baseName(source.name()) : written;
        return safe(name).equals(safeName) ? name : safeName;
    }

    private static String trimmed(String name) {
        int begin = 0;
        int end = name.length();
        while (begin < end && !Character.isLetterOrDigit(name.charAt(begin))) {
            begin++;
        }
        while (begin < end && !Character.isLetterOrDigit(name.charAt(end - 1))) {
            end--;
        }
        return name.substring(begin, end);
    }

    private static String spelling(char letter) {
        if (letter < 0x80) {
            return String.valueOf(letter);
        }
        char small = Character.toLowerCase(letter);
        for (String row : SPELLINGS) {
            int colon = row.indexOf(':');
            if (row.lastIndexOf(small, colon) >= 0) {
                char first = row.charAt(colon + 1);
                return (small == letter ? first : Character.toUpperCase(first))
                        + row.substring(colon + 2);
            }
        }
        return Character.getType(letter) == Character.NON_SPACING_MARK ? "" : "-";
    }
}
