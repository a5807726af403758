package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.subject.Promise;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever implements a checker or a measure and forgets to enter it is found here. */
class CataloguesTest {
    @Test
    void everyCheckerIsInTheCatalogue() throws Exception {
        assertThat(Checkers.all().stream().map(Object::getClass).distinct())
                .hasSameElementsAs(implementationsOf(Checker.class))
                .hasSizeGreaterThan(8);
    }

    @Test
    void everyMeasureIsInTheCatalogue() throws Exception {
        assertThat(Measures.with(
                                Stream.concat(
                                                Measures.ALL.stream(),
                                                Measures.BESIDE_AVAILABILITY.stream())
                                        .toList(),
                                Stream.of(
                                        Measures.BEHIND_FOR,
                                        Measures.DIVERGED_FOR,
                                        Measures.OK_FRACTION,
                                        SubjectNames.parse("throughput@c")))
                        .stream()
                        .map(Object::getClass)
                        .distinct())
                .hasSameElementsAs(implementationsOf(Measure.class))
                .hasSizeGreaterThan(8);
    }

    @Test
    void cataloguesAreOrderedByNameWithoutDoubles() {
        List<String> checkers = Checkers.GENERAL.stream()
                .map(checker -> checker.promise().key())
                .toList();
        List<String> measures = Measures.ALL.stream().map(Measure::key).toList();
        assertThat(checkers).isSorted().doesNotHaveDuplicates();
        assertThat(measures).isSorted().doesNotHaveDuplicates();
        assertThat(checkers).doesNotContainAnyElementsOf(measures);
    }

    @Test
    void eachSaysInASentenceWhatItPromisesOrCounts() {
        assertThat(Checkers.all()).extracting(Checker::definition).doesNotHaveDuplicates();
        assertThat(Measures.ALL).extracting(Measure::summary).doesNotHaveDuplicates();
        assertThat(Stream.concat(
                        Checkers.all().stream().map(Checker::definition),
                        Measures.ALL.stream().map(Measure::summary)))
                .allMatch(sentence -> sentence.matches("[A-Z].+[.]"));
    }

    /** All others judge the history of any store. */
    @Test
    void whoLooksAtMoreThanTheHistorySaysSo() {
        assertThat(Checkers.GENERAL.stream().filter(Checker::needsTrace).map(Checker::promise))
                .containsExactly(
                        Promise.AGREEMENT,
                        Promise.CLOCK_CONDITION,
                        Promise.DURABILITY,
                        Promise.ELECTION_SAFETY,
                        Promise.INTEGRITY,
                        Promise.LEADER_APPEND_ONLY,
                        Promise.LEADER_COMPLETENESS,
                        Promise.LOG_MATCHING,
                        Promise.MUTUAL_EXCLUSION,
                        Promise.STATE_MACHINE_SAFETY,
                        Promise.STRONG_CLOCK_CONDITION,
                        Promise.TERMINATION,
                        Promise.TOKEN_ORDER,
                        Promise.VALIDITY);
    }

    private static List<Class<?>> implementationsOf(Class<?> kind)
            throws IOException, URISyntaxException, ClassNotFoundException {
        Path root =
                Path.of(kind.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Class<?>> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root.resolve("dev/anachron/check"))) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) {
                String path = root.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), ".");
                Class<?> type = Class.forName(path.substring(0, path.length() - ".class".length()));
                if (kind.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
                    found.add(type);
                }
            }
        }
        return found;
    }
}
