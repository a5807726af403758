package dev.anachron.pictures;

import dev.anachron.Golden;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The table of the pictures that are too crowded for all their labels. A count may only fall;
 * {@code -Danachron.golden=rewrite} records it.
 */
final class MisplacedLabels {
    private static final Path TABLE =
            Path.of("src/test/resources/dev/anachron/pictures/misplaced-labels.tsv");

    private MisplacedLabels() {}

    /** @param inGallery the names of the pictures that may have none */
    static synchronized List<String> beyondTheTable(
            String scenario, List<Picture> pictures, List<String> inGallery) throws IOException {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (String line : Files.readAllLines(TABLE)) {
            int tab = line.lastIndexOf('\t');
            counts.put(line.substring(0, tab), Integer.parseInt(line.substring(tab + 1)));
        }
        if (Golden.isRewritten()) {
            counts.keySet().removeIf(key -> key.startsWith(scenario + "\t"));
        }
        List<String> wrong = new ArrayList<>();
        for (Picture picture : pictures) {
            String key = scenario + "\t" + picture.name();
            List<String> found = Overprints.misplaced(picture);
            if (Golden.isRewritten() && !found.isEmpty()) {
                counts.put(key, found.size());
            }
            int allowed = inGallery.contains(picture.name()) ? 0 : counts.getOrDefault(key, 0);
            if (found.size() > allowed) {
                wrong.add(picture.name() + ": at most " + allowed + " of " + found);
            }
        }
        if (Golden.isRewritten()) {
            Files.write(
                    TABLE,
                    counts.entrySet().stream()
                            .map(row -> row.getKey() + "\t" + row.getValue())
                            .toList());
        }
        return wrong;
    }
}
