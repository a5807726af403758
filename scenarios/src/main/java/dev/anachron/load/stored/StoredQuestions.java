package dev.anachron.load.stored;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Drops the questions after the end of their run. Format 1 accepted them, but never asked them. */
final class StoredQuestions {
    private StoredQuestions() {}

    static Mapping withoutLate(Mapping scenario, Problems notices) {
        List<Tree> all = Tree.itemsOf(scenario.value(ToldReader.QUESTIONS));
        List<Tree> kept = new ArrayList<>();
        for (Tree item : all) {
            if (item instanceof Mapping question && isLate(question, scenario)) {
                notices.notice(
                        item.place(), "this question is after the end of the run, and is left out");
            } else {
                kept.add(item);
            }
        }
        if (kept.equals(all)) {
            return scenario;
        }
        return kept.isEmpty()
                ? scenario.without(ToldReader.QUESTIONS)
                : scenario.with(ToldReader.QUESTIONS, new Items(scenario.place(), kept));
    }

    private static boolean isLate(Mapping question, Mapping scenario) {
        Problems ignored = new Problems();
        Tree at = question.value("at");
        Long atNanos = at == null ? null : Fields.scalar(at, Quantities::moment, ignored);
        if (atNanos == null) {
            return false;
        }
        ScenarioReader head = new ScenarioReader(scenario, ignored);
        String name = question.text("variant");
        return head.plans().stream()
                .filter(plan -> name.isEmpty() ? plan.isBase() : plan.name().equals(name))
                .map(plan -> StoredScenario.variant(scenario, plan))
                .filter(variant -> isAuthorsRun(variant, scenario))
                .flatMap(variant -> Stream.ofNullable(StoredVariant.setup(variant, head.seed())))
                .anyMatch(setup -> atNanos > setup.durationNanos());
    }

    /** A user may have shortened the run. The author's questions are then withheld, but stay. */
    private static boolean isAuthorsRun(Mapping variant, Mapping scenario) {
        Fields top = ScenarioReader.top(scenario, new Problems());
        return !top.has(ScenarioReader.WRITTEN_FOR) || WrittenFor.read(top).fits(variant);
    }
}
