package dev.anachron.cli.scenario;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.library.CatalogueSearch;
import dev.anachron.library.Library;
import dev.anachron.load.Heading;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.teach.course.Courses;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron list}: lists the catalogue. */
@Command(name = "list", description = "Lists the scenarios of the catalogue, or searches them.")
public final class ListCommand extends Subcommand {
    private static final int FIRST_LESSONS = 3;

    @Parameters(
            paramLabel = "WORD",
            description =
                    "Search names, questions, tags and stories for these words, for example: split"
                            + " brain. The best match comes first, and need not have every word.")
    List<String> words = new ArrayList<>();

    @Option(names = "--tag", paramLabel = "T", description = "Only scenarios with this tag.")
    @Nullable
    String tag;

    @Option(names = "--json", description = "Print a JSON array.")
    boolean json;

    @Override
    public Integer call() throws InvalidScenarioException {
        Library library = new Library();
        List<Heading> all = library.headings();
        List<Heading> tagged = tagged(all);
        String query = String.join(" ", words);
        List<Heading> found = CatalogueSearch.find(query, tagged);
        Terminal terminal = terminal();
        if (tag != null && tagged.isEmpty()) {
            terminal.err().println("no scenario has the tag " + hinted(tag.strip(), all));
        } else if (found.isEmpty()) {
            terminal.err().println("no scenario matches " + hinted(query, tagged));
        }
        boolean whole = tag == null && words.isEmpty();
        if (json) {
            line(Array.of(found));
        } else {
            table(found, !whole, terminal);
            if (whole) {
                start(library.names(), terminal);
            }
        }
        return Exit.OK;
    }

    private List<Heading> tagged(List<Heading> all) {
        String wanted = tag == null ? null : tag.strip();
        return all.stream()
                .filter(scenario -> wanted == null
                        || scenario.tags().stream().anyMatch(wanted::equalsIgnoreCase))
                .toList();
    }

    /** A word that found nothing, with the nearest tag. */
    private static String hinted(String word, List<Heading> among) {
        List<String> tags = among.stream()
                .flatMap(scenario -> scenario.tags().stream())
                .distinct()
                .sorted()
                .toList();
        String hint = Nearest.hint(word, tags);
        return "'" + word + "'" + (hint.isEmpty() ? "; 'anachron list' shows all scenarios" : hint);
    }

    private static void table(List<Heading> found, boolean withTags, Terminal terminal) {
        List<List<String>> rows = new ArrayList<>();
        for (Heading scenario : found) {
            rows.add(List.of(terminal.bold(scenario.name()), scenario.question()));
            if (withTags) {
                rows.add(List.of(
                        "", terminal.faint("[" + String.join(", ", scenario.tags()) + "]")));
            }
        }
        Layout.wrapping(terminal).table(rows);
    }

    /** The starting point comes last, where it stays on the screen. */
    private static void start(List<String> names, Terminal terminal)
            throws InvalidScenarioException {
        Layout layout = Layout.wrapping(terminal);
        layout.line("");
        layout.line(names.size()
                + " scenarios. Search them with words, for example: anachron list lease");
        layout.line("Start with the first lessons of the course:");
        Courses.shipped(names).lessons().stream()
                .limit(FIRST_LESSONS)
                .forEach(lesson -> layout.line("  anachron run " + lesson.scenario()));
    }

    /** A class of its own, so that only {@code --json} loads Jackson. */
    private static final class Array {
        static String of(List<Heading> found) {
            JsonArray array = new JsonArray();
            for (Heading scenario : found) {
                JsonObject one = array.addObject();
                one.put("name", scenario.name());
                one.put("question", scenario.question());
                JsonArray tags = one.putArray("tags");
                scenario.tags().forEach(tags::add);
            }
            return array.line();
        }
    }
}
