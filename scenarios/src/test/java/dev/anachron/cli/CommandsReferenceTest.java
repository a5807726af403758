package dev.anachron.cli;

import dev.anachron.docs.Generated;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code docs/reference/commands.md} is made from the commands' own help. */
class CommandsReferenceTest {
    /** What every command has. */
    private static final List<String> COMMON = List.of("--help", "--version", "--debug", "--with");

    /** The arguments that name a scenario: other commands have them, too. */
    private final List<String> ofRun = new ArrayList<>();

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageIsWhatTheHelpSays() throws IOException {
        CommandLine all = Main.commandLine();
        page.append("""
                # Commands

                `./anachron COMMAND --help` prints the same. Every command has

                - `--with JAR`: scenarios can name the protocols in this jar, folder of classes or Java file, too, or run
                  this program as nodes ([guide](../guide/own-protocol.md)); may be given more than once.
                - `--with-argument WORD`: an argument for the program that `--with` names; may be given more than once.
                - `--debug`: prints a stack trace when Anachron itself fails.
                - `--help` and `--version`.

                ## Exit codes

                | code | meaning |
                |---|---|
                """);
        String footer = String.join(" ", all.getCommandSpec().usageMessage().footer())
                .replaceAll(" +", " ")
                .strip();
        for (String code : footer.split(" (?=\\d+ )")) {
            String[] words = code.split(" ", 2);
            page.append("| " + words[0] + " | " + words[1] + " |\n");
        }
        all.getSubcommands().forEach(this::command);
        Generated.check("commands.md", page.toString());
    }

    private void command(String name, CommandLine command) {
        var spec = command.getCommandSpec();
        page.append("\n## `" + name + "`\n\n" + text(spec.usageMessage().description()) + "\n");
        List<String> rows = new ArrayList<>();
        for (PositionalParamSpec one : spec.positionalParameters()) {
            rows.add(row(one.paramLabel(), one.description()));
        }
        for (OptionSpec option :
                spec.options().stream().filter(one -> !one.hidden()).toList()) {
            if (!COMMON.contains(option.longestName())) {
                boolean flag = option.arity().max() == 0;
                String label = flag ? "" : " " + option.paramLabel();
                rows.add(row(option.longestName() + label, option.description()));
            }
        }
        if (name.equals("run")) {
            ofRun.addAll(rows.subList(0, 4));
        } else if (rows.containsAll(ofRun)) {
            rows.removeAll(ofRun);
            page.append(
                    "Takes `SCENARIO`, `--seed`, `--variant` and `--set` like [`run`](#run).\n");
        }
        if (!rows.isEmpty()) {
            page.append("\n| argument | meaning |\n|---|---|\n").append(String.join("", rows));
        }
    }

    private static String row(String argument, String[] description) {
        return "| `" + argument + "` | " + text(description).replace("|", "\\|") + " |\n";
    }

    private static String text(String[] lines) {
        return List.of(lines).stream()
                .map(line -> line.replace("%n", " ").replace("%%", "%"))
                .collect(Collectors.joining(" "))
                .strip();
    }
}
