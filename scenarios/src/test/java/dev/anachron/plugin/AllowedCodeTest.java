package dev.anachron.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java that a student may write. None of it runs here. */
@Tag("long")
class AllowedCodeTest {
    private static final String IMPORTS = "import java.io.*; import java.util.*;"
            + " import java.util.concurrent.*; import java.util.stream.*;\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new FileReader("lab.yaml");                               | new java.io.FileReader; use save
            new PrintStream("results.json");                          | new java.io.PrintStream; use save
            new PrintWriter("results.json");                          | new java.io.PrintWriter; use save
            new Formatter("results.json");                            | new java.util.Formatter; use String.format
            Stream.of("HOME").map(System::getenv);                    | java.lang.System.getenv; use a constant
            Long.getLong("a");                                        | java.lang.Long.getLong; use a constant
            System.exit(0);                                           | java.lang.System.exit; throw
            Object in = System.in;                                    | java.lang.System.in;
            getClass().getResourceAsStream("a");                      | java.lang.Class.getResourceAsStream; call your code
            Runnable later = () -> new Thread();                      | new java.lang.Thread; start no threads
            class Loader extends ClassLoader {}                       | java.lang.ClassLoader; call your code
            TimeUnit.SECONDS.sleep(1);                                | java.util.concurrent.TimeUnit.sleep; start no threads
            new ConcurrentHashMap<>().forEachKey(1, key -> {});       | java.util.concurrent.ConcurrentHashMap.forEachKey;
            List.of().parallelStream();                               | java.util.List.parallelStream; use the sequential
            new ArrayList<>() {}.parallelStream();                    | A$1.parallelStream;
            interface I { Stream<?> parallelStream(); } ((I) null).parallelStream(); | A$1I.parallelStream;
            ThreadLocalRandom.current();                              | java.util.concurrent.ThreadLocalRandom.current; use the node's random
            System.currentTimeMillis();                               | java.lang.System.currentTimeMillis; use the node's clock
            java.util.logging.Logger.getGlobal();                     | java.util.logging.Logger.getGlobal; use the node's log
            dev.anachron.plugin.OwnProtocols.inUse();                 | dev.anachron.plugin.OwnProtocols.inUse; use only spi
            EnumSet.allOf(Thread.State.class);                        | java.lang.Thread$State;
            class N { native void n(); }                              | native n; write
            class F { protected void finalize() {} }                  | finalize; give
            """)
    void aRefusalNamesFileLineAndReplacement(String code, String refusal) throws IOException {
        assertThat(refusal(IMPORTS + "class A { void f() throws Exception {\n" + code + "\n} }"))
                .contains("A.java:3: " + refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev.anachron.spi", "org.objectweb.asm", "picocli"})
    void noClassMayStandInForOneOfOurs(String name) throws IOException {
        assertThat(refusal("package " + name + "; class CommandLine {}"))
                .contains("choose a package of your own");
    }

    @Test
    void ordinaryCodePasses() throws IOException {
        assertThat(refusal("package org.example;" + IMPORTS + """
                class A {
                    enum Role { FOLLOWER, LEADER }
                    record Entry(long term) implements Comparable<Entry>, Serializable {
                        public int compareTo(Entry other) { return Long.compare(term, other.term); }
                    }
                    static class Log extends ArrayList<Entry> implements Cloneable {}
                    static class Lost extends RuntimeException {}
                    void wait(String reason) {}
                    synchronized void f(Role role, int[][] table) throws Exception {
                        assert new Log().size() == table.clone().length : "size";
                        System.out.printf("%s%n", switch (role) { case LEADER -> "l" + role; default -> ""; });
                        Map<Role, Long> counts = new EnumMap<>(Role.class);
                        new ConcurrentHashMap<>(counts).forEach((key, value) -> wait("a vote"));
                        ConcurrentHashMap.newKeySet().add(new Random(1).nextLong(5));
                        Stream.of(new Entry(1)).map(Entry::term).collect(Collectors.toCollection(TreeSet::new));
                        java.time.Duration.ofMillis(TimeUnit.SECONDS.toMillis(1)).toNanos();
                        try (StringWriter text = new StringWriter()) { new Lost().printStackTrace(new PrintWriter(text)); }
                        new Scanner(new BufferedReader(new StringReader("1")).readLine()).nextInt();
                        new java.text.DecimalFormat("0").format(java.time.Instant.ofEpochMilli(1).getNano());
                        getClass().getSimpleName().getBytes(java.nio.charset.StandardCharsets.UTF_8);
                    }
                }
                """)).isEmpty();
    }

    private String refusal(String code) throws IOException {
        Path source = Files.writeString(folder.resolve("A.java"), code);
        try (Compiled compiled = new Compiled()) {
            AllowedCode.check(source, compiled.classesOf(source));
            return "";
        } catch (UnusableProtocolException e) {
            return e.reason();
        }
    }
}
