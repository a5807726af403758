package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.page.Lesson.Question;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.result.ReportJson;
import dev.anachron.result.StoredResult;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Sentence.Words;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No page contradicts itself, and all texts in its pictures can be read. {@link EveryScenarioTest}
 * has the pages of the whole catalogue and looks at them, too; here
 * {@code -Danachron.only=chaos,pbs} chooses some.
 */
@Tag("long")
class AgreementTest {
    private static final String QUICK =
            "dethroned-leader,two-primaries,gc-pause-lock,fencing-33-34,five-and-ten";

    @TempDir
    private Path folder;

    @Test
    void answersMarksStoriesAndTablesAgree() throws Exception {
        List<String> scenarios =
                Arrays.asList(System.getProperty("anachron.only", QUICK).split(","));
        scenarios.forEach(scenario -> WholeCatalogue.run(scenario, folder));
        assertThat(problems(scenarios, folder)).isEmpty();
    }

    /**
     * A mark that says something else than the tables is noticed, in each place that it
     * contradicts.
     */
    @Test
    void aContradictionIsNoticed() throws Exception {
        WholeCatalogue.run("two-primaries", folder);
        Path data = folder.resolve("two-primaries/report.json");
        String right = Files.readString(data);
        String wrong = right.replaceFirst(
                "\"value\":\"\",\"what\":\"the last read was too low by 65\",\"but\":\"[^\"]*\",\"style\":\"bad\"",
                "\"value\":\"0\",\"what\":\"lost additions\",\"but\":\"\",\"style\":\"good\"");
        assertThat(wrong).isNotEqualTo(right);
        Files.writeString(data, wrong);
        assertThat(problems(List.of("two-primaries"), folder))
                .containsExactly(
                        "two-primaries: ‘last-write-wins’ is marked 0 lost additions, and tells Why it"
                                + " was violated",
                        "two-primaries: ‘last-write-wins’ is marked 0 lost additions, and the table has"
                                + " 65");
    }

    @Tag("brief")
    @Test
    void textsThatOverlapOrAreCutAreNoticed() {
        String svg = """
                <svg viewBox="0 0 200 60"><text class="b" x="10" y="20">has 8</text>
                <text class="b halo" text-anchor="middle" x="70" y="24">yes, token 9</text>
                <text font-size="14" x="170" y="50">a long name</text><text class="m" x="0" y="50">loss of…</text></svg>""";

        assertThat(LabelJudge.problems("p", svg))
                .containsExactly(
                        "p: overlap: has 8 / yes, token 9",
                        "p: cut: a long name",
                        "p: cut: loss of…");
    }

    /** The questions of a variant must go on until the violation. */
    @Test
    void aQuestionThatEndsTooEarlyIsNoticed() throws Exception {
        WholeCatalogue.run("gc-pause-lock", folder);
        Path data = folder.resolve("gc-pause-lock/report.json");
        String right = Files.readString(data);
        String late = "(\"stopNanos\":)[1-9]\\d*(,\"atNanos\":)\\d+";
        String wrong = right.replaceFirst(late, "$10$21").replaceFirst(late, "$10$21");
        assertThat(wrong).isNotEqualTo(right);
        Files.writeString(data, wrong);
        assertThat(problems(List.of("gc-pause-lock"), folder))
                .containsExactly(
                        "gc-pause-lock: ‘no-fencing’ ends its questions before the violation");
    }

    /** Of the pages in that folder; also where the answer that an author wrote is not given. */
    static List<String> problems(List<String> scenarios, Path folder) throws Exception {
        List<String> problems = new ArrayList<>();
        for (String name : scenarios) {
            PageView page = page(name, folder);
            problems.addAll(Agreement.problems(page));
            problems.addAll(LabelJudge.problems(page));
            page.variants().forEach(variant -> asked(name, variant, problems));
            Scenario scenario = ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                    .scenario();
            boolean whole = page.variants().size() == scenario.variants().size();
            if (whole && !page.answer().startsWith(begin(scenario))) {
                problems.add(name + ": its own answer is not borne out, but " + page.answer());
            }
        }
        return problems;
    }

    /** Every variant asks something, and its last question does not end before what went wrong. */
    private static void asked(String name, VariantView variant, List<String> problems) {
        String where = name + ": ‘" + variant.row().name() + "’ ";
        if (variant.lesson().questions().isEmpty()) {
            problems.add(where + "asks nothing");
        }
        boolean broke = variant.why().title().equals("Why it was violated");
        // A story ends with its conclusion; the author's notes may go on.
        long told = variant.why().steps().stream()
                .filter(step -> step.text().startsWith("So "))
                .mapToLong(VariantView.Step::atNanos)
                .max()
                .orElse(0);
        for (Question question : variant.lesson().questions()) {
            if (question.stopNanos() >= question.atNanos()
                    || !question.choices().contains(question.right())
                    || question.reveal().isBlank()) {
                problems.add(where + "has no answer to: " + question.ask());
            }
        }
        if (broke && variant.lesson().questions().stream().allMatch(one -> one.atNanos() < told)) {
            problems.add(where + "ends its questions before the violation");
        }
    }

    private static String begin(Scenario scenario) {
        return scenario.told().answer().stream()
                .flatMap(sentence -> sentence.parts().stream())
                .limit(1)
                .map(part -> part instanceof Words words ? words.text() : "")
                .findFirst()
                .orElse("");
    }

    private static PageView page(String scenario, Path folder) throws Exception {
        return ReportJson.read(StoredResult.read(folder.resolve(scenario)));
    }
}
