package dev.anachron.rewording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.text.Narrator;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.report.Judged;
import dev.anachron.report.Limits;
import dev.anachron.report.content.Report;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Reports;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No code reads a sentence: with other labels, verdicts, numbers and the shapes in pictures stay
 * the same.
 */
@Tag("long")
class RewordingTest {
    private static final Pattern TEXT = Pattern.compile(
            "<(text|title|desc)[ >].*?</\\1>| aria-label=\"[^\"]*\"", Pattern.DOTALL);

    /**
     * In the last row no node accepts or decides anything, so only the role of a proposer makes
     * termination tested.
     */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        gc-pause-lock      | no-fencing               |
        dethroned-leader   | local                    |
        one-way-link       |                          |
        ephemeral-election |                          |
        session-rules      |                          |
        session-rules      | new-leader-ends-sessions |
        write-skew         |                          |
        two-proposers      |                          |
        async-failover     | async                    |
        shopping-cart      |                          |
        duelling-proposers | back-off                 | faults=[{ at: 0s, crash: [n2, n3] }]
        """)
    void otherWordsChangeNothingElse(
            String name, @Nullable String variantName, @Nullable String set) throws Exception {
        List<String> sets = set == null ? List.of() : List.of(set);
        List<String> selected = variantName == null ? List.of() : List.of(variantName);
        Scenario scenario = ScenarioLoader.load(
                        new Library().find(name), new Overrides(sets, null, selected))
                .scenario();
        Scenario.Variant variant = scenario.variants().stream()
                .filter(one -> variantName == null || one.name().equals(variantName))
                .findFirst()
                .orElseThrow();
        Run run = Simulation.of(variant.setup(), scenario.seed())
                .watchedUpTo(Long.MAX_VALUE)
                .run();
        Run reworded = Rewording.of(run);
        assertThat(reworded.trace().text()).isNotEqualTo(run.trace().text());

        Judged before = Judgement.check(List.of(new Simulated(variant, run))).get(0);
        Judged after =
                Judgement.check(List.of(new Simulated(variant, reworded))).get(0);

        assertThat(verdicts(after)).isEqualTo(verdicts(before));
        assertThat(after.measures()).isEqualTo(before.measures());
        assertThat(claims(after)).isEqualTo(claims(before));
        Map<String, String> shapes = shapes(scenario, before);
        Map<String, String> others = shapes(scenario, after);
        assertThat(others.keySet()).isEqualTo(shapes.keySet());
        assertThat(shapes.keySet().stream()
                        .filter(picture ->
                                !Objects.equals(shapes.get(picture), others.get(picture))))
                .as("pictures with other shapes")
                .isEmpty();
    }

    /** All of each verdict but its sentences. */
    private static List<String> verdicts(Judged judged) {
        return judged.findings().stream()
                .map(finding -> finding.subject().key() + " " + withoutWords(finding.verdict()))
                .toList();
    }

    /** The kind, the moment, the operation and the parties of every claim in every story. */
    private static List<String> claims(Judged judged) {
        Narrator narrator = new Narrator(judged.dossier());
        return Stream.concat(judged.findings().stream(), Limits.brokenIn(judged).stream())
                .flatMap(finding -> new Stories(judged).claims(finding).stream())
                .map(claim -> claim.getClass().getSimpleName() + " " + claim.atNanos() + " "
                        + narrator.sentence(claim).parties())
                .toList();
    }

    private static String withoutWords(Verdict verdict) {
        return verdict.status() + " " + verdict.tested() + " "
                + verdict.evidence().stream()
                        .map(one ->
                                List.of(one.operation(), one.atNanos(), one.entry(), one.parties()))
                        .toList();
    }

    /** The drawings of a run's page without their texts, by name. */
    private static Map<String, String> shapes(Scenario scenario, Judged judged) {
        Report report = Reports.of(scenario, scenario.seed(), "", "", List.of(judged));
        VariantView view = PageView.of(report, film -> "").variants().get(0);
        Map<String, String> drawings = new LinkedHashMap<>();
        drawings.put("wide", view.glance().wide());
        drawings.put("narrow", view.glance().narrow());
        drawings.put("bare", view.glance().bare());
        drawings.put("overview", view.timeline().overview());
        drawings.put("close-up", view.timeline().closeUp());
        view.charts().forEach(chart -> drawings.put(chart.name(), chart.svg("")));
        drawings.replaceAll((name, svg) -> TEXT.matcher(svg).replaceAll(""));
        return drawings;
    }
}
