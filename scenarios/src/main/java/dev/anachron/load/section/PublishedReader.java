package dev.anachron.load.section;

import dev.anachron.check.Measure;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.scenario.Scenario.Published;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads {@code published:}: numbers from the literature with their source, by the names of
 * measures.
 */
public final class PublishedReader {
    public static final String SOURCE = "source";

    private PublishedReader() {}

    public static List<Published> read(Tree tree, List<Measure> measures, Problems problems) {
        List<Published> published = new ArrayList<>();
        List<String> keys = Stream.concat(Stream.of(SOURCE), measures.stream().map(Measure::key))
                .toList();
        Fields fields = Fields.of(tree, "'published'", keys, problems);
        if (fields == null) {
            return published;
        }
        String source = fields.requireText(SOURCE, "the paper and its figure");
        for (Entry entry : fields.mapping().entries()) {
            for (Measure measure : measures) {
                if (measure.key().equals(entry.key())) {
                    Double value = Fields.scalar(
                            entry.value(),
                            text -> Quantities.inUnit(text, measure.unit()),
                            problems);
                    if (value != null) {
                        published.add(new Published(measure, value, source));
                    }
                }
            }
        }
        return published;
    }
}
