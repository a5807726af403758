package dev.anachron.search.sweep;

import dev.anachron.answer.SweepLabels;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.Heading;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.load.experiment.Amount;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Variables;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds what a sweep varies and what it measures. It reads only the scenario and the design, so it
 * also works for a stored sweep.
 */
final class VariablesReader {
    private VariablesReader() {}

    static Variables of(Source scenario, Design design) throws InvalidScenarioException {
        SweepSection section = SweepLoader.section(scenario);
        List<Factor> factors = IntStream.range(
                        0, design.cells().getFirst().sets().size())
                .mapToObj(index -> factor(
                        index,
                        section.labels(),
                        design.cells().stream()
                                .map(cell -> cell.sets().get(index))
                                .distinct()
                                .toList()))
                .toList();
        return new Variables(
                Heading.of(scenario).question(),
                SubjectNames.parse(section.about()),
                section.also().stream().map(SubjectNames::parse).toList(),
                section.isPresent(),
                factors,
                subject -> SweepLabels.ofQuantity(subject, section.labels()));
    }

    /**
     * One varied setting: numeric if its values are distinct amounts of one unit. A range such as
     * {@code 150ms..300ms} counts as its lower end.
     */
    private static Factor factor(int index, Map<String, String> labels, List<String> sets) {
        String path = Grid.path(sets.getFirst());
        String label = labels.getOrDefault(path, SweepLabels.ofPath(path));
        Factor categorical = new Factor(index, path, label, "", Map.of());
        Map<String, Double> numbers = new LinkedHashMap<>();
        SortedSet<String> units = new TreeSet<>();
        for (String set : sets) {
            try {
                Amount amount =
                        Amount.read(set.substring(path.length() + 1).split("\\.\\.", -1)[0]);
                numbers.put(set, amount.number().doubleValue());
                if (amount.number().signum() != 0) {
                    units.add(amount.unit());
                }
            } catch (Malformed noNumber) {
                return categorical;
            }
        }
        if (units.size() != 1 || Set.copyOf(numbers.values()).size() < sets.size()) {
            return categorical;
        }
        boolean ranges = sets.stream().anyMatch(set -> set.contains(".."));
        return new Factor(
                index, path, label, units.first() + (ranges ? ", lower end" : ""), numbers);
    }
}
