package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.text.SourcePosition;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Any text gives a value or a message with its place, and what we write reads back equal. */
class ReaderPropertiesTest {
    private static final String SEED = "20261226";
    private static final SourcePosition HERE = SourcePosition.option("");

    @Property(tries = 1000, seed = SEED)
    void anyTextIsReadOrHasAPlace(
            @ForAll("beginnings") String first, @ForAll("texts") String text) {
        Problems problems = new Problems();
        if (TreeParser.parse(new Source("s.yaml", first + text), problems) == null) {
            assertPlaced(problems.all());
        }
    }

    @Property(tries = 1000, seed = SEED)
    void aWrittenTextReadsBackEqual(@ForAll("texts") String text) {
        assertReadsBack(text.isEmpty() ? "x" : text);
    }

    @Property(tries = 300, seed = SEED)
    void anyStatementIsReadOrHasAPlace(@ForAll("statementTexts") String text) {
        try {
            assertThat(statements(List.of("read a", text))).hasSize(2);
        } catch (InvalidScenarioException e) {
            assertPlaced(e.problems());
        }
    }

    @Property(tries = 100, seed = SEED)
    void aWrittenStatementReadsBackEqual(@ForAll("statements") Statement statement)
            throws InvalidScenarioException {
        String read = "read " + statement.about().orElse("a");
        assertThat(statements(List.of(read, statement.text())).get(1)).isEqualTo(statement);
    }

    /** Such texts overflow the stack of a regular expression that repeats a group. */
    @Example
    void longTextsReadBackEqual() {
        for (String part : List.of("a ", "😀", "a😀", "- ", "\"", "a\n")) {
            assertReadsBack(part.repeat(5_000) + "z");
        }
    }

    @Example
    void beyondALimitATextIsRefused() {
        assertThat(problems("seed: " + "7".repeat(2_001))).endsWith("expected at most 2000");
        assertThat(problems("story: " + "x".repeat(100_001))).endsWith("expected at most 100000");
        assertThat(problems("x".repeat(1_000_001))).endsWith("expected at most 1000000");
        assertThat(problems("[".repeat(50))).endsWith("expected at most 40 levels");
        String keys = IntStream.range(0, 5_001)
                .mapToObj(n -> "k" + n + ": 1\n")
                .collect(Collectors.joining());
        assertThat(problems(keys)).endsWith("expected at most 5000");
        assertThat(problems("a: 1\n".repeat(200)).lines()).hasSize(101);
    }

    @Example
    void aTransactionMayHaveManyStatements() throws InvalidScenarioException {
        List<String> writes =
                IntStream.range(0, 20_000).mapToObj(n -> "write k" + n + "=1").toList();
        assertThat(statements(writes)).hasSize(20_000);
    }

    private static String problems(String text) {
        try {
            ScenarioLoader.load(new Source("s.yaml", text), Overrides.NONE);
            return "";
        } catch (InvalidScenarioException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void assertReadsBack(String text) {
        Tree prose = new Tree.Scalar(HERE, text);
        Tree value = new Tree.Scalar(HERE, text, Quantities.looksNumeric(text));
        Tree.Mapping step = map("note", prose).with(entry("write", map("x", value)));
        Tree.Mapping tree = map("story", prose)
                .with(entry("answer", new Tree.Items(HERE, List.of(prose))))
                .with(entry("script", new Tree.Items(HERE, List.of(step))));
        Problems problems = new Problems();
        Tree read = TreeParser.parse(new Source("s.yaml", TreeWriter.write(tree)), problems);
        assertThat(problems.all()).isEmpty();
        assertThat(withoutPlaces(Objects.requireNonNull(read))).isEqualTo(tree);
    }

    private static Tree withoutPlaces(Tree tree) {
        if (tree instanceof Tree.Scalar scalar) {
            return new Tree.Scalar(HERE, scalar.text(), scalar.quotedNumber());
        }
        if (tree instanceof Tree.Items list) {
            return new Tree.Items(
                    HERE,
                    list.items().stream()
                            .map(ReaderPropertiesTest::withoutPlaces)
                            .toList());
        }
        List<Tree.Entry> entries = ((Tree.Mapping) tree).entries();
        return new Tree.Mapping(
                HERE,
                entries.stream()
                        .map(one -> entry(one.key(), withoutPlaces(one.value())))
                        .toList());
    }

    private static Tree.Mapping map(String key, Tree value) {
        return new Tree.Mapping(HERE, List.of(entry(key, value)));
    }

    private static Tree.Entry entry(String key, Tree value) {
        return new Tree.Entry(HERE, key, value);
    }

    private static List<Statement> statements(List<String> texts) throws InvalidScenarioException {
        String text = "name: s\nduration: 1s\ncluster: { protocol: transactions, nodes: 1 }\n"
                + "clients: [ { name: c } ]\nscript: [ { at: 1ms, client: c, transaction: "
                + texts.stream().collect(Collectors.joining("', '", "['", "']")) + " } ]\n";
        Loaded loaded = ScenarioLoader.load(new Source("s.yaml", text), Overrides.NONE);
        Command command =
                loaded.scenario().variants().get(0).setup().script().get(0).command();
        return ((Command.Transaction) command).statements();
    }

    private static void assertPlaced(Collection<Problem> problems) {
        assertThat(problems).isNotEmpty().allSatisfy(problem -> {
            assertThat(problem.line()).isPositive();
            assertThat(problem.column()).isPositive();
            assertThat(problem.text()).isNotBlank().doesNotContain("Exception", "\n");
        });
    }

    @Provide
    Arbitrary<String> beginnings() {
        return Arbitraries.of(
                "",
                "note: ",
                "a: { note: ",
                "answer:\n  - ",
                "script: [ { write: { x: ",
                "a:\u00a0");
    }

    @Provide
    Arbitrary<String> texts() {
        return joined(
                "a", "0", "7", "null", " ", " ", "\n", "\t", ":", ": ", ",", "#", "- ", "-", ".",
                "{", "}", "[", "]", "'", "\"", "\\", "*", "&", "!", "%", "|", ">", "?", "~", "---",
                "```", "&amp;", "&quot;", "&nbsp;", "\u00a0", "\u200c", "\u200b", "\u2028", "“",
                "”", "–", "５", "😀", "ä");
    }

    @Provide
    Arbitrary<String> statementTexts() {
        return Combinators.combine(
                        Arbitraries.of(
                                "read ", "write a", "add ", "append ", "only if sum", "wait ", ""),
                        joined(
                                "a",
                                "b",
                                " ",
                                "=",
                                "=",
                                "-",
                                "+",
                                "*",
                                ">=",
                                "5",
                                "0",
                                "ms",
                                "é",
                                "9999999999999999999"))
                .as(String::concat);
    }

    @Provide
    Arbitrary<Statement> statements() {
        return Combinators.combine(
                        Arbitraries.of("a", "a-", "a-5", "5", "room1-a", "_"),
                        Arbitraries.longs().between(-1_000_000_000_000L, 1_000_000_000_000L))
                .flatAs((key, number) -> Arbitraries.<Statement>of(
                        new Statement.Read(key),
                        new Statement.ReadAll(key),
                        new Statement.Write(key, number),
                        new Statement.Change(key, number),
                        new Statement.Add(key, number),
                        new Statement.Append(key, number),
                        new Statement.OnlyIf(number % 2 == 0, number),
                        new Statement.Wait((Math.abs(number) % 999 + 1) * 1_000_000)));
    }

    private static Arbitrary<String> joined(String... parts) {
        return Arbitraries.of(parts).list().ofMaxSize(8).map(list -> String.join("", list));
    }
}
