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
 * Statements of course texts, with the scenarios that test them. They are the table of
 * {@code docs/reference/textbooks.md} with the column "the text says", whose last column has the
 * result. The other tables there help only readers of particular texts.
 */
public final class TextbookClaims {
    private static final String FILE = "textbooks.md";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern EMPHASIS = Pattern.compile("[`*]|\\[([^]]*)]\\([^)]*\\)");

    private final List<Entry> entries;
    private final List<Saying> found = new ArrayList<>();
    private List<String> titles = List.of();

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
        markdown.lines().forEach(sayings::line);
        return List.copyOf(sayings.found);
    }

    private void line(String line) {
        if (!line.startsWith("|")) {
            titles = List.of();
            return;
        }
        List<String> cells = Arrays.stream(
                        line.substring(1).replaceFirst("\\|\\s*$", "").split("(?<!\\\\)\\|", -1))
                .map(String::strip)
                .toList();
        if (titles.isEmpty()) {
            titles = cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
        } else if (!cells.getFirst().startsWith("--")) {
            row(cells);
        }
    }

    private void row(List<String> cells) {
        int says = column("the text says");
        int run = column("run");
        if (says < 0 || run < 0 || cells.size() < titles.size()) {
            return;
        }
        List<Link> links = CODE.matcher(cells.get(run))
                .results()
                .flatMap((MatchResult code) -> links(List.of(code.group(1).split("\\s+", -1))))
                .distinct()
                .toList();
        if (!links.isEmpty()) {
            String result = cells.size() - 1 == run ? "" : cells.getLast();
            found.add(new Saying(plain(cells.get(says)), links, plain(result)));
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

    private int column(String title) {
        for (int i = 0; i < titles.size(); i++) {
            if (titles.get(i).startsWith(title)) {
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
