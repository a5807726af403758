package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.library.Library;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What must hold of every scenario in the catalogue. Each is run once here, with its page. A
 * quarter of them also run on every other Java of this machine; where there is no other, in a fresh
 * one of the same. {@code -Danachron.only=chaos,pbs} chooses some, and
 * {@code -Danachron.elsewhere=all} runs all on the other Javas.
 */
@Tag("long")
class EveryScenarioTest {
    private static final List<String> SCENARIOS = Sample.of(new Library().names());
    private static final List<String> RUN_TWICE = SCENARIOS.stream()
            .filter(name -> System.getProperty("anachron.elsewhere", "").equals("all")
                    || SCENARIOS.indexOf(name) % 4 == 0
                    || WholeCatalogue.isDrawn(name))
            .toList();
    /**
     * Another locale, time zone, encoding and user; the current folder and the order of scenarios
     * differ, too.
     */
    private static final List<String> OTHERWISE = List.of(
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.timezone=Pacific/Chatham",
            "-Dfile.encoding=ISO-8859-9",
            "-Duser.name=somebody");

    private static final ExecutorService BESIDE = Executors.newSingleThreadExecutor();
    private static final SortedMap<Java, Future<SortedMap<String, String>>> ELSEWHERE =
            new TreeMap<>((a, b) -> a.version().compareTo(b.version()));
    private static final SortedMap<String, Ran> HERE = new TreeMap<>();

    @TempDir
    private static Path here;

    @TempDir
    private static Path there;

    @BeforeAll
    static void runAll() throws Exception {
        List<Java> others = Java.others();
        for (Java java : others.isEmpty() ? List.of(Java.current()) : others) {
            ELSEWHERE.put(java, BESIDE.submit(() -> runThere(java)));
        }
        SCENARIOS.forEach(scenario -> HERE.put(scenario, WholeCatalogue.run(scenario, here)));
    }

    @AfterAll
    static void end() {
        BESIDE.shutdownNow();
    }

    static List<String> scenarios() {
        return SCENARIOS;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void itComesAsExpected(String scenario) {
        WholeCatalogue.assertFine(scenario, ran(scenario));
    }

    /** The command prints the transcript that {@link CatalogueResultsTest} keeps. */
    @ParameterizedTest
    @MethodSource("scenarios")
    void itTellsItsStoryAndItsFilesAgree(String scenario, @TempDir Path whole) throws Exception {
        assertThat(ran(scenario)
                        .out()
                        .replaceAll(
                                "(?m)^(Result|Report|Curve|Overview|Slide|Failure and cure|Two variants|Steps): .*\n",
                                "")
                        // An aimed slide has a line with its files, and one for each name.
                        .replaceAll("(?m)^\\S.*slide-\\d+\\.png.*\n(  .*\n)*", ""))
                .contains(Transcripts.read("run/" + scenario + ".txt"));
        Path result = here.resolve(scenario);
        if (WholeCatalogue.isInPart(scenario)) {
            result = whole.resolve(scenario);
            WholeCatalogue.assertFine(
                    scenario,
                    Ran.of(
                            "run",
                            scenario,
                            "--details",
                            "--no-report",
                            "--out",
                            result.toString()));
        }
        OneJudge.agrees(result);
    }

    @Test
    void noPageContradictsItself() throws Exception {
        assertThat(AgreementTest.problems(SCENARIOS, here))
                .as("what pages say here and otherwise there")
                .isEmpty();
    }

    /** All bytes of all files, with pictures and films unpacked. */
    @Test
    void everyJavaWritesTheSameContent() throws Exception {
        SortedMap<String, String> digests = Contents.digests(here);
        assertThat(digests).hasSizeGreaterThan(5 * SCENARIOS.size());
        for (String scenario : SCENARIOS) {
            assertThat(digests).containsKey(scenario + "/report.html");
        }
        digests.keySet()
                .removeIf(file -> !RUN_TWICE.contains(Path.of(file).getName(0).toString()));
        for (Java java : ELSEWHERE.keySet()) {
            assertThat(ELSEWHERE.get(java).get()).as("%s", java).isEqualTo(digests);
        }
    }

    private static Ran ran(String scenario) {
        Ran ran = HERE.get(scenario);
        assertThat(ran).isNotNull();
        return ran;
    }

    private static SortedMap<String, String> runThere(Java java) throws Exception {
        Path folder = there.resolve("a folder of " + java.version());
        List<String> arguments = new ArrayList<>(OTHERWISE);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-X"))
                .forEach(arguments::add);
        arguments.addAll(List.of("-cp", classPath(), WholeCatalogue.class.getName()));
        arguments.add(folder.toString());
        List<String> backwards = new ArrayList<>(RUN_TWICE);
        Collections.reverse(backwards);
        arguments.addAll(backwards);
        Ran ran = java.run(there, Map.of("LC_ALL", "C", "TZ", "Asia/Kathmandu"), arguments);
        assertThat(ran.err()).doesNotContain("Exception", "Error");
        assertThat(ran.code()).isZero();
        return Contents.digests(folder);
    }

    /** Surefire hides the class path in a jar of its own; it tells it under this name. */
    private static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
