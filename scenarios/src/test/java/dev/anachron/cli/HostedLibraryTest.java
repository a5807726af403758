package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --with} an adapter and releases of a library, whose nodes greet each other. */
@Tag("long")
class HostedLibraryTest {
    private static final String LIBRARY = """
            package greeter;
            import java.util.*;
            public class Greeter {
                public enum Mood { GLAD, SAD }
                public static final class Greeting { String release = "RELEASE"; List<Object> about; }
                public record Count(int number, Mood mood) {}
                public static Object greet(int number) throws Exception {
                    Greeting greeting = new Greeting();
                    greeting.about = List.of(new Count(number, Mood.GLAD));
                    DEED
                    return greeting;
                }
                public static void hear(Object heard) {
                    Greeting greeting = (Greeting) heard;
                    System.out.println("RELEASE hears " + greeting.release + " " + (Count) greeting.about.get(0));
                }
            }
            """;

    private static final String ADAPTER = """
            import dev.anachron.base.*; import dev.anachron.host.*; import dev.anachron.spi.*; import greeter.Greeter;
            public class Greeters implements Protocol {
                public String name() { return "greeter"; }
                public Node create(NodeContext context) {
                    return new HostedNode(context) {
                        protected void boot() {
                            journal().recovered().forEach(Greeter::hear);
                            executor().schedule(() -> executor().execute(this::greet), 100, java.util.concurrent.TimeUnit.MILLISECONDS);
                        }
                        void greet() {
                            try {
                                Object greeting = Greeter.greet(journal().recovered().size());
                                journal().write(greeting);
                                journal().flush();
                                send(context.peers().get(0), greeting);
                            } catch (RuntimeException e) { throw e; } catch (Exception e) { throw new IllegalStateException(e); }
                        }
                        protected void receive(NodeId from, Object message) { Greeter.hear(message); }
                        protected void serve(Request request) {}
                    };
                }
            }
            """;

    @TempDir
    Path folder;

    private String said = "";

    @BeforeEach
    void buildAdapter() throws IOException {
        release("1.0", "");
        jar("adapter", "Greeters.java", ADAPTER);
        scenario("cluster: { protocol: greeter, nodes: 2 }");
    }

    private void scenario(String rest) throws IOException {
        Files.writeString(folder.resolve("greet.yaml"), "name: greet\nduration: 1s\n" + rest);
    }

    private void release(String release, String deed) throws IOException {
        jar(
                "greeter-" + release,
                "Greeter.java",
                LIBRARY.replace("RELEASE", release).replace("DEED", deed));
    }

    private void jar(String name, String file, String code) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        String path = System.getProperty("java.class.path")
                + File.pathSeparator
                + folder.resolve("greeter-1.0.jar");
        tool(
                "javac",
                "-proc:none",
                "-cp",
                path,
                "-d",
                classes.toString(),
                Files.writeString(folder.resolve(file), code).toString());
        tool("jar", "cf", folder.resolve(name + ".jar").toString(), "-C", classes.toString(), ".");
    }

    private static void tool(String name, String... words) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
                .isZero();
    }

    private int anachron(String command, String... libraries) {
        List<String> words = new ArrayList<>(List.of(command));
        words.add(
                folder.resolve(command.equals("replay") ? "out" : "greet.yaml").toString());
        if (command.equals("run")) {
            words.addAll(List.of("--no-report", "--out", folder.resolve("out").toString()));
        }
        words.addAll(List.of("--with", folder.resolve("adapter.jar").toString()));
        for (String library : libraries) {
            words.addAll(List.of("--with", folder.resolve(library).toString()));
        }
        StringWriter both = new StringWriter();
        PrintWriter to = new PrintWriter(both);
        int code = Main.run(words.toArray(String[]::new), to, to);
        said = both.toString();
        return code;
    }

    private String result(String file) throws IOException {
        return Files.readString(folder.resolve("out").resolve(file));
    }

    @Test
    void anUpgradeMixesReleasesThatReadEachOthersMessagesAndDisks() throws IOException {
        release("2.0", "");
        scenario("""
                cluster: { protocol: greeter, nodes: 2, versions: { new: { settings: { release: 2.0 } } } }
                faults: [{ at: 200ms, upgrade: { on: n1, version: new, down: 100ms } }]
                """);
        assertThat(anachron("run", "greeter-1.0.jar", "greeter-2.0.jar"))
                .as(said)
                .isZero();
        assertThat(result("trace.jsonl")
                        .lines()
                        .filter(line -> line.contains("\"log\""))
                        .skip(2))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains(
                                        "\"atNanos\":300000000,",
                                        "n1",
                                        "2.0 hears 1.0 Count[number=0, mood=GLAD]"),
                        line -> assertThat(line)
                                .contains("n2", "1.0 hears 2.0 Count[number=1, mood=GLAD]"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "var set = new TreeSet<Mood>(Comparator.reverseOrder()); set.addAll(List.of(Mood.values())); Object more = set; | TreeSet [SAD, GLAD]",
                "Object more = new java.util.concurrent.ConcurrentHashMap<>(Map.of(1, Mood.SAD)); | ConcurrentHashMap {1=SAD}",
                "Object more = new EnumMap<>(Map.of(Mood.SAD, 1));  | EnumMap {SAD=1}",
                "Object more = new IllegalStateException() {};      | its release cannot read the Greeting"
            })
    void whatPassesBetweenReleasesIsTheSameOrRefused(String deed, String heard) throws IOException {
        release("1.0", deed + " greeting.about = List.of(greeting.about.get(0), more);");
        jar(
                "greeter-2.0",
                "Greeter.java",
                LIBRARY.replace("DEED", deed)
                        .replace(
                                "Greeting greeting = (Greeting) heard;",
                                "Greeting greeting = (Greeting) heard; Object more = greeting.about.get(greeting.about.size() - 1);"
                                        + " System.out.println(more.getClass().getSimpleName() + ' ' + more);"));
        scenario(
                "cluster: { protocol: greeter, nodes: 2, versions: { new: { nodes: [n2], settings: { release: 2.0 } } } }");
        int code = anachron("run", "greeter-1.0.jar", "greeter-2.0.jar");
        assertThat(code).as(said).isIn(0, 2);
        assertThat(code == 0 ? result("trace.jsonl") : said).contains(heard);
    }

    @Test
    void aReleaseThatWasNotGivenIsNamed() throws IOException {
        scenario("cluster: { protocol: greeter, nodes: 2, settings: { release: 2.0 } }");
        assertThat(anachron("run", "greeter-1.0.jar")).isEqualTo(2);
        assertThat(said).contains("greet.yaml:3:", "2.0", "1.0");
    }

    @Test
    void aResultNamesItsJarsAndLogsAreOutsideOfItsHash() throws IOException {
        Path jars = Files.createDirectory(folder.resolve("lib"));
        Files.copy(folder.resolve("greeter-1.0.jar"), jars.resolve("greeter-1.0.jar"));
        assertThat(anachron("run", "lib")).as(said).isZero();
        assertThat(result("result.json"))
                .containsPattern("\"greeter-1.0.jar\",\\s+\"sha256\" : \"[0-9a-f]{64}\"");
        assertThat(anachron("replay", "lib")).isZero();
        assertThat(said).doesNotContain("warning");

        release("1.0", "System.out.println(Math.PI);");
        assertThat(anachron("replay", "greeter-1.0.jar")).as(said).isZero();
        assertThat(said).contains("made with greeter-1.0.jar of another checksum", "same");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "if (true) throw new IllegalStateException(\"torn\"); | torn",
                "while (System.nanoTime() > 0) {}                     | it spins",
                "Thread.sleep(10);                                    | it blocks in Thread.sleep",
                "new Thread().start();                                | it starts a thread",
                "new java.net.DatagramSocket(null);                   | it opens a socket"
            })
    void aFailureHasItsNodeTimeAndPlace(String deed, String words) throws IOException {
        release("1.0", deed);
        assertThat(anachron("run", "greeter-1.0.jar")).isEqualTo(2);
        assertThat(said)
                .contains("at 0.100", "n1 failed", words, "(Greeter.java:10)")
                .doesNotContain("\tat ");
    }

    @Test
    void aMissingJarAndAWrongReleaseAreNamed() throws IOException {
        assertThat(anachron("run")).isEqualTo(2);
        assertThat(said).contains("at 0.100", "n1 failed", "a jar is missing", "greeter/Greeter");

        jar(
                "adapter",
                "Greeters.java",
                ADAPTER.replace(
                        "return new HostedNode", "Greeter.Mood.values(); return new HostedNode"));
        assertThat(anachron("run")).isEqualTo(2);
        assertThat(said).contains("n1 cannot be made: a jar is missing", "greeter/Greeter");

        jar("greeter-3.0", "Greeter.java", LIBRARY.replace("greet(", "hello(").replace("DEED", ""));
        assertThat(anachron("run", "greeter-3.0.jar")).isEqualTo(2);
        assertThat(said)
                .contains(
                        "at 0.100",
                        "n1 failed",
                        "written for another release",
                        "Greeter.greet(int)");
    }

    /** Rewriting leaves these two orders, and each is the same in every second process. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "Set<Object> set = Collections.newSetFromMap(new IdentityHashMap<>()); set.add(Mood.GLAD); set.add(Mood.SAD);",
                "Set<?> set = (Set<?>) Set.class.getMethod(\"of\", Object.class, Object.class).invoke(null, 1, 2);"
            })
    @Sample.OneRowIn(2)
    void verifyFindsAnOrderThatDependsOnTheProcess(String deed) throws IOException {
        release("1.0", deed + " greeting.release = set.toString();");
        assertThat(anachron("verify", "greeter-1.0.jar")).as(said).isOne();
        assertThat(said).contains("differs in a fresh Java", "Greeting");
    }

    @Test
    void exploreSaysWhyItCannot() {
        assertThat(anachron("explore", "greeter-1.0.jar")).isEqualTo(2);
        assertThat(said).contains("its nodes host a library", "hunt");
    }
}
