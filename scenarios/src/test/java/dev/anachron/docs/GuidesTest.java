package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import dev.anachron.docs.Guide.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows each {@link Guide} in an empty folder, and compares exit codes and output. It needs
 * Python and a C compiler. {@code -Danachron.only=hunt.md,experiments.md} selects pages.
 */
@Tag("long")
class GuidesTest {
    private static final Path GUIDES = Path.of("../docs/guide");

    /** The commands that need more than this test has. Those of Anachron are still parsed. */
    private static final List<Elsewhere> ELSEWHERE = List.of(
            new Elsewhere(
                    "install.md|java.md",
                    "(mvn|unzip|anachron-VERSION/bin/anachron) .*",
                    ".ci/install-test"),
            new Elsewhere("real.md", "anachron run .* --on real .*", "RealServersIT"),
            new Elsewhere("libraries.md", "scenarios/adapters/with .*", "AdaptersIT"));

    /** Stands in for the reader's solution of Maelstrom's challenges. */
    private static final Path NODE =
            Path.of("src/test/resources/dev/anachron/program/challenges.py");

    record Elsewhere(String pages, String commands, String runBy) {
        boolean covers(String page, Command command) {
            return page.matches(pages) && command.line().matches(commands);
        }
    }

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> eachCommandDoesWhatItsGuideShows() throws IOException {
        List<String> pages = Sample.namedOr(tree(GUIDES).stream()
                .map(page -> GUIDES.relativize(page).toString())
                .filter(page -> page.endsWith(".md"))
                .toList());
        assertThat(pages).isNotEmpty();
        CommandProcess anachron = new CommandProcess(folder);
        return pages.stream()
                .map(page -> dynamicTest(
                        page,
                        () -> assertThat(differences(
                                        page, Files.readString(GUIDES.resolve(page)), anachron))
                                .as(page)
                                .isEmpty()))
                .onClose(anachron::close);
    }

    @Test
    void theScenarioOfTheReadmeDoesWhatItShows() throws Exception {
        String readme = Files.readString(Path.of("../README.md"));
        try (CommandProcess anachron = new CommandProcess(folder)) {
            assertThat(differences(
                            "README.md",
                            readme.substring(
                                    readme.indexOf("## Your own scenario"),
                                    readme.indexOf("## More commands")),
                            anachron))
                    .isEmpty();
        }
    }

    @Test
    void aWrongGuideIsNoticed() throws Exception {
        String page = """
                Try `anachron show nothing`.

                ```text
                $ anachron show chaos
                name: order
                …
                $ anachron show chaos  # exit 1
                $ mvn test
                ```
                """;
        try (CommandProcess anachron = new CommandProcess(folder)) {
            assertThat(differences("wrong.md", page, anachron)).hasSize(4);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ab/c/d, true",
        "…/c/…, true",
        "a…/…/d, true",
        "ab/c, false",
        "ab/d, false",
        "a…d, false",
        "…/b/…, false",
        "…/d/…/c/…, false"
    })
    void onlyMarkedCutsAreAllowed(String shown, boolean matches) {
        assertThat(Command.of("", shown.replace('/', '\n')).shows("ab\nc\nd\n")).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github.yml", "slurm.sh", "kubernetes.yaml"})
    void theExamplesForClustersHaveValidArguments(String name) throws IOException {
        String withoutVariables = Files.readString(Path.of("../docs/examples", name))
                .replace("\\\n", "")
                .replaceAll("\\$(\\{\\{.*?}}|\\(\\(.*?\\)\\)|\\w+)", "1");
        assertThat(Pattern.compile("anachron(\\.jar)? \\w+ [^|'\n]*--[^|'\n]*")
                        .matcher(withoutVariables)
                        .results())
                .isNotEmpty()
                .allSatisfy(found -> parse(Command.of(found.group(), "")));
    }

    private List<String> differences(String page, String text, CommandProcess anachron)
            throws IOException, InterruptedException {
        for (Path old :
                tree(folder).stream().skip(1).sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(old);
        }
        List<String> differences = new ArrayList<>();
        for (Guide.Step step : Guide.steps(text)) {
            if (step instanceof Guide.ShownFile file) {
                Files.createDirectories(folder.resolve(file.name()).resolveSibling(""));
                Files.writeString(folder.resolve(file.name()), file.text());
            } else if (step instanceof Guide.LinkedFile file) {
                copy(GUIDES.resolve(file.link()));
            } else if (step instanceof Command command) {
                if (ELSEWHERE.stream().anyMatch(entry -> entry.covers(page, command))) {
                    parse(command);
                    continue;
                }
                Ran ran = run(command.words(), anachron);
                if (ran.code() != command.exitCode()
                        || !command.shows(ran.out().isEmpty() ? ran.err() : ran.out())) {
                    differences.add("\n$ " + command.line() + "  # exit " + ran.code() + "\n"
                            + ran.out() + ran.err());
                }
            }
        }
        return differences;
    }

    private Ran run(List<String> words, CommandProcess anachron)
            throws IOException, InterruptedException {
        int redirect = words.indexOf(">");
        if (redirect >= 0) {
            Ran ran = run(words.subList(0, redirect), anachron);
            Files.writeString(folder.resolve(words.get(redirect + 1)), ran.out());
            return new Ran(ran.code(), "", ran.err());
        }
        return switch (words.get(0)) {
            case "anachron", "./anachron" ->
                anachron.run(withOurNode(words.subList(1, words.size())));
            case "cc" -> {
                Process compiler = new ProcessBuilder(words)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
                String out = new String(
                        compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                yield new Ran(compiler.waitFor(), out, "");
            }
            default -> new Ran(127, "", "No test runs this command; see ELSEWHERE.");
        };
    }

    /**
     * A challenge runs for one virtual second, since our node copies its whole state for each
     * operation.
     */
    private static List<String> withOurNode(List<String> arguments) {
        List<String> changed = new ArrayList<>(arguments);
        if (arguments.contains("./node")) {
            Ran.parse(arguments.toArray(String[]::new));
            changed.set(arguments.indexOf("./node"), NODE.toAbsolutePath().toString());
            changed.set(arguments.indexOf("--time-limit") + 1, "1");
            changed.add("--no-report");
        }
        return changed;
    }

    private static void parse(Command command) {
        List<String> words = command.words();
        int program = command.line().startsWith("java -jar ") ? 2 : 0;
        if (words.get(program).matches("(.*/)?anachron(\\.jar)?")) {
            Ran.parse(words.stream().skip(program + 1L).toArray(String[]::new));
        }
    }

    private void copy(Path source) throws IOException {
        for (Path file : tree(source)) {
            Path target = folder.resolve(source.getFileName()).resolve(source.relativize(file));
            if (!Files.exists(target)) {
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }
}
