package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every number belongs to its row and its column, and to nothing wider. */
@Tag("long")
class OwnRowsTest {
    private static final String CASES = "src/test/resources/dev/anachron/tables/rows/";

    @TempDir
    private Path folder;

    /** @param pieces what is printed in this order, separated by {@code …} */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        run   | available          | During the partition base eu 0 % > 1 s > 1 s us 100 % 4.1 ms … r1 eu 100 % 2 ms 202 ms 84 % 2.8 s … base held 5 s (eu) r1 NO 1.7 s (writes of us2) | vailability
        run   | row-availability-a | During the partition base reader 24 % > 1 s 0 % calm reader 100 % 4.1 ms … base 3.9 s (reads of reader) calm none | time available
        run   | two-faults         | During the garbage collection … eu-app 100 % 81 ms 323 ms 0 % … During the partition … eu-app 100 % 1 ms 2.9 ms 51 % 2.7 s … eu-app 1 % > 1 s > 1 s | During the faults
        sweep | conditions         | median p99 … R1 healthy us-app 100 % 1.1 ms 3 ms … R1 gc us-app 100 % 1.1 ms 102 ms … eu-app 100 % 1.1 ms 2.8 ms 65 % 5.6 s | During
        sweep | all-but-a          | During the pause async 2 ms 100 % 996 ms … semi 2 ms 100 % 994 ms … far 4 ms 100 % 995 ms … quicker 2 ms 100 % 888 ms | all but
        sweep | phases-a           | Before the crash base … calm … During the crash base … calm | all but
        run   | phases-a           | Before the crash base 5.8 ms 67 % 359 ms calm 5.8 ms 67 % 359 ms During the crash base 6 ms 71 % 219 ms calm 6 ms 29 % 82 ms | During the faults
        run   | refused-1          | quorum 100 % 41 ms 0 % all 0 % refused … all > 5 s (app)    | > 1 ms
        sweep | refused-1          | quorum 100 % 41 ms 0 % all 0 % refused                      | > 1 ms
        run   | after-2            | Before the pause 9.5 ms 22 ms During the pause 917 ms 1.5 s After the pause 51 ms 836 ms | much as before
        sweep | after-2            | After the pause 228 ms                                      | much as before
        run   | control-1          | with-gc 2 ms 45 ms 0 % without 2 ms 2 ms 0 %                | Before
        sweep | control-1          | with-gc 2 ms 45 ms 0 % without 2 ms 2 ms 0 %                | Before
        run   | less-loss          | During the partition base 100 % 2.3 ms limited 27 % > 1 s … base 290 none limited 67 10.9 s (w) | stale reads
        run   | levels             | Before the partition strong us 100 % 434 ms 0 % … prefix = eventual … During the partition strong us 4 % > 1.4 s … 11.1 s (writes of asia) | all, roughly
        run   | roam               | During the delay base 2 ms 37 % 500 ms cure 2 ms 0 % … base NO NO cure held held | After the
        run   | spike-2            | Before the delay confirmed 4.1 ms … During the delay confirmed 104 ms 0 % 105 ms follower 2 ms 92 % 137 ms 105 ms | 4.06
        run   | stale              | base reader 100 % 6.2 ms 93 % 1.7 s cure reader 42 % > 1 s 0 % … cure held 2 s (reads of reader) | p99
        """)
    void aCasePrintsItsOwnNumbers(String command, String name, String pieces, String unsaid) {
        assertThat(flat(ran(command, CASES + name + ".yaml")))
                .containsSubsequence(pieces.split(" … ", -1))
                .doesNotContain(unsaid);
    }

    @Test
    void aLeaseCostsNothingWhileTheNetworkIsWhole() {
        Ran ran = ran("run", "dethroned-leader");

        assertThat(flat(ran))
                .contains("Before the partition local c1 99 % 4.5 ms 0 %"
                        + " read-index c1 99 % 8.1 ms 0 % lease c1 99 % 4.5 ms 0 %");
        assertThat(ran.out().replace(folder.toString(), "").lines())
                .hasSizeLessThanOrEqualTo(50)
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void aRunWithoutFaultsHasARowForEachVariant() {
        assertThat(flat(ran("run", "monotonic-reads")))
                .containsSubsequence(
                        "roaming 4.5 ms 27 % 39 ms sticky 4.5 ms 43 % 47 ms",
                        "roaming NO sticky held version-token held",
                        "Violated in all variants: linearizability");
    }

    @Test
    void aTableThatIsCutKeepsTheClientThatWasHarmed() throws IOException {
        String clients = IntStream.range(0, 40)
                .mapToObj("{ name: u%dx, workload: register, rate: 5/s }"::formatted)
                .collect(Collectors.joining(", "));
        Path file = Files.writeString(folder.resolve("e.yaml"), """
                duration: 5s
                cluster: { protocol: raft, nodes: 3 }
                clients: [%s]
                faults: [{ at: 1s, for: 3s, partition: [[u39x], [all]] }]
                """.formatted(clients));

        assertThat(flat(ran("run", file.toString())))
                .containsPattern("During the partition .* u39x \\d\\d? % > 1 s")
                .contains("Not all rows are shown");
    }

    private Ran ran(String command, String scenario) {
        List<String> words = new ArrayList<>(List.of(command, scenario, "--out", folder + "/out"));
        words.addAll(command.equals("run") ? List.of("--no-report") : List.of());
        return Ran.of(words.toArray(String[]::new));
    }

    private static String flat(Ran ran) {
        return (ran.err() + ran.out()).replaceAll("\\s+", " ");
    }
}
