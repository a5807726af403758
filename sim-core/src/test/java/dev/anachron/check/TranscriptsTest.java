package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.explain.Stories;
import dev.anachron.history.History;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.testing.Golden;
import dev.anachron.trace.Trace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Small histories and what everybody says of them, word for word. A transcript is both: a title
 * after {@code ==}, the operations, the trace after {@code --} where there is one, and then, after
 * {@code >}, what was found. To add a history is to write it there and to let
 * {@code -Danachron.golden=rewrite} add the findings, which a person reads.
 */
class TranscriptsTest {
    private static final Path FOLDER = Path.of("src", "test", "resources", "golden", "check");

    private static final List<String> TRANSCRIPTS =
            List.of("registers", "sessions", "objects", "logs", "replicas", "locks");

    /** The promises whose examples are in other tests. */
    private static final List<Promise> WITHOUT_TRANSCRIPT = List.of(
            Promise.AGREEMENT,
            Promise.CLOCK_CONDITION,
            Promise.INTEGRITY,
            Promise.STRONG_CLOCK_CONDITION,
            Promise.TERMINATION,
            Promise.VALIDITY);

    /** A history and its trace, as they stand in the transcript. */
    private record Story(String input) {
        History history() {
            History told = HistoryText.parse(input.lines()
                    .takeWhile(line -> !line.equals("--"))
                    .filter(line -> !line.startsWith("=="))
                    .collect(Collectors.joining("\n")));
            Trace trace = trace();
            boolean leaderless =
                    trace.byShard().stream().anyMatch(one -> WriteOrder.of(one).leaderless());
            return new History(
                    told.operations(),
                    new Circumstances(
                            leaderless, trace.lastEffectiveFaultNanos().orElse(Long.MIN_VALUE)));
        }

        boolean traced() {
            return input.lines().anyMatch("--"::equals);
        }

        Trace trace() {
            return TraceText.parse(input.lines()
                    .dropWhile(line -> !line.equals("--"))
                    .skip(1)
                    .collect(Collectors.joining("\n")));
        }
    }

    @ParameterizedTest
    @FieldSource("TRANSCRIPTS")
    void verdicts(String name) throws IOException {
        assertTold(name, TranscriptsTest::judge);
    }

    @Test
    void eachGeneralCheckerAcceptsAHistoryAndRejectsOne() throws IOException {
        List<Story> stories = new ArrayList<>();
        for (String name : TRANSCRIPTS) {
            stories.addAll(stories(name));
        }

        assertThat(Checkers.GENERAL.stream()
                        .filter(checker -> !finds(checker, Status.VALID, stories)
                                || !finds(checker, Status.INVALID, stories))
                        .map(Checker::promise))
                .as("the promises that lack an accepted or a rejected history in golden/check")
                .isSubsetOf(WITHOUT_TRANSCRIPT);
    }

    private static boolean finds(Checker checker, Status status, List<Story> stories) {
        return stories.stream()
                .filter(story -> story.traced() || !checker.needsTrace())
                .map(story -> checker.judge(new Dossier(story.history(), story.trace())))
                .anyMatch(verdict -> verdict.tested() && verdict.status() == status);
    }

    @Test
    void measures() throws IOException {
        assertTold("measures", TranscriptsTest::measure);
    }

    private static void assertTold(String name, BiConsumer<Story, StringBuilder> what)
            throws IOException {
        StringBuilder page = new StringBuilder();
        for (Story story : stories(name)) {
            page.append(story.input());
            what.accept(story, page);
            page.append('\n');
        }
        Golden.assertMatches("check/" + name + ".txt", page.toString());
    }

    private static List<Story> stories(String name) throws IOException {
        String page = Files.readString(FOLDER.resolve(name + ".txt"), StandardCharsets.UTF_8);
        return Stream.of(page.split("(?m)^(?=== )"))
                .map(story -> story.lines()
                        .filter(line -> !line.isBlank() && !line.startsWith(">"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()))
                .filter(input -> !input.isEmpty())
                .map(Story::new)
                .toList();
    }

    /**
     * What each checker finds by itself and, where that is something else, together with the
     * others; all that find the same in one line. Who looks for facts that the trace has not is
     * passed over.
     */
    private static void judge(Story story, StringBuilder page) {
        History history = story.history();
        Trace trace = story.trace();
        List<Checker> checkers = Checkers.GENERAL.stream()
                .filter(checker -> !checker.needsTrace()
                        || (story.traced()
                                && checker.judge(new Dossier(history, trace)).tested()))
                .toList();
        Map<Promise, Verdict> together = CheckerRunner.judge(checkers, new Dossier(history, trace));
        Map<String, String> names = new LinkedHashMap<>();
        for (Checker checker : checkers) {
            Verdict verdict = checker.judge(new Dossier(history, trace));
            name(checker.promise().key(), found(verdict, story), names);
            Verdict closed = together.getOrDefault(checker.promise(), verdict);
            if (!closed.equals(verdict)) {
                name(checker.promise().key() + " (with the others)", found(closed, story), names);
            }
        }
        names.forEach((found, all) -> page.append("> " + all + ": " + found));
        page.append("> strongest: " + String.join(", ", Subject.keys(Lattice.strongest(together)))
                + "\n");
    }

    private static void name(String name, String found, Map<String, String> names) {
        names.merge(found, name, (one, other) -> one + ", " + other);
    }

    private static String found(Verdict verdict, Story story) {
        StringBuilder found = new StringBuilder(verdict.status().text())
                .append(verdict.tested() ? ". " : ", untested. ")
                .append(verdict.reason())
                .append('\n');
        verdict.evidence().forEach(evidence -> found.append(line("    ", evidence)));
        if (story.traced()) {
            Stories.of(verdict, new Dossier(story.history(), story.trace()))
                    .forEach(step -> found.append(line("    | ", step)));
        }
        return found.toString();
    }

    private static String line(String indent, Evidence evidence) {
        String number = evidence.operation() < 0 ? "" : " #" + evidence.operation();
        return ">" + indent + evidence.atNanos() / 1_000_000 + " ms" + number + " "
                + evidence.text() + "\n";
    }

    /** Those that can be measured, and those of the same number in one line. */
    private static void measure(Story story, StringBuilder page) {
        Map<String, String> names = new TreeMap<>();
        for (Measure measure : Measures.ALL) {
            double number = measure.measure(new Dossier(story.history(), story.trace()));
            if (!Double.isNaN(number)) {
                String text = String.format(Locale.ROOT, "%.3f %s", number, measure.unit());
                names.merge(text.strip(), measure.key(), (one, other) -> one + " " + other);
            }
        }
        names.forEach((number, all) -> page.append("> " + number + ": " + all + "\n"));
        Measures.ALL.stream()
                .flatMap(measure -> measure instanceof CountedErrors errors
                        ? Stream.of(errors)
                        : Stream.empty())
                .forEach(measure -> example(measure, story, page));
    }

    /** The operations that a measure counts, and how it came to the first of them. */
    private static void example(CountedErrors measure, Story story, StringBuilder page) {
        Dossier run = new Dossier(story.history(), story.trace());
        List<Operation> errors = measure.errors(run);
        if (!errors.isEmpty()) {
            page.append("> " + measure.key() + " of")
                    .append(errors.stream()
                            .map(error -> " #" + error.id())
                            .collect(Collectors.joining()))
                    .append(":\n");
            measure.example(run).forEach(step -> page.append(line("    ", step)));
        }
    }
}
