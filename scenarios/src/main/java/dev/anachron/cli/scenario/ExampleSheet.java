package dev.anachron.cli.scenario;

import dev.anachron.load.InvalidScenarioException.Topic;
import dev.anachron.load.InvalidScenarioException.Topics;
import dev.anachron.text.Resources;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Reads the sheet of example lines for scenarios, {@code examples.txt}. {@code help validate}
 * prints it whole; for a scenario with errors, it chooses and prints the lines that are most like
 * each mistake.
 */
public final class ExampleSheet {
    private static final String MARK_SEPARATOR = "  ## ";
    private static final String VARIANTS = "variants";
    private static final int PER_PROBLEM = 2;

    private ExampleSheet() {}

    public static List<String> lines() {
        return linesWithMarks().stream()
                .map(line -> line.split(MARK_SEPARATOR, -1)[0])
                .toList();
    }

    private static List<String> linesWithMarks() {
        return Resources.text(ExampleSheet.class, "examples.txt").lines().toList();
    }

    /**
     * Prints the samples for these files. Call it before printing their problems, so that those
     * stay on the screen.
     */
    public static void printSamples(List<Topics> files, PrintWriter err) {
        if (files.stream().allMatch(file -> file.topics().isEmpty())) {
            return;
        }
        List<Sample> all = samples();
        List<Sample> chosen = files.stream()
                .flatMap(file -> file.topics().stream()
                        .flatMap(topic -> choose(
                                all.stream()
                                        .filter(sample -> sample.fits(file.protocol()))
                                        .toList(),
                                topic)))
                .toList();
        err.println("For examples of all sections, type: anachron help validate");
        if (!chosen.isEmpty()) {
            err.println("Examples for the errors below:");
            err.println();
        }
        String heading = "";
        for (Sample sample : all) {
            if (!chosen.contains(sample)) {
                continue;
            }
            if (sample.isIndented() && !sample.section().equals(heading)) {
                heading = sample.section();
                err.println(heading + ":");
            }
            err.println(sample.text());
        }
        err.println();
        err.flush();
    }

    static List<Sample> samples() {
        List<Sample> samples = new ArrayList<>();
        String section = "";
        for (String line : linesWithMarks()) {
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split(MARK_SEPARATOR, -1);
            if (!line.startsWith(" ")) {
                section = line.substring(0, line.indexOf(':'));
            }
            if (!line.equals(section + ":")) {
                samples.add(new Sample(
                        section,
                        parts[0],
                        parts.length > 1 ? List.of(parts[1].split(" ", -1)) : List.of()));
            }
        }
        return samples;
    }

    /**
     * Chooses the samples for one mistake. A mistake in a variant gets a sample variant, and a
     * sample of the section that the variant changes.
     */
    private static Stream<Sample> choose(List<Sample> samples, Topic topic) {
        List<String> path = topic.path();
        Stream<Sample> chosen = best(samples, path.getFirst(), topic);
        if (path.getFirst().equals(VARIANTS) && path.size() > 2) {
            chosen = Stream.concat(chosen.limit(1), best(samples, path.get(2), topic));
        }
        return chosen.distinct().limit(PER_PROBLEM);
    }

    /**
     * The samples that correct the mistaken word, or else the section's sample that is most like
     * the mistake.
     */
    private static Stream<Sample> best(List<Sample> samples, String section, Topic topic) {
        List<String> words = Stream.concat(topic.path().stream(), Stream.of(topic.value()))
                .map(word -> word.replace('_', '-'))
                .toList();
        String key = topic.path().getLast();
        // The keys on the path to a mistake weigh four times as much as those around it.
        ToLongFunction<Sample> likeness =
                sample -> 4 * sample.count(words) + sample.count(topic.nearby());
        Comparator<Sample> mostSimilarFirst = Comparator.comparingLong(likeness).reversed();
        List<Sample> correcting = samples.stream()
                .filter(sample ->
                        sample.corrects(section, key) || sample.corrects(section, topic.value()))
                .sorted(mostSimilarFirst)
                .toList();
        Stream<Sample> ofSection = samples.stream()
                .filter(sample -> sample.section().equals(section))
                .filter(sample -> correcting.isEmpty() || sample.count(List.of(key)) > 0)
                .sorted(mostSimilarFirst)
                .limit(1);
        return Stream.concat(correcting.stream(), ofSection);
    }
}
