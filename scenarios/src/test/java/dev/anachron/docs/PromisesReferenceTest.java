package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checkers;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Precondition;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.StepRule;
import dev.anachron.spi.StepRules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/promises.md} is made from what the protocols state. */
class PromisesReferenceTest {
    private static final String HEAD = """
        # What each protocol promises

        A protocol keeps the promises of a row, and all [weaker ones](models.md), in every run that meets the row's
        conditions and has only failures that it tolerates. [Generated scenarios](../testing.md#generated-scenarios) test
        each row. Other runs may keep a promise, too, but need not.

        All rows assume that no [bug switch](bugs.md) is on, that clients have no `optimistic` reads, no other `markers`
        than `per-shard` and no other `guarantee` than `causal`, and that `versions` differ only in durations.

        ## Failures

        | failure | caused by | tolerated unless a row says otherwise |
        |---|---|---|
        """;

    private static final String RULES = """

            ## Rules of single steps

            A protocol [declares](../guide/hunt.md#rules-of-single-steps) these. The last column has the facts that a rule needs, and
            the methods of `ConsensusState`. Those in brackets let it see more.

            | rule | says | in `StepRules` | needs |
            |---|---|---|---|
            """;

    @Test
    void thePageIsWhatTheProtocolsState() throws IOException {
        StringBuilder page = new StringBuilder(HEAD);
        for (FailureMode mode : FailureMode.values()) {
            page.append("| " + name(mode) + " | " + causes(mode) + " | "
                    + (FailureMode.BENIGN.contains(mode) ? "yes" : "no") + " |\n");
        }
        page.append("\n## Promises\n\n| protocol | keeps | with | failures |\n|---|---|---|---|\n");
        for (Protocol protocol : Protocols.ALL) {
            protocol.promises().forEach(kept -> page.append(row(protocol, kept)));
            if (protocol.promises().isEmpty()) {
                page.append("| `" + protocol.name() + "` | nothing | | |\n");
            }
        }
        page.append(RULES);
        for (StepRule rule : StepRule.values()) {
            page.append("| `" + rule.text() + "` | " + rule.sentence() + " | " + sets(rule) + " | "
                    + needs(rule) + " |\n");
        }
        Generated.check("promises.md", page.toString());
    }

    @Test
    void protocolsNameOnlyPromisesThatExist() {
        assertThat(Protocols.ALL.stream()
                        .flatMap(protocol -> protocol.promises().stream())
                        .flatMap(kept -> kept.promises().stream()))
                .isSubsetOf(Checkers.all().stream()
                        .map(checker -> checker.promise().key())
                        .toList());
    }

    private static String row(Protocol protocol, KeptPromises kept) {
        String promises = kept.promises().stream()
                .map(promise -> "`" + promise + "`")
                .collect(Collectors.joining(", "));
        String conditions = kept.preconditions().stream()
                .map(Precondition::text)
                .collect(Collectors.joining("; "));
        String failures = Stream.of(FailureMode.values())
                .filter(mode ->
                        kept.tolerated().contains(mode) != FailureMode.BENIGN.contains(mode))
                .map(mode -> (kept.tolerated().contains(mode) ? "also " : "no ") + name(mode))
                .collect(Collectors.joining(", "));
        return "| "
                + String.join(
                        " | ",
                        List.of(
                                "`" + protocol.name() + "`",
                                promises,
                                conditions.isEmpty() ? "any settings" : conditions,
                                failures))
                + " |\n";
    }

    private static String name(FailureMode mode) {
        return Spelling.of(mode).replace('-', ' ');
    }

    private static String causes(FailureMode mode) {
        return switch (mode) {
            case DELAY ->
                "`pause`, `gc`, `slow`, `delay`, `jam`, `hold`, `reorder`, `replay`, `bandwidth`; a `disk` that is slow or stalls";
            case LOSS ->
                "`partition`, `loss`, `bandwidth`, `corrupt` with a checksum, `failovers`; lossy links, a full `queue`";
            case DUPLICATION -> "`duplicate`, `replay`";
            case REORDERING ->
                "`reorder`, `hold`, `jam`, `replay`, `spare`; `fifo: false` for a protocol that relies on the order";
            case CRASH ->
                "`crash`, `restart`, `rolling-restart`, `upgrade`, `failovers`, `power-cut`; a full `disk`";
            case WRONG_CLOCKS ->
                "`clock`, `timeout`; `clocks` that drift or are off by more than their `uncertainty`; `versions` with other durations";
            case RECONFIGURATION -> "`membership`, `transfer`";
            case STORAGE_LOSS ->
                "a `disk` with `torn`, `lost`, `rollback` or `rot`; `power-cut`, or any crash with `buffer: process`, unless disks have `sync: always`";
            case CORRUPTION -> "`corrupt` with `undetected`";
            case TRAITORS -> "`byzantine`";
        };
    }

    private static String sets(StepRule rule) {
        return new TreeMap<>(Map.of(
                        "`LOG`",
                        StepRules.LOG,
                        "`PAXOS`",
                        StepRules.PAXOS,
                        "`RAFT`",
                        StepRules.RAFT))
                .entrySet().stream()
                        .filter(set -> set.getValue().rules().contains(rule))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
    }

    private static String needs(StepRule rule) {
        return switch (rule) {
            case TERMS_NEVER_FALL -> "`Role`";
            case PROMISES_NEVER_FALL -> "`Voted` or `Accepted` (`promised()`)";
            case ONE_VOTE_PER_TERM, ELECTED_BY_QUORUM -> "`Role`, `Voted`";
            case ELECTION_RESTRICTION -> "`Role`, `Voted`, `Append`";
            case COMMITTED_ON_QUORUM, COMMITTED_IN_OWN_TERM -> "`Append`, `Commit`";
            case ACKNOWLEDGED_ENTRIES_STAY -> "`Append` or `Accepted`, `Recover`";
            case TRUE_MATCH_INDEX -> "`Append`, `matchIndex()`";
            case READS_SEE_COMMITS -> "`Commit`, `Served`; right clocks";
            case READS_CONFIRMED_BY_QUORUM -> "`Role`, `Served`";
            case SAFE_RECONFIGURATION -> "`Append`, `voters()`";
            case CHOSEN_BY_QUORUM -> "`Accepted`, `Chosen`";
            case SAFE_PROPOSALS -> "`Accepted` (`promised()`)";
            case EXECUTED_ONCE -> "`Apply`";
            case ONE_STATE_PER_POSITION -> "`Apply` (`stateMachine()`)";
        };
    }
}
