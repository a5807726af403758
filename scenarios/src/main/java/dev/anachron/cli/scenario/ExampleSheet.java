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

/** Complete example lines for scenarios, in one paragraph per section. */
public final class ExampleSheet {
    private static final String MARKS = "  ## ";
    private static final String VARIANTS = "variants";
    private static final int PER_PROBLEM = 2;

    private ExampleSheet() {}

    public static List<String> lines() {
        return marked().stream().map(line -> line.split(MARKS, -1)[0]).toList();
    }

    private static List<String> marked() {
        return Resources.text(ExampleSheet.class, "examples.txt").lines().toList();
    }

    /** Prints the samples for these files. Call it before printing their problems, so that those stay on the screen. */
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
        for (Sample sample : all.stream().filter(chosen::contains).toList()) {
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
        for (String line : marked()) {
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split(MARKS, -1);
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

    /** A mistake in a variant gets a variant, and a sample for the section that it changes. */
    private static Stream<Sample> choose(List<Sample> samples, Topic topic) {
        List<String> path = topic.path();
        Stream<Sample> chosen = best(samples, path.getFirst(), topic);
        if (path.getFirst().equals(VARIANTS) && path.size() > 2) {
            chosen = Stream.concat(chosen.limit(1), best(samples, path.get(2), topic));
        }
        return chosen.distinct().limit(PER_PROBLEM);
    }

    /** The samples that correct the mistaken word, or else the section's sample that is most like the mistake. */
    private static Stream<Sample> best(List<Sample> samples, String section, Topic topic) {
        List<String> words = Stream.concat(topic.path().stream(), Stream.of(topic.value()))
                .map(word -> word.replace('_', '-'))
                .toList();
        String key = topic.path().getLast();
        // The keys that lead to a mistake say more than those around it.
        ToLongFunction<Sample> likeness =
                sample -> 4 * sample.count(words) + sample.count(topic.nearby());
        Comparator<Sample> likest = Comparator.comparingLong(likeness).reversed();
        List<Sample> correcting = samples.stream()
                .filter(sample ->
                        sample.corrects(section, key) || sample.corrects(section, topic.value()))
                .sorted(likest)
                .toList();
        Stream<Sample> ofSection = samples.stream()
                .filter(sample -> sample.section().equals(section))
                .filter(sample -> correcting.isEmpty() || sample.count(List.of(key)) > 0)
                .sorted(likest)
                .limit(1);
        return Stream.concat(correcting.stream(), ofSection);
    }
}
