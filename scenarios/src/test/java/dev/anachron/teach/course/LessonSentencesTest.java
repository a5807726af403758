package dev.anachron.teach.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.anachron.Sample;
import dev.anachron.answer.Answer;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measures;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioKnobs;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.knob.Knob;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Reports;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Sentence;
import dev.anachron.teach.course.LessonClaims.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For the ends of every knob and for 20 seeds, no sentence of a lesson's author contradicts the
 * run. {@link LessonClaims} judges the answer. Any other text may appear only with the very run
 * that its author saw, which the hash of the trace shows.
 */
@Tag("long")
class LessonSentencesTest {
    private static final int SEEDS = 20;

    static List<String> lessons() throws Exception {
        String only = System.getProperty("anachron.only", "");
        return Courses.shipped(new Library().names()).lessons().stream()
                .map(Syllabus.Lesson::scenario)
                .filter(name -> only.isEmpty() || List.of(only.split(",", -1)).contains(name))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    @Sample.OneRowIn(3)
    void noSentenceOfTheAuthorContradictsTheRun(String lesson) throws Exception {
        Source source = new Library().find(lesson);
        Scenario written = ScenarioLoader.load(source, Overrides.NONE).scenario();
        assumeFalse(written.told().answer().isEmpty(), "the answer of an experiment is computed");
        List<Claim> claims = Objects.requireNonNull(LessonClaims.ALL.get(lesson));
        assertThat(claims).hasSameSizeAs(written.told().answer());
        assertThat(written.told().questions())
                .filteredOn(question -> question.variant().isEmpty())
                .hasSizeGreaterThan(1);

        List<String> wrong = new ArrayList<>();
        int judged = 0;
        for (Overrides change : changes(source)) {
            Scenario scenario = ScenarioLoader.load(source, change).scenario();
            String where = change.sets() + ", seed " + scenario.seed() + ": ";
            Map<String, Judged> runs = new HashMap<>();
            List<Judged> needed = new ArrayList<>();
            for (Variant variant : scenario.variants()) {
                boolean first = needed.isEmpty();
                if (first
                        || claims.stream().anyMatch(one -> one.variant().equals(variant.name()))
                        || written.told().answer().stream()
                                .anyMatch(one -> one.variants().contains(variant.name()))) {
                    needed.add(run(scenario, variant));
                    runs.put(variant.name(), needed.get(needed.size() - 1));
                }
                if (hasOtherText(scenario, variant, first)
                        && !isAsWritten(scenario, variant, written)) {
                    wrong.add(where + "text about " + variant.name());
                }
            }
            Report report = Reports.of(scenario, scenario.seed(), "", "", needed);
            String answer = Answer.of(report).text();
            for (Claim claim : claims) {
                if (answer.contains(claim.words())) {
                    judged++;
                    Judged run = Objects.requireNonNull(runs.get(claim.variant()));
                    if (!claim.holds().test(run, answer)) {
                        wrong.add(where + "'" + claim.words() + "' in " + answer);
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(judged).as("sentences that were shown").isGreaterThan(SEEDS * claims.size() / 2);
    }

    private static List<Overrides> changes(Source source) throws Exception {
        List<Overrides> all = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            all.add(new Overrides(List.of(), seed, List.of()));
        }
        for (Knob knob : ScenarioKnobs.of(source, Overrides.NONE)) {
            for (int end : List.of(0, knob.values().size() - 1)) {
                String set = knob.path() + "=" + knob.values().get(end);
                all.add(new Overrides(List.of(set), null, List.of()));
            }
        }
        return all;
    }

    private static boolean hasOtherText(Scenario scenario, Variant variant, boolean first) {
        return !variant.story().isEmpty()
                || !variant.captions().isEmpty()
                || scenario.told().questions().stream()
                        .anyMatch(one -> one.variant().equals(first ? "" : variant.name()));
    }

    private static boolean isAsWritten(Scenario scenario, Variant variant, Scenario written) {
        Variant known = written.variants().get(scenario.variants().indexOf(variant));
        return hash(variant, scenario.seed()).equals(hash(known, written.seed()));
    }

    private static String hash(Variant variant, long seed) {
        return Simulation.of(variant.setup(), seed).withoutTrace().run().trace().hash();
    }

    /** Judges only what the expectations and the answer name, which is much faster. */
    private static Judged run(Scenario scenario, Variant variant) {
        List<String> names = Stream.concat(
                        variant.expectations().stream()
                                .map(expectation -> expectation.subject().key()),
                        scenario.told().answer().stream()
                                .flatMap(sentence -> sentence.parts().stream())
                                .map(part ->
                                        part instanceof Sentence.Blank blank ? blank.name() : ""))
                .toList();
        Simulated run = new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()));
        if (IsolationChecker.judges(run.run().history())) {
            return Judgement.inShort(run);
        }
        return new Judgement(
                        _ -> Checkers.GENERAL.stream()
                                .filter(one -> names.contains(one.promise().key()))
                                .toList(),
                        Measures.ALL.stream()
                                .filter(one -> names.contains(one.key()))
                                .toList())
                .judge(run);
    }
}
