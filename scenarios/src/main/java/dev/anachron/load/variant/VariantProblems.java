package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Combines the problems of all variants. A problem of all variants belongs to the scenario, and is
 * reported once. Other problems name their variants, unless their place is within the variant.
 */
public final class VariantProblems {
    private static final Comparator<Problem> IN_FILE_ORDER =
            Comparator.comparingInt(Problem::line).thenComparingInt(Problem::column);

    private final Problems sharedProblems;
    private final int variantCount;
    private final Map<Problem, List<Plan>> plansByProblem = new LinkedHashMap<>();
    private final Set<Problem> missingKeys = new LinkedHashSet<>();

    public VariantProblems(Problems sharedProblems, int variantCount) {
        this.sharedProblems = sharedProblems;
        this.variantCount = variantCount;
    }

    public void add(Plan plan, Problems problems) {
        for (Problem problem : problems.all()) {
            plansByProblem.computeIfAbsent(problem, _ -> new ArrayList<>()).add(plan);
            if (problems.isMissingKey(problem)) {
                missingKeys.add(problem);
            }
        }
    }

    /** The first problems in the order of the file. */
    public List<Problem> all() {
        Set<Problem> all = new LinkedHashSet<>(sharedProblems.all());
        plansByProblem.forEach((problem, plans) -> all.add(named(problem, plans)));
        return Problems.first(all.stream().sorted(IN_FILE_ORDER).toList());
    }

    private Problem named(Problem problem, List<Plan> plans) {
        boolean inVariant = plans.stream().allMatch(plan -> isInside(plan, problem));
        if (inVariant && missingKeys.contains(problem) && plans.stream().noneMatch(Plan::isBase)) {
            return new Problem(
                    problem.place(),
                    problem.text()
                            + ". A variant replaces what it names; to change one setting, write its"
                            + " whole path, for example cluster.settings.reads: lease");
        }
        if (inVariant || plans.size() == variantCount || plans.stream().anyMatch(Plan::isBase)) {
            return problem;
        }
        List<String> names = plans.stream().map(plan -> "'" + plan.name() + "'").toList();
        String where = (names.size() == 1 ? " (in variant " : " (in variants ")
                + String.join(", ", names) + ")";
        return new Problem(problem.place(), problem.text() + where);
    }

    private static boolean isInside(Plan plan, Problem problem) {
        return plan.tree() != null && contains(plan.tree().value(), problem.place());
    }

    private static boolean contains(Tree tree, SourcePosition place) {
        if (tree.place().equals(place)) {
            return true;
        }
        if (tree instanceof Tree.Items list) {
            return list.items().stream().anyMatch(item -> contains(item, place));
        }
        return Tree.entriesOf(tree).stream()
                .anyMatch(entry -> entry.place().equals(place) || contains(entry.value(), place));
    }
}
