package dev.anachron.cli.scenario;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.document.ScenarioSchema;
import dev.anachron.page.Installation;
import dev.anachron.protocol.Protocols;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.WholeFile;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.text.Nearest;
import dev.anachron.text.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron new}: writes a small scenario or protocol as a starting point for one's own. */
@Command(
        name = "new",
        description =
                "Writes a scenario with a schema for editors, or a Maven project with a protocol, a"
                        + " scenario and a JUnit test.")
public final class NewCommand extends Subcommand {
    private static final String PROTOCOL = "protocol";
    private static final String SCENARIO = "scenario";

    /** The first line of a new scenario names this file. */
    private static final String SCHEMA = "anachron.schema.json";

    private static final String TEMPLATE = "Template";
    private static final String REPOSITORIES = """

              <repositories>
                <repository>
                  <id>anachron</id>
                  <url>@url@</url>
                  <releases><checksumPolicy>ignore</checksumPolicy></releases>
                  <snapshots><checksumPolicy>ignore</checksumPolicy></snapshots>
                </repository>
              </repositories>
            """;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z][a-z0-9]*)*");

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = SCENARIO,
            paramLabel = "KIND",
            description = "scenario (the default) or protocol; a name alone makes a scenario.")
    String kind;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Its name, and that of the new file or folder; by default my-scenario or"
                    + " my-protocol.")
    String name = "";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the new file or folder goes; by default the current folder.")
    Path out = Path.of("");

    @Override
    public Integer call() throws CannotWriteException {
        List<String> kinds = List.of(SCENARIO, PROTOCOL);
        if (name.isEmpty() && Nearest.of(kind, kinds) == null) {
            name = kind.replaceFirst("\\.yaml$", "");
            kind = SCENARIO;
        }
        if (!kinds.contains(kind)) {
            throw unknown("kind", kind, kinds);
        }
        name = name.isEmpty() ? "my-" + kind : name;
        if (!NAME.matcher(name).matches()) {
            throw usage("'" + name + "' is no name of a " + kind
                    + "; expected small letters, digits and dashes, for example my-store");
        }
        if (kind.equals(SCENARIO)) {
            writeScenario();
        } else {
            writeProtocol();
        }
        return Exit.OK;
    }

    /**
     * Writes the scenario and its schema. An existing schema with other content may be in use, so
     * the new one then gets a number in its name.
     */
    private void writeScenario() throws CannotWriteException {
        Path scenario = out.resolve(name + ".yaml");
        if (Files.exists(scenario)) {
            throw new CannotWriteException(
                    "there is '" + scenario + "' already; expected another name");
        }
        WholeFile file = WholeFile.at(scenario, "", false);
        Path schemaFile = WholeFile.add(out.resolve(SCHEMA), Content.of(ScenarioSchema.text()));
        String schema = String.valueOf(schemaFile.getFileName());
        file.write(Content.of(filled("scenario.yaml").replace(SCHEMA, schema)));
        line("Wrote " + scenario + ", and " + schema + " for editors. Run it:");
        line("  anachron run " + Shell.quoted(scenario.toString()));
    }

    private void writeProtocol() throws CannotWriteException {
        if (Protocols.known().stream().anyMatch(other -> other.name().equals(name))) {
            throw usage("there is a protocol '" + name + "' already; expected another name");
        }
        String type = className();
        Path folder = out.resolve(name);
        Path scenario = folder.resolve(name + ".yaml");
        Path source = folder.resolve(type + ".java");
        try {
            Files.createDirectory(folder);
            write("Template.java", source);
            write("TemplateTest.java", folder.resolve(type + "Test.java"));
            write("template.yaml", scenario);
            Path tests = Files.createDirectories(folder.resolve("src/test/java"));
            write("CrashTest.java", tests.resolve("CrashTest.java"));
            Files.writeString(
                    folder.resolve("pom.xml"),
                    filled("pom.xml")
                            .replace("@version@", Version.number())
                            .replace("@repositories@", repositories()));
        } catch (IOException e) {
            throw new CannotWriteException(
                    Files.exists(folder)
                            ? "there is '" + folder + "' already; expected another name"
                            : "cannot write to '" + folder.toAbsolutePath() + "'");
        }
        line("Wrote " + folder + ". Run it:");
        line("  anachron run " + Shell.quoted(scenario.toString()) + " --with "
                + Shell.quoted(source.toString()));
        line(
                repositories().isEmpty()
                        ? "Test it, after 'mvn -q install -DskipTests' in Anachron's sources:"
                        : "Test it:");
        line("  mvn test -f " + Shell.quoted(folder.toString()));
    }

    /**
     * The POM's entry for the Maven repository that an installed Anachron brings along; empty
     * without one.
     */
    private static String repositories() {
        Path repository = Installation.beside("repository");
        return Files.isDirectory(repository)
                ? REPOSITORIES.replace("@url@", repository.toUri().toString().replace("&", "%26"))
                : "";
    }

    /**
     * The name of the class: MyStoreProtocol for my-store. The suffix avoids names that protocols
     * use for other classes.
     */
    private String className() {
        StringBuilder type = new StringBuilder();
        for (String word : name.split("-", -1)) {
            type.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        return type + "Protocol";
    }

    private void write(String template, Path to) throws IOException {
        Files.writeString(to, filled(template));
    }

    private String filled(String template) {
        return Resources.text(NewCommand.class, "own/" + template + ".txt")
                .replace(TEMPLATE, className())
                .replace("template", name);
    }
}
