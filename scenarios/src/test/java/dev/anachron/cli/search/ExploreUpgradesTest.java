package dev.anachron.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four servers that are upgraded one after the other are too many to try everything. */
class ExploreUpgradesTest {
    @TempDir
    private Path folder;

    /** Two servers that take half for a majority elect themselves; one alone has no rival. */
    @Test
    void aStepThatIsNotExploredToTheEndDoesNotHideALaterOne() {
        Ran ran = explore("half-is-a-majority");
        assertThat(ran.out().lines().filter(line -> line.startsWith("raft, "))).hasSize(3);
        assertThat(ran.unwrapped())
                .containsSubsequence(
                        "not explored to the end",
                        " when n1 and n2 have version new:",
                        "election-safety is violated; found after");
        assertThat(ran.code()).isEqualTo(1);
    }

    /** Nothing is proven, even if a later step is soon explored. */
    @Test
    void withoutAViolationTheResultIsAsUncertainAsItsWorstStep() {
        assertThat(explore("read-before-own-commit", "--json").out())
                .contains("\"end\" : \"states\"");
        assertThat(explore("read-before-own-commit").code()).isEqualTo(Exit.UNDECIDED);
    }

    private Ran explore(String bug, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "explore",
                "small-election",
                "--variant=raft",
                "--no-report",
                "--crashes=0",
                "--states=4000",
                "--out=" + folder.resolve("out"),
                "--set=cluster.nodes=4",
                "--set=cluster.versions={ new: { settings: { bugs: [" + bug + "] } } }",
                "--set=faults=[{ at: 100ms, upgrade: { on: [n1, n2, n3], version: new } }]"));
        words.addAll(List.of(more));
        return Ran.of(words.toArray(String[]::new));
    }
}
