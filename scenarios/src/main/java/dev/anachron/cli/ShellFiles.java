package dev.anachron.cli;

import dev.anachron.library.Library;
import dev.anachron.run.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Creates the man page and the completion for Bash from the commands' own help. The build puts them
 * into the packages.
 */
public final class ShellFiles {
    private static final String SCENARIO = "SCENARIO";

    private ShellFiles() {}

    /** Writes both files into the folder that is the only argument. */
    public static void main(String[] folder) throws IOException {
        Path out = Files.createDirectories(Path.of(folder[0]));
        Files.writeString(out.resolve("anachron.1"), manPage(Main.commandLine()));
        Files.writeString(out.resolve("anachron"), completion());
    }

    /**
     * Every parameter that takes a scenario completes the names of the catalogue, or else files.
     */
    public static String completion() {
        CommandLine all = Main.commandLine();
        List<String> names = new Library().names();
        for (CommandLine command : all.getSubcommands().values()) {
            CommandSpec spec = command.getCommandSpec();
            for (PositionalParamSpec parameter : List.copyOf(spec.positionalParameters())) {
                if (parameter.paramLabel().equals(SCENARIO)) {
                    spec.remove(parameter)
                            .addPositional(parameter.toBuilder()
                                    .completionCandidates(names)
                                    .build());
                }
            }
        }
        // picocli switches off Bash's own completion of files, which is needed if no name fits.
        String candidates = "\"${" + SCENARIO + "_pos_param_args[@]}\" )";
        return AutoComplete.bash("anachron", all)
                .replace(
                        candidates,
                        candidates + "; type compopt &>/dev/null && compopt -o default");
    }

    static String manPage(CommandLine all) {
        StringBuilder page = new StringBuilder();
        page.append(".TH ANACHRON 1 \"\" \"Anachron ")
                .append(Version.number())
                .append(
                        "\"\n.SH NAME\nanachron \\- simulate replicated stores and judge their consistency\n")
                .append(".SH SYNOPSIS\n.B anachron\nCOMMAND [ARGUMENTS]\n.SH DESCRIPTION\n")
                .append(
                        "Runs scenarios on replicated stores in virtual time, breaks network, processes, disks and\n")
                .append(
                        "clocks on purpose, and reports which consistency promises held. Start with\n")
                .append(".BR \"anachron run dethroned-leader\" .\n")
                .append(".SH COMMANDS\n");
        verbatim(all, page);
        for (Map.Entry<String, CommandLine> subcommand : all.getSubcommands().entrySet()) {
            page.append(".SS ").append(subcommand.getKey()).append('\n');
            verbatim(subcommand.getValue(), page);
        }
        return page.append(
                        ".SH ENVIRONMENT\n.TP\n.B ANACHRON_JAVA_HOME\nThe Java to use, instead of the newest one found.\n")
                .append(".TP\n.B ANACHRON_JAVA_OPTS\nMore options for Java, such as \\-Xmx8g.\n")
                .toString();
    }

    /**
     * Adds a text as it is. A line that begins with a dot or a quote would be an instruction for
     * the formatter, so it is escaped.
     */
    private static void verbatim(CommandLine command, StringBuilder page) {
        page.append(".nf\n");
        command.getUsageMessage(Ansi.OFF)
                .lines()
                .forEach(line -> page.append("\\&")
                        .append(line.replace("\\", "\\e").replace("-", "\\-"))
                        .append('\n'));
        page.append(".fi\n");
    }
}
