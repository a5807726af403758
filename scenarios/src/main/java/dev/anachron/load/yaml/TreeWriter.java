package dev.anachron.load.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link Tree} as YAML that gives the same tree when it is read. Short parts are on one
 * line, and values have the user's notation.
 */
public final class TreeWriter {
    private static final int WIDTH = 96;
    private static final Pattern PLAIN =
            Pattern.compile("(?:[A-Za-z0-9_/+.]|-(?=[A-Za-z0-9]))[A-Za-z0-9_/+%.\\->→ ]*");

    private final StringBuilder out = new StringBuilder();

    private TreeWriter() {}

    public static String write(Tree.Mapping tree) {
        TreeWriter writer = new TreeWriter();
        writer.writeMapping(tree, 0);
        return writer.out.toString();
    }

    /**
     * The text with this top-level entry in the place of the lines of its key, or else at its end.
     */
    public static String withSection(String text, Tree.Entry section) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int start = 0;
        while (start < lines.size() && !lines.get(start).startsWith(section.key() + ":")) {
            start++;
        }
        int end = Math.min(start + 1, lines.size());
        for (int i = end; i < lines.size() && !lines.get(i).matches("\\w.*"); i++) {
            end = lines.get(i).isBlank() || lines.get(i).startsWith("#") ? end : i + 1;
        }
        lines.subList(start, end).clear();
        lines.add(
                start,
                write(new Tree.Mapping(section.place(), List.of(section))).stripTrailing());
        return String.join("\n", lines) + "\n";
    }

    /** The tree on one line, for lists of changes: {@code { drift: -20% }}. */
    public static String flow(Tree tree) {
        return switch (tree) {
            case Tree.Mapping mapping when mapping.entries().isEmpty() -> "{}";
            case Tree.Mapping mapping ->
                mapping.entries().stream()
                        .map(entry -> quoted(entry.key()) + ": " + flow(entry.value()))
                        .collect(Collectors.joining(", ", "{ ", " }"));
            case Tree.Items list ->
                list.items().stream()
                        .map(TreeWriter::flow)
                        .collect(Collectors.joining(", ", "[", "]"));
            case Tree.Scalar scalar -> {
                String text = scalar.text();
                yield text == null ? "null" : scalar.quotedNumber() ? inQuotes(text) : quoted(text);
            }
        };
    }

    private void writeMapping(Tree.Mapping mapping, int indent) {
        for (Tree.Entry entry : mapping.entries()) {
            out.append(" ".repeat(indent)).append(quoted(entry.key())).append(':');
            writeValue(entry.value(), indent);
        }
    }

    private void writeValue(Tree value, int indent) {
        switch (value) {
            case Tree.Scalar scalar
            when asBlock(scalar.text()) -> writeBlock(String.valueOf(scalar.text()), indent + 2);
            case Tree.Mapping map
            when !onOneLine(map, indent) -> {
                out.append('\n');
                writeMapping(map, indent + 2);
            }
            case Tree.Items list
            when !onOneLine(list, indent) -> {
                out.append('\n');
                items(list.items(), indent + 2);
            }
            default -> out.append(' ').append(flow(value)).append('\n');
        }
    }

    private void items(List<Tree> items, int indent) {
        for (Tree item : items) {
            out.append(" ".repeat(indent)).append('-');
            if (item instanceof Tree.Mapping map
                    && flow(item).length() + indent + 2 > WIDTH
                    && !map.entries().isEmpty()) {
                int start = out.length() - 1;
                writeMapping(map, indent + 2);
                // The first key is on the line of its dash.
                out.delete(start + 1, start + indent + 2);
            } else {
                out.append(' ').append(flow(item)).append('\n');
            }
        }
    }

    /**
     * Whether a value is written on one line. At the top level, only maps and lists of single
     * values are; below, everything short.
     */
    private static boolean onOneLine(Tree value, int indent) {
        boolean empty = value instanceof Tree.Items list
                ? list.items().isEmpty()
                : Tree.entriesOf(value).isEmpty();
        boolean simple = Tree.itemsOf(value).stream().allMatch(Tree.Scalar.class::isInstance);
        return empty || ((indent > 0 || simple) && flow(value).length() + indent + 24 <= WIDTH);
    }

    private void writeBlock(String text, int indent) {
        out.append(text.endsWith("\n") ? " |\n" : " |-\n");
        text.lines().forEach(line -> {
            out.append(line.isEmpty() ? "" : " ".repeat(indent) + line).append('\n');
        });
    }

    /**
     * Whether a text is written as a block of lines. Text with unusual characters is quoted
     * instead.
     */
    private static boolean asBlock(@Nullable String text) {
        return text != null
                && text.indexOf('\n') > 0
                && !text.endsWith("\n\n")
                && text.chars().allMatch(sign -> sign == '\n' || Unicode.printable(sign))
                && text.lines().allMatch(line -> line.isEmpty() || line.equals(line.strip()));
    }

    /** The text as it is if YAML allows it, otherwise in double quotes. */
    private static String quoted(String text) {
        boolean plain = PLAIN.matcher(text).matches()
                && !text.toLowerCase(Locale.ROOT).equals("null")
                && !text.endsWith(" ")
                && !text.contains("  ")
                && !text.startsWith("...")
                && !text.startsWith("---");
        return plain ? text : inQuotes(text);
    }

    static String inQuotes(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(character -> {
            switch (character) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                default -> quoted.appendCodePoint(character);
            }
        });
        return quoted.append('"').toString();
    }
}
