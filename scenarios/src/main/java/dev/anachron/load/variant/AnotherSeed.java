package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Sense;
import dev.anachron.text.SourcePosition;

import java.util.List;

/** Another seed cannot refute "sometimes". The scenario's own seed is written down, so that a result's copy is judged alike. */
public final class AnotherSeed {
    private AnotherSeed() {}

    /** The changed scenario, with the file's seed if that differs and matters. */
    public static Mapping marked(Mapping file, Mapping changed) {
        long own = new ScenarioReader(file, new Problems()).sometimesSeed();
        return own == new ScenarioReader(changed, new Problems()).seed()
                        || changed.find(ScenarioReader.SOMETIMES_SEED) != null
                        || !saysSometimes(changed)
                ? changed
                : changed.with(new Trees(SourcePosition.option("--seed"))
                        .entry(ScenarioReader.SOMETIMES_SEED, own));
    }

    public static List<Expectation> expectations(List<Expectation> written) {
        return written.stream()
                .map(expectation -> expectation.sense() == Sense.SOMETIMES
                        ? new Expectation(
                                expectation.subject(),
                                expectation.demand(),
                                Sense.WITH_ANOTHER_SEED,
                                expectation.written())
                        : expectation)
                .toList();
    }

    private static boolean saysSometimes(Tree tree) {
        return tree instanceof Mapping map
                ? map.entries().stream().anyMatch(entry -> saysSometimes(entry.value()))
                : ExpectReader.SOMETIMES.matcher(Tree.textOf(tree)).find();
    }
}
