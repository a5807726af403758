package dev.anachron.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What users compile against stays: the packages and types that the manual lists.
 * A file keeps their signatures. New ones may come, but none may go, and no interface that users implement may ask for more.
 *
 * <p>{@code -Danachron.golden=rewrite} adds the new ones to the file, and takes out those that are gone: only when a
 * major version breaks with them.
 */
@Tag("slow")
class PublicTypesTest {
    private static final Path KEPT = Path.of("src/test/resources/golden/public-types.txt");

    @Test
    void nothingThatUsersCallGoesAway() throws IOException {
        SortedSet<String> now = signatures();
        if ("rewrite".equals(System.getProperty("anachron.golden"))) {
            Files.writeString(KEPT, String.join("\n", now) + "\n");
        }
        List<String> kept = Files.readAllLines(KEPT);
        assertThat(kept.stream().filter(line -> !now.contains(line)))
                .as("signatures that are gone")
                .isEmpty();
        assertThat(now.stream().filter(line -> line.startsWith("must implement ")))
                .as("methods that implementations of users lack")
                .filteredOn(line -> !kept.contains(line))
                .isEmpty();
    }

    private static SortedSet<String> signatures() throws IOException {
        String section = Files.readString(Path.of("../docs/guide/java.md"))
                .split("## The public API", -1)[1];
        List<String> listed = Pattern.compile("`([\\w.]+)`")
                .matcher(section)
                .results()
                .map(code -> code.group(1))
                .toList();
        SortedSet<String> all = new TreeSet<>();
        for (JavaClass found : new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.anachron")) {
            String name =
                    found.getName().substring("dev.anachron.".length()).replace('$', '.') + ".";
            if (name.startsWith("spi.internal.")
                    || listed.stream().noneMatch(part -> name.startsWith(part + "."))) {
                continue;
            }
            Class<?> type = found.reflect();
            if (isSeen(type)) {
                all.addAll(members(type).toList());
            }
        }
        return all;
    }

    private static boolean isSeen(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && !type.isAnonymousClass()
                && (type.getDeclaringClass() == null || isSeen(type.getDeclaringClass()));
    }

    private static Stream<String> members(Class<?> type) {
        Stream<String> methods = Stream.of(type.getMethods())
                .filter(method -> method.getDeclaringClass() != Object.class && !method.isBridge())
                .map(method -> text(type, method));
        Stream<String> constructors =
                Stream.of(type.getConstructors()).map(constructor -> text(type, constructor));
        Stream<String> fields = Stream.of(type.getFields()).map(field -> text(type, field));
        return Stream.of(Stream.of(type.getName()), methods, constructors, fields)
                .flatMap(lines -> lines);
    }

    private static String text(Class<?> type, Method method) {
        boolean implemented = type.isInterface()
                && !type.isSealed()
                && Modifier.isAbstract(method.getModifiers());
        return (implemented ? "must implement " : "") + type.getName() + "." + method.getName()
                + parameters(method.getParameterTypes()) + " "
                + method.getReturnType().getName();
    }

    private static String text(Class<?> type, Constructor<?> constructor) {
        return "new " + type.getName() + parameters(constructor.getParameterTypes());
    }

    private static String text(Class<?> type, Field field) {
        return type.getName() + "." + field.getName() + " " + field.getType().getName();
    }

    private static String parameters(Class<?>... types) {
        return Stream.of(types).map(Class::getName).collect(Collectors.joining(", ", "(", ")"));
    }
}
