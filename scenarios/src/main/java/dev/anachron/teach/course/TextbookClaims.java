package dev.anachron.teach.course;

import dev.anachron.page.SiteView.Entry;
import dev.anachron.page.SiteView.Link;
import dev.anachron.page.SiteView.Saying;
import dev.anachron.text.Resources;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads statements of textbooks, and the scenarios that test them, from {@code
 * docs/reference/textbooks.md}, for the site's index. It takes only the table with the column "the
 * text says", whose last column has the result.
 */
public final class TextbookClaims {
    private static final String FILE = "textbooks.md";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern EMPHASIS = Pattern.compile("[`*]|\\[([^]]*)]\\([^)]*\\)");

    private final List<Entry> entries;
    private final List<Saying> found = new ArrayList<>();
    private List<String> columnTitles = List.of();

    private TextbookClaims(List<Entry> entries) {
        this.entries = entries;
    }

    /** The statements about scenarios of the site. */
    static List<Saying> about(List<Entry> entries) {
        return in(Resources.text(Courses.class, FILE), entries);
    }

    /** The statements in a Markdown page. */
    public static List<Saying> in(String markdown, List<Entry> entries) {
        TextbookClaims sayings = new TextbookClaims(entries);
        markdown.lines().forEach(sayings::readLine);
        return List.copyOf(sayings.found);
    }

    private void readLine(String line) {
        if (!line.startsWith("|")) {
            columnTitles = List.of();
            return;
        }
        List<String> cells = Arrays.stream(
                        line.substring(1).replaceFirst("\\|\\s*$", "").split("(?<!\\\\)\\|", -1))
                .map(String::strip)
                .toList();
        if (columnTitles.isEmpty()) {
            columnTitles =
                    cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
        } else if (!cells.getFirst().startsWith("--")) {
            readRow(cells);
        }
    }

    private void readRow(List<String> cells) {
        int claimColumn = columnIndex("the text says");
        int runColumn = columnIndex("run");
        if (claimColumn < 0 || runColumn < 0 || cells.size() < columnTitles.size()) {
            return;
        }
        List<Link> links = CODE.matcher(cells.get(runColumn))
                .results()
                .flatMap((MatchResult code) -> links(List.of(code.group(1).split("\\s+", -1))))
                .distinct()
                .toList();
        if (!links.isEmpty()) {
            String result = cells.size() - 1 == runColumn ? "" : cells.getLast();
            found.add(new Saying(plain(cells.get(claimColumn)), links, plain(result)));
        }
    }

    /** What a command shows: the variants that it names, or a whole scenario. */
    private Stream<Link> links(List<String> command) {
        List<String> variants = new ArrayList<>();
        List<Entry> scenarios = new ArrayList<>();
        for (int i = 0; i < command.size(); i++) {
            String word = command.get(i);
            if (i > 0 && command.get(i - 1).equals("--variant")) {
                variants.add(word);
            } else {
                entries.stream().filter(entry -> entry.name().equals(word)).forEach(scenarios::add);
            }
        }
        return scenarios.stream()
                .flatMap(entry -> variants.isEmpty()
                        ? Stream.of(new Link(entry.name(), entry.file()))
                        : variants.stream().map(entry::link));
    }

    private int columnIndex(String title) {
        for (int i = 0; i < columnTitles.size(); i++) {
            if (columnTitles.get(i).startsWith(title)) {
                return i;
            }
        }
        return -1;
    }

    /** The text without Markdown's marks. */
    private static String plain(String text) {
        return EMPHASIS.matcher(text)
                .replaceAll(mark ->
                        mark.group(1) == null ? "" : Matcher.quoteReplacement(mark.group(1)))
                .strip();
    }
}
