package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measures;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Sense;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a scenario says is no accident of its seed: each expectation holds for every seed, or, where
 * it says {@code sometimes}, for some. By default two seeds are tried; {@code -Danachron.seeds=200}
 * tries so many.
 */
@Tag("long")
class ManySeedsTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 2);

    /** With fewer, "sometimes" may well be never. */
    private static final long ENOUGH_FOR_SOMETIMES = 100;

    /** They have hundreds of thousands of probes: see {@link ManyProbesTest}. */
    private static final List<String> PROBED = List.of("pbs", "pbs-replicas");

    /** Has many thousands of reads: a seed more is no news. */
    private static final String LONG = "pbs-versions";

    private static final long ENOUGH_FOR_LONG = 20;

    /**
     * Those on Raft's rules and on locks show one schedule each, which their seed was chosen for.
     */
    private static final List<String> FAMILIES = List.of(
            "clocks", "consistency", "paxos", "pbft", "primary-backup", "quorum", "session", "zab");

    static List<String> names() throws IOException {
        String only = System.getProperty("anachron.only", "");
        List<String> names = new ArrayList<>();
        for (String family : FAMILIES) {
            try (Stream<Path> files = Files.list(Path.of("catalogue", family))) {
                files.map(file -> file.getFileName().toString().replace(".yaml", ""))
                        .filter(name ->
                                only.isEmpty() || List.of(only.split(",")).contains(name))
                        .forEach(names::add);
            }
        }
        return names.stream()
                .filter(name -> !PROBED.contains(name))
                .filter(name -> !name.equals(LONG) || SEEDS >= ENOUGH_FOR_LONG)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("names")
    void holdsOverSeeds(String name) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Variant variant : variants(name)) {
            unmet(variant, SEEDS).forEach((expectation, seeds) -> {
                boolean accepted = expectation.sense() == Sense.SOMETIMES
                        && (seeds.size() < SEEDS || SEEDS < ENOUGH_FOR_SOMETIMES);
                if (!seeds.isEmpty() && !accepted) {
                    wrong.add(variant.name() + ": " + expectation.text() + ": not met with "
                            + seeds.size() + " of " + SEEDS + " seeds: "
                            + seeds.entrySet().stream().limit(8).toList());
                }
            });
        }
        assertThat(wrong).as(name).isEmpty();
    }

    static List<String> ofTexts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("catalogue", "texts"))) {
            return Sample.of(
                    files.map(file -> file.getFileName().toString().replace(".yaml", ""))
                            .sorted()
                            .toList(),
                    4);
        }
    }

    /** Students who follow a text try other seeds. */
    @ParameterizedTest
    @MethodSource("ofTexts")
    void aTextsScenarioKeepsItsLessonIn19Of20Seeds(String name) throws Exception {
        SortedSet<Long> failed = new TreeSet<>();
        for (Variant variant : variants(name)) {
            unmet(variant, 20).values().forEach(seeds -> failed.addAll(seeds.keySet()));
        }
        assertThat(failed).hasSizeLessThanOrEqualTo(1);
    }

    private static List<Variant> variants(String name) throws Exception {
        return ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                .scenario()
                .variants();
    }

    /** For each expectation, with which seeds it was not met, and what was found instead. */
    private static Map<Expectation, SortedMap<Long, String>> unmet(Variant variant, long seeds) {
        List<Subject> subjects =
                variant.expectations().stream().map(Expectation::subject).toList();
        Judgement judgement = new Judgement(
                _ -> Checkers.GENERAL.stream()
                        .filter(c -> subjects.contains(c.promise()))
                        .toList(),
                Measures.ALL.stream().filter(subjects::contains).toList());
        Map<Expectation, SortedMap<Long, String>> unmet = new LinkedHashMap<>();
        variant.expectations().forEach(expectation -> unmet.put(expectation, new TreeMap<>()));
        LongStream.rangeClosed(1, seeds).forEach(seed -> {
            Judged judged =
                    judgement.judge(new Simulated(variant, Simulation.run(variant.setup(), seed)));
            judged.expectations().stream()
                    .filter(met -> !met.met())
                    .forEach(met -> unmet.computeIfAbsent(met.expectation(), _ -> new TreeMap<>())
                            .put(seed, met.measured()));
        });
        return unmet;
    }
}
