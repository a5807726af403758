package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Small scenarios and histories in which a feature meets a fault, with the answers that a reader
 * can check by hand.
 */
@Tag("long")
class VerdictCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/cases");

    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        lost-commit-list.yaml          |                | strict-serializable: violated, durability: violated, lost-writes: "= 1"
        lost-append-no-fault.yaml      |                | strict-serializable: violated, snapshot-isolation: violated, lost-writes: "= 1"
        crdt-item-lost.yaml            |                | durability: violated, lost-writes: "= 1"
        crdt-merge-loses.yaml          |                | durability: violated, lost-writes: "= 1"
        false-dirty-write.yaml         |                | read-uncommitted: holds, lost-writes: "= 2"
        half-a-transfer.yaml           |                | strict-serializable: holds, durability: holds, missing-money: "= 0"
        half-a-forgotten-transfer.yaml |                | durability: violated, missing-money: "= 30"
        committed-called-aborted.yaml  |                | serializable: holds
        duplicate-executed.yaml        |                | strict-serializable: holds, missing-money: "= 0"
        retry-at-another-node.yaml     |                | strict-serializable: holds
        no-stale-read-fails-bound.yaml |                | staleness.max: "<= 500ms"
        stale-after-power-cut.yaml     |                | stale-reads: "= 1"
        pmp-no-initial.yaml            | read-committed | serializable: violated, read-committed: holds
        pmp-no-initial.yaml            | by-locks       | serializable: violated, repeatable-read: holds
        pmp-no-initial.yaml            | serializable   | strict-serializable: holds
        phantom-initially.yaml         |                | strict-serializable: holds
        unanswered-writes-twice.yaml   |                | strict-serializable: holds
        two-rules-for-conflicts.yaml   |                | durability: holds, lost-writes: "= 0"
        counter-in-two-siblings.yaml   |                | lost-additions: "= 1", lost-writes: "= 1"
        given-up-write-stays.yaml      |                | siblings.max: "= 2"
        equal-siblings.yaml            |                | lost-additions: "= 1", lost-writes: "= 1"
        lost-subtraction.yaml          |                | durability: violated, lost-writes: "= 1"
        liar-names-no-server.yaml      |                | election-safety: holds
        same-item-twice.yaml           |                | strict-serializable: holds
        late-retry-undoes-delete.yaml  |                | durability: violated, lost-writes: "= 1"
        late-retry-of-delete.yaml      |                | durability: violated, lost-writes: "= 1"
        sums-on-two-branches.yaml      |                | durability: violated, lost-writes: "= 6"
        only-in-a-backups-log.yaml     |                | durability: violated, lost-writes: "= 1"
        only-in-a-cache.yaml           |                | durability: violated, lost-writes: "= 1"
        refused-swap-first.yaml        |                | durability: violated, lost-writes: "= 1"
        completed-by-a-rival.yaml      |                | durability: holds
        total-wrong-in-every-audit.yaml |                | constant-total: violated
        counter-set-to-zero.yaml       |                | lost-additions: "= 0", surplus-additions: "= 0"
        counter-that-was-written.yaml  |                | lost-additions: "= 0", surplus-additions: "= 0"
        deleted-set.yaml               |                | lost-items: "= 0", lost-additions: "= 0"
        merged-without-an-addition.yaml |                | stale-reads: "= 2"
        audit-of-some-accounts.yaml    |                | constant-total: holds
        versions-used-twice.yaml       |                | lost-writes: "= 12"
        made-of-its-own-version.yaml   |                | durability: holds, lost-writes: "= 0"
            version-of-another-object.yaml |                | durability: holds, lost-writes: "= 0"
            equal-write-after-power-cut.yaml |              | durability: violated, lost-writes: "= 1"
            first-token-is-zero.yaml       |                | linearizable: holds
            merge-undoes-removal.yaml      | base           | durability: violated, lost-writes: "= 1"
            merge-undoes-removal.yaml      | correct        | durability: holds
            merge-undoes-removal.yaml      | unseen-item    | durability: holds
            set-that-became-a-counter.yaml |                | linearizable: holds, lost-items: "= 0"
            comment-thread                 | replicas       | writes-follow-reads: violated
        """)
    void aRun(String scenario, String variant, String expect) {
        Ran ran = run(
                scenario,
                List.of(
                        "--variant",
                        variant == null ? "base" : variant,
                        "--set",
                        "expect={ " + expect + " }"));
        int expectations = expect.split(", ").length;
        // These are too short to test their promise; they must only not be said to break it.
        int untested = List.of(
                                "duplicate-executed.yaml",
                                "audit-of-some-accounts.yaml",
                                "first-token-is-zero.yaml")
                        .contains(scenario)
                ? 1
                : 0;
        assertThat(ran.out())
                .as(ran.err())
                .contains(
                        untested == 0
                                ? expectations + " of " + expectations
                                        + " expectations of the scenario met."
                                : (expectations - untested) + " of " + expectations
                                        + " expectations of the scenario met, 1 untested.");
    }

    @ParameterizedTest
    @CsvSource({"45ms", "50ms", "55ms", "60ms", "65ms"})
    void aReplicatedDecisionSurvivesACrashOfTheCoordinatorAtAnyMoment(String at) {
        Ran ran = run(
                "blocked-coordinator",
                List.of(
                        "--variant",
                        "replicated",
                        "--set",
                        "faults.1.at=" + at,
                        "--set",
                        "variants.replicated.expect={ serializable: holds }"));
        assertThat(ran.out()).contains("1 of 1 expectations of the scenario met.");
    }

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        lost-append-proof.edn         | strict-serializable | 1 | line 6
        lost-append-proof.edn         | strict-serializable | 1 | lacks T1's append of 1
        h-txn-map-order.jsonl         | strict-serializable | 0 | holds
        h-txn-read-without-answer.edn | strict-serializable | 2 | with the value that was read
        session-after-timeout.edn    | strong-session-serializable | 1 | in the same session
        counter-set-to-zero.edn       | linearizable        | 0 | holds
        swap-after-delete.edn         | causal              | 0 | holds
        reply-without-question.edn    | writes-follow-reads | 1 | writes-follow-reads violated
        """)
    void aHistory(String file, String level, int code, String says) {
        Ran ran = Ran.of("check", CASES.resolve(file).toString(), "--level", level);
        assertThat(ran.unwrapped() + ran.err()).contains(says);
        assertThat(ran.code()).isEqualTo(code);
    }

    @Test
    void historiesHoldWhatWasRead() throws IOException {
        assertThat(history("lost-commit-list.yaml"))
                .contains("[[:r \"x\" [2]]]")
                .doesNotContain("[1 2]");
        assertThat(history("pmp-no-initial.yaml", "--variant", "read-committed"))
                .contains("[[:r \"p1\" nil] [:r \"p1\" 30]]");
        assertThat(history("phantom-initially.yaml")).contains("[[:r \"x\" 10] [:r \"p1\" nil]]");
    }

    private String history(String scenario, String... more) throws IOException {
        run(scenario, List.of(more));
        return Files.readString(out.resolve(scenario).resolve("history.edn"));
    }

    private Ran run(String scenario, List<String> more) {
        String source = scenario.endsWith(".yaml") ? CASES.resolve(scenario).toString() : scenario;
        List<String> words = new ArrayList<>(List.of(
                "run", source, "--no-report", "--out", out.resolve(scenario).toString()));
        words.addAll(more);
        return Ran.of(words.toArray(String[]::new));
    }
}
