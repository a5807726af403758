package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of the section "Your own system" does what the guide says. */
@Tag("long")
class OwnSystemGuideTest {
    private static final Pattern SOURCE = Pattern.compile("(?s)```java\n(.*?class (\\w+).*?)```");

    @TempDir
    Path folder;

    /** The message with which its test fails; empty if it passes. */
    private String failure(UnaryOperator<String> change) throws Exception {
        List<String> words = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        Matcher source = SOURCE.matcher(Files.readString(Path.of("../docs/guide/libraries.md")));
        assertThat(source.find()).isTrue();
        words.add(write(source.group(2) + ".java", change.apply(source.group(1))));
        for (String name : List.of("Store.java", "StoreProtocol.java")) {
            words.add(
                    write(name, change.apply(Files.readString(Path.of("../docs/examples", name)))));
        }
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, words.toArray(String[]::new)))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> test = loader.loadClass("example.StoreTest");
            Constructor<?> constructor = test.getDeclaredConstructor();
            Method method = test.getDeclaredMethod("keepsItsWritesInACrash");
            constructor.setAccessible(true);
            method.setAccessible(true);
            method.invoke(constructor.newInstance());
            return "";
        } catch (InvocationTargetException e) {
            return String.valueOf(e.getCause());
        }
    }

    private String write(String name, String code) throws IOException {
        return Files.writeString(folder.resolve(name), code).toString();
    }

    private static String flushing(String code) {
        return code.replace(
                "log.accept(new Entry(key, value));",
                "log.accept(new Entry(key, value)); flush.run();");
    }

    @Test
    void itFailsWithTheSameSeedAndStoryEachTime() throws Exception {
        assertThat(failure(code -> code))
                .contains("seed", "crashed", "report.html")
                .isEqualTo(failure(code -> code));
    }

    @Test
    void anExceptionNamesItsSeed() throws Exception {
        assertThat(failure(code ->
                        code.replace("values.put(key, value);", "Thread.currentThread().start();")))
                .contains("n1 failed", "starts a thread", "(seed 1)");
    }

    @Test
    void withTheFlushItPasses() throws Exception {
        assertThat(failure(OwnSystemGuideTest::flushing)).isEmpty();
    }

    @Test
    void aHuntThenFindsARepeatedWrite() throws Exception {
        UnaryOperator<String> hunting = code ->
                code.replace(".assertHolds(\"linearizable\")", ".assertSurvivesHunt(1_000)");
        assertThat(failure(code -> flushing(hunting.apply(code))))
                .contains("linearizable is violated")
                .doesNotContain("crashed");
    }
}
