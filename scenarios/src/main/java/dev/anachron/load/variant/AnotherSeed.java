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

/**
 * Relaxes "sometimes" expectations if a scenario runs with another seed than its author's, since
 * one other seed cannot refute them.
 */
public final class AnotherSeed {
    private AnotherSeed() {}

    /**
     * The changed scenario, with a note of the file's seed if the seed differs and something says
     * "sometimes". A stored copy is then judged alike.
     */
    public static Mapping marked(Mapping file, Mapping changed) {
        long fileSeed = new ScenarioReader(file, new Problems()).sometimesSeed();
        return fileSeed == new ScenarioReader(changed, new Problems()).seed()
                        || changed.find(ScenarioReader.SOMETIMES_SEED) != null
                        || !saysSometimes(changed)
                ? changed
                : changed.with(new Trees(SourcePosition.option("--seed"))
                        .entry(ScenarioReader.SOMETIMES_SEED, fileSeed));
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
