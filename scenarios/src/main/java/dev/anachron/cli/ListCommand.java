package dev.anachron.cli;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.library.Library;
import dev.anachron.load.Heading;
import dev.anachron.load.Nearest;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code anachron list}: lists the catalogue. */
@Command(name = "list", description = "Lists the scenarios of the catalogue.")
final class ListCommand implements Callable<Integer> {
    @Option(names = "--tag", paramLabel = "T", description = "Only scenarios with this tag.")
    @Nullable
    String tag;

    @Option(names = "--json", description = "Print a JSON array.")
    boolean json;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() {
        List<Heading> all = new Library().headings();
        String wanted = tag == null ? null : tag.strip();
        List<Heading> found = all.stream()
                .filter(scenario -> wanted == null
                        || scenario.tags().stream().anyMatch(wanted::equalsIgnoreCase))
                .toList();
        if (found.isEmpty()) {
            List<String> tags = all.stream()
                    .flatMap(scenario -> scenario.tags().stream())
                    .distinct()
                    .sorted()
                    .toList();
            String hint = Nearest.hint(String.valueOf(wanted), tags);
            spec.commandLine()
                    .getErr()
                    .println("no scenario has the tag '" + wanted + "'"
                            + (hint.isEmpty() ? "; 'anachron list' shows all tags" : hint));
        }
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(Array.of(found));
        } else {
            table(found, Terminal.of(spec.commandLine()));
        }
        return Exit.OK;
    }

    private static void table(List<Heading> found, Terminal terminal) {
        int width = found.stream().mapToInt(s -> s.name().length()).max().orElse(0);
        for (Heading scenario : found) {
            String gap = " ".repeat(width - scenario.name().length() + 2);
            terminal.out()
                    .println(terminal.bold(scenario.name())
                            + gap
                            + scenario.question()
                            + terminal.faint("  [" + String.join(", ", scenario.tags()) + "]"));
        }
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
