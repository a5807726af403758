package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.generated.Findings.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Judges the scenarios with the numbers {@code -Danachron.scenarios=1..200000} on all processors.
 * It goes on after a defect, and shrinks the first scenario with each kind of defect into
 * {@code target/generated}.
 */
@EnabledIfSystemProperty(named = "anachron.scenarios", matches = "\\d+\\.\\.\\d+")
@Tag("long")
class LongSearchTest {
    private static final Path FOLDER = Path.of("target", "generated");
    private static final int PROGRESS_EVERY = 10_000;

    /**
     * A search of this many scenarios meets each kind of damage with each protocol and type of
     * object.
     */
    private static final int ENOUGH_FOR_ALL = 40_000;

    private final Tally tally = new Tally();

    /** By kind of defect, the first scenario that has it. */
    private final SortedMap<String, Long> first = new ConcurrentSkipListMap<>();

    @Test
    void noJudgeFindsADefect() throws InterruptedException, IOException {
        String[] range = System.getProperty("anachron.scenarios").split("\\.\\.");
        AtomicLong next = new AtomicLong(Long.parseLong(range[0]));
        long last = Long.parseLong(range[1]);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            Thread thread = new Thread(() -> search(next, last));
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        System.out.println(tally.table());
        List<String> defects = new ArrayList<>();
        Files.createDirectories(FOLDER);
        for (Map.Entry<String, Long> found : first.entrySet()) {
            Document smallest =
                    shrunk(ScenarioGenerator.numbered(found.getValue()), found.getKey());
            Path file =
                    Files.writeString(FOLDER.resolve(found.getValue() + ".yaml"), smallest.yaml());
            defects.add(file + ": "
                    + defect(smallest, found.getKey())
                            .map(Defect::toString)
                            .orElse(found.getKey()));
        }
        assertThat(defects).isEmpty();
        if (tally.all(Findings.Count.RAN) >= ENOUGH_FOR_ALL) {
            assertThat(tally.unproven()).as("judges that had nothing to prove").isEmpty();
            assertThat(4 * tally.all(Findings.Count.DAMAGE))
                    .isGreaterThan(tally.all(Findings.Count.RAN));
        }
        assertThat(tally.all(Findings.Count.RAN) + tally.all(Findings.Count.REFUSED))
                .isEqualTo(last - Long.parseLong(range[0]) + 1);
    }

    private void search(AtomicLong next, long last) {
        for (long number = next.getAndIncrement();
                number <= last;
                number = next.getAndIncrement()) {
            Findings findings = Judges.of(ScenarioGenerator.numbered(number));
            tally.add(findings);
            for (Defect defect : findings.defects()) {
                if (first.merge(defect.kind(), number, Math::min) == number) {
                    System.out.println(number + ": " + defect.kind());
                }
            }
            if (number % PROGRESS_EVERY == 0) {
                System.out.println(number + " scenarios");
            }
        }
    }

    private static Document shrunk(Document scenario, String kind) {
        return new ScenarioGenerator.Shrinking(scenario)
                .shrink()
                .map(Shrinkable::value)
                .filter(smaller -> defect(smaller, kind).isPresent())
                .findFirst()
                .map(smaller -> shrunk(smaller, kind))
                .orElse(scenario);
    }

    private static Optional<Defect> defect(Document scenario, String kind) {
        return Judges.of(scenario).defects().stream()
                .filter(defect -> defect.kind().equals(kind))
                .findFirst();
    }
}
