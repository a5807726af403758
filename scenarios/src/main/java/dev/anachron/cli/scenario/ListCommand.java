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
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron list}: lists the catalogue. */
@Command(name = "list", description = "Lists the scenarios of the catalogue, or searches them.")
public final class ListCommand extends Subcommand {
    private static final List<String> FOR_BEGINNERS = List.of(
            "dethroned-leader",
            "monotonic-reads",
            "cap-partition",
            "quorum-overlap",
            "figure-seven");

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
            terminal.remark("no scenario has the tag " + hinted(tag.strip(), all));
        } else if (found.isEmpty()) {
            terminal.remark("no scenario matches " + hinted(query, tagged));
        } else {
            CatalogueSearch.unmatched(query, tagged)
                    .forEach(word -> terminal.remark("no scenario has the word '" + word
                            + "'; these match the other words"));
        }
        boolean whole = tag == null && words.isEmpty();
        if (json) {
            line(json(found));
        } else if (whole) {
            byTopic(library, all, terminal);
        } else {
            table(found, true, terminal);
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

    /** Prints the whole catalogue. Its headings end with a colon, which tells them from names. */
    private static void byTopic(Library library, List<Heading> all, Terminal terminal) {
        Layout layout = Layout.wrapping(terminal);
        layout.line("Start with:");
        List<Heading> first = FOR_BEGINNERS.stream()
                .flatMap(name -> all.stream().filter(heading -> heading.name().equals(name)))
                .toList();
        table(first, false, terminal);
        all.stream()
                .filter(heading -> !FOR_BEGINNERS.contains(heading.name()))
                .collect(Collectors.groupingBy(
                        heading -> library.topic(heading.name()),
                        TreeMap::new,
                        Collectors.toList()))
                .forEach((topic, scenarios) -> {
                    layout.line("");
                    layout.line("Topic " + topic + ":");
                    table(scenarios, false, terminal);
                });
        layout.line("");
        layout.line(all.size()
                + " scenarios. Search them with words, for example: anachron list lease");
        layout.line("To begin: anachron run " + FOR_BEGINNERS.getFirst());
    }

    private static String json(List<Heading> found) {
        JsonArray array = new JsonArray();
        for (Heading scenario : found) {
            JsonObject object = array.addObject()
                    .put("name", scenario.name())
                    .put("question", scenario.question());
            scenario.tags().forEach(object.putArray("tags")::add);
        }
        return array.line();
    }
}
