package dev.anachron.docs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.NodeId;
import dev.anachron.cli.Ran;
import dev.anachron.lab.Anachron;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Regions;
import dev.anachron.spi.Settings;
import dev.anachron.spi.StepRules;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's Java compiles and runs, and uses only the types in the table "The public API". */
@Tag("long")
class JavaExamplesTest {
    private static final Path DOCS = Path.of("../docs");
    private static final String PREFIX = "dev.anachron.";
    private static final String CLASS = "(?m)^(?:public )?(?:final )?class (\\w+)";

    /** The test that runs each whole class of the manual. This one runs the fragments. */
    private static final Map<String, String> RUN_BY = Map.of(
            "Stale.java", "JavaGuideTest",
            "Messages.java", "JavaGuideTest",
            "OneServer.java", "SmallestNodesTest",
            "Store.java", "OwnSystemGuideTest",
            "StoreProtocol.java", "OwnSystemGuideTest",
            "StoreTest.java", "OwnSystemGuideTest",
            "BackupStore.java", "GradeTest",
            "Raft.java", "RaftLabTest");

    @TempDir
    Path folder;

    /** The types of Anachron that the compiled code uses. */
    private final Set<String> used = new TreeSet<>();

    @Test
    void theTableHasEveryTypeThatAnExampleUses() throws IOException {
        for (List<Path> files :
                wholeClasses().stream().collect(groupingBy(this::project)).values()) {
            compile(files);
        }
        compile(List.of(write("ReadmeTest.java", testOfFragments())));
        compile(List.of(protocolOfFragments()));
        compile(newProtocol());
        // Maven compiles the linked examples, one of which needs a library.
        for (String link : inPages("\\]\\(\\.\\./(\\.\\./[^)]+\\.java)\\)")) {
            used.addAll(matches(
                    "import (dev\\.anachron[a-z.]+[A-Z]\\w+)",
                    Files.readString(DOCS.resolve(link))));
        }
        List<String> table = table();
        assertThat(used)
                .contains(
                        PREFIX + "engine.Run",
                        PREFIX + "spi.AwaitedAnswers",
                        PREFIX + "host.FieldText")
                .filteredOn(type -> !table.contains(type)
                        && !table.contains(type.substring(0, type.lastIndexOf('.'))))
                .as("types that the table in java.md omits")
                .isEmpty();
    }

    @Test
    void everyNameInTheTableExists() throws IOException {
        assertThat(table())
                .allSatisfy(name -> assertThat(getClass()
                                .getResource("/" + name.replace('.', '/')
                                        + (name.matches(".*[A-Z].*") ? ".class" : "")))
                        .as(name)
                        .isNotNull());
    }

    @Test
    void everyWholeClassHasATestThatRunsIt() throws IOException {
        assertThat(wholeClasses())
                .map(file -> file.getFileName().toString())
                .hasSameElementsAs(RUN_BY.keySet());
    }

    @Test
    void theTestOfTheReadmeFailsUntilItReadsByIndex() throws Exception {
        String test = testOfFragments();
        assertThatThrownBy(() -> runTests("ReadmeTest", List.of(write("ReadmeTest.java", test))))
                .cause()
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("linearizable");
        runTests(
                "ReadmeTest",
                List.of(write("ReadmeTest.java", test.replace("\"local\"", "\"read-index\""))));
    }

    @Test
    void theFragmentsWorkInAProtocol() throws Exception {
        try (URLClassLoader loader = load(List.of(protocolOfFragments()))) {
            Protocol protocol =
                    (Protocol) loader.loadClass("OneServer").getConstructor().newInstance();
            Deployment one =
                    new Deployment(List.of(new NodeId("n1")), Regions.NONE, Settings.of(Map.of()));
            assertThat(protocol.promises()).hasSize(1);
            assertThat(protocol.stepRules(one)).isEqualTo(StepRules.RAFT);
            Anachron.cluster(protocol, 1)
                    .clients(2, "register", "50/s")
                    .assertHolds("linearizable");
        }
    }

    @Test
    void theTestsOfANewProtocolPass() throws Exception {
        List<Path> files = newProtocol();
        runTests("CrashTest", files);
        try (URLClassLoader loader = load(files)) {
            loader.loadClass("MyStoreProtocolTest")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[0]);
        }
    }

    private static List<String> table() throws IOException {
        String section =
                Files.readString(DOCS.resolve("guide/java.md")).split("## The public API", -1)[1];
        List<String> names = new ArrayList<>();
        for (String row : matches("(?m)^(\\|.*)", section)) {
            matches("`([\\w.]+)`", row).forEach(name -> names.add(PREFIX + name));
        }
        assertThat(names).isNotEmpty();
        return names;
    }

    /** The files in the manual, and the classes that only a page shows. */
    private List<Path> wholeClasses() throws IOException {
        List<Path> files = new ArrayList<>(files(DOCS, ".java"));
        for (String block : blocks()) {
            for (String name : matches(CLASS, block)) {
                Path example = DOCS.resolve("examples/" + name + ".java");
                if (Files.exists(example)) {
                    assertThat(example).hasContent(block);
                } else {
                    files.add(write(name + ".java", block));
                }
            }
        }
        return files;
    }

    /** A page's class may use the examples. */
    private Path project(Path file) {
        return file.startsWith(folder) ? DOCS.resolve("examples") : file.resolveSibling("");
    }

    private static String testOfFragments() throws IOException {
        return "import org.junit.jupiter.api.Test; class ReadmeTest {" + fragments("@Test.*") + "}";
    }

    /**
     * The smallest protocol with the manual's methods and statements. Calls within sentences are
     * only compiled.
     */
    private Path protocolOfFragments() throws IOException {
        String calls = inPages("`([A-Z]\\w+\\.[\\w.]+\\([^`)][^`]*\\))`").stream()
                .collect(joining(";", "void calls() {", ";}"));
        String whole = Files.readString(DOCS.resolve("examples/OneServer.java"));
        String type = "implements Protocol {";
        String handler = "instanceof Request request) {";
        assertThat(whole).contains(type, handler);
        return write(
                "OneServer.java",
                "import dev.anachron.lab.*;"
                        + "import java.util.List;"
                        + whole.replace(type, type + fragments("public .*") + calls)
                                .replace(
                                        handler,
                                        handler + "var candidate = from;"
                                                + fragments("(?!public |@Test).*")));
    }

    private List<Path> newProtocol() throws IOException {
        Ran ran = Ran.of("new", "protocol", "my-store", "--out", folder.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        return files(folder.resolve("my-store"), ".java");
    }

    private static String fragments(String shape) throws IOException {
        return blocks().stream()
                .filter(block -> matches(CLASS, block).isEmpty() && block.matches("(?s)" + shape))
                .collect(joining());
    }

    private static List<String> blocks() throws IOException {
        return inPages("(?s)```java\n(.*?)```");
    }

    private static List<String> inPages(String pattern) throws IOException {
        List<String> found =
                new ArrayList<>(matches(pattern, Files.readString(Path.of("../README.md"))));
        for (Path page : files(DOCS, ".md")) {
            found.addAll(matches(pattern, Files.readString(page)));
        }
        return found;
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> files(Path root, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }

    private Path write(String name, String code) throws IOException {
        return Files.writeString(folder.resolve(name), code);
    }

    private Path compile(List<Path> files) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        used.addAll(JavaSources.compile(files, classes));
        return classes;
    }

    private URLClassLoader load(List<Path> files) throws IOException {
        return new URLClassLoader(
                new URL[] {compile(files).toUri().toURL()}, getClass().getClassLoader());
    }

    private void runTests(String name, List<Path> files) throws Exception {
        try (URLClassLoader loader = load(files)) {
            Constructor<?> constructor = loader.loadClass(name).getDeclaredConstructor();
            constructor.setAccessible(true);
            List<Method> tests = Stream.of(constructor.getDeclaringClass().getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .toList();
            assertThat(tests).isNotEmpty();
            for (Method test : tests) {
                test.setAccessible(true);
                test.invoke(constructor.newInstance());
            }
        }
    }
}
