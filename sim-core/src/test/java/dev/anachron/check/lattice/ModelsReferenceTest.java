package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.txn.Isolation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Golden;
import dev.anachron.trace.Trace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/models.md} is made from the lattice and from the checkers, which must find
 * its examples as it says. {@code -Danachron.golden=rewrite} writes the page.
 */
class ModelsReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/models.md");

    /** A history that the model forbids, and one, as near as can be, that it allows. */
    private record Example(String model, String forbids, String allows) {}

    private static final List<Example> EXAMPLES = List.of(
            new Example(
                    "linearizable",
                    "c1 write x=1 [0,9]; c2 read x → nil [10,19]",
                    "c1 write x=1 [0,9]; c2 read x → nil [8,19]"),
            new Example(
                    "sequential",
                    "c1 write x=1 [0,9]; c2 write y=1 [0,9]; c1 read y → nil [10,19]; c2 read x → nil [10,19]",
                    "c1 write x=1 [0,9]; c2 write y=1 [0,9]; c1 read y → nil [10,19]; c2 read x → 1 [10,19]"),
            new Example(
                    "causal-convergence",
                    "c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 2 [10,19]; c2 read x → 1 [10,19]",
                    "c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 2 [10,19]; c2 read x → 2 [10,19]"),
            new Example(
                    "causal",
                    "c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 write y=2 [20,29]; c3 read y → 2 [30,39]; c3 read x → nil [40,49]",
                    "c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 2 [10,19]; c2 read x → 1 [10,19]"),
            new Example(
                    "pram",
                    "c1 write x=1 [0,9]; c1 write y=2 [10,19]; c2 read y → 2 [20,29]; c2 read x → nil [30,39]",
                    "c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 write y=2 [20,29]; c3 read y → 2 [30,39]; c3 read x → nil [40,49]"),
            new Example(
                    "read-your-writes",
                    "c1 write x=1 [0,9]; c1 read x → nil [10,19]",
                    "c1 write x=1 [0,9]; c2 read x → nil [10,19]"),
            new Example(
                    "monotonic-reads",
                    "c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 read x → nil [20,29]",
                    "c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c3 read x → nil [20,29]"),
            new Example(
                    "monotonic-writes",
                    "c1 write x=1 [0,9]; c1 write y=2 [10,19]; c2 read y → 2 [20,29]; c2 read x → nil [30,39]",
                    "c1 write x=1 [0,9]; c1 write y=2 [10,19]; c2 read x → nil [20,29]; c2 read y → 2 [30,39]"),
            new Example(
                    "writes-follow-reads",
                    "c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 write y=2 [20,29]; c3 read y → 2 [30,39]; c3 read x → nil [40,49]",
                    "c1 write x=1 [0,9]; c2 read x → nil [10,19]; c2 write y=2 [20,29]; c3 read y → 2 [30,39]; c3 read x → nil [40,49]"),
            new Example(
                    "consistent-prefix",
                    "c1 insert x=1 [0,9] v1@1; c2 insert x=2 [0,9] v2@1; c3 read x → {1} [10,19] v1@1; c4 read x → {2} [10,19] v2@1",
                    "c1 insert x=1 [0,9] v1@1; c2 insert x=2 [0,9] v2@1; c3 read x → {1} [10,19] v1@1; c4 read x → {1,2} [10,19] v2@1"),
            new Example(
                    "regular",
                    "c1 write x=1 [0,9]; c1 write x=2 [10,19]; c1 write x=3 [20,39]; c2 read x → 1 [25,35]",
                    "c1 write x=1 [0,9]; c1 write x=2 [10,19]; c1 write x=3 [20,39]; c2 read x → 2 [25,35]"),
            new Example(
                    "safe",
                    "c1 write x=1 [0,9]; c1 write x=2 [10,19]; c2 read x → 1 [25,35]",
                    "c1 write x=1 [0,9]; c1 write x=2 [10,19]; c1 write x=3 [20,39]; c2 read x → 1 [25,35]"),
            new Example(
                    "convergence",
                    "c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 1 [2000,2009]; c2 read x → 2 [2000,2009]",
                    "c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 1 [20,29]; c2 read x → 2 [20,29]"));

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageIsWhatTheCheckersFind() {
        write();
        Golden.assertMatches(PAGE, page.toString());
    }

    private void write() {
        page.append("""
                # Consistency models
                <!-- generated by a test; do not edit -->

                `expect:` and `anachron check` use these names. For each model this page has its promise, a history
                that it forbids and one that it allows. The examples are judged by the program when the page is made.

                ## Which implies which

                Each model implies those below it. `causal-convergence` also implies the four session guarantees
                (`read-your-writes`, `monotonic-reads`, `monotonic-writes`, `writes-follow-reads`).

                ```
                """);
        Lattice.MAP.drawn().values().forEach(this::line);
        page.append("""
                ```

                Verdicts never contradict this map: a linearizable history keeps every promise.

                Availability under partitions is given for reads and writes together. Any replica can answer the
                reads of `consistent-prefix`, but its writes need one order, so some clients wait during a partition.

                ## How histories are judged

                A *view* of a session is an order of its own operations and of the changes of all sessions in which
                every read returns what the changes before it produce. A model says which orders are allowed. How
                certain a verdict is depends on what is known:

                - **A session's order.** One operation precedes another of its client if it was answered before the other
                  began, on whichever connection. Overlapping operations have no order. One view must explain them all.
                - **The order of changes.** `sequential`, `causal-convergence`, `causal` and `pram` ask for some order
                  of changes. An answer breaks them only if no allowed order explains it.
                - **The store's order.** The session guarantees of Terry and others are also promises about the order in
                  which the store itself keeps the changes of an object. In a run of Anachron, versions tell it: the
                  position in the log or, without a leader, the number by which the newest change wins. The examples below
                  call it *the store's number* of a change. A wrong clock can give a later change the smaller number;
                  this breaks `monotonic-writes` if one client made both changes, and `writes-follow-reads` if the client
                  had read the first one. A store that breaks a guarantee breaks every model that implies it, except
                  `linearizable`, which is about answers alone; if that holds, the guarantees hold, too. Without
                  versions, only the changes that one session made to an object are certain to be in order.
                - **Never seen without its predecessors.** `monotonic-writes` and `writes-follow-reads` demand an order of
                  changes, and also that the later change is never seen without the earlier one. Once a client has seen the
                  later one, by a read, a successful compare-and-set or a `dequeue`, its reads of other objects must
                  include the earlier one, or return something newer. It does not matter which replicas or shards
                  answer. A client that only loses sight of a change in the same object breaks `monotonic-reads` instead.
                  The verdict is `undecided` if ambiguous answers may hide a violation, or if a long history has
                  thousands of clients that read several objects.
                - **Later changes.** A client's own later change never explains its read: a read that needs one breaks
                  the session guarantees. Another client's later change, such as a removal, can explain it, since they
                  ignore real time between clients.
                - **Older than a write.** What a client had read of a register or a set's item before it wrote is older
                  than what it wrote. If it reads that again, `read-your-writes` is broken.
                - **Which change a read saw** follows from its answer. In a register the value tells it, if every value is
                  written once. A list, a text or a set to which things are only added, and nothing twice, tells it
                  completely: the read comes after everything that it shows and before everything that it lacks, and a
                  list also shows the order (Kingsbury and Alvaro, Elle, 2020). A violation is then a cycle.
                - **Ambiguous answers.** Several writes may have written the value, or a refused compare-and-set only
                  tells what the value was not. A violation counts if it follows from every possible answer. Otherwise
                  the checker searches for an allowed order, with a budget and in histories of up to 20,000 operations:
                  an order proves that the promise held, and the certainty that none exists proves that it broke.
                  `causal`, `causal-convergence` and `writes-follow-reads` depend on who saw which change. They hold if
                  they hold for the orders found, or if a stronger model holds. Everything else is `undecided`, with the
                  reason.
                - **Unknown outcomes.** A change of unknown outcome happened if a read saw it. It comes after everything
                  that its client had done before, but not necessarily before its client's next operation.
                - **Answers of changes.** A compare-and-set that succeeded is a change and a read of the expected value.
                  The session guarantees and `consistent-prefix` are promises about reads, so the answer of a change (a
                  compare-and-set, an addition, a `dequeue`) does not break them. But in a run, a refused compare-and-set
                  that found an older version can break `read-your-writes`.
                - **Equal values.** A read that returns what its client knew breaks no promise, whichever version it has.
                  Nil equals an empty set, list or text. It equals a counter's 0 only while no addition is due, and if no client deletes the counter.
                - **Values that were never written.** A read of a register that returns one breaks every model except
                  `convergence`, which only compares reads, and `safe`, if a write overlaps the read.
                - **Eventual consistency.** Vogels demands that in the end all reads return the last value. `convergence`
                  is the part that they agree, so it can hold in a store that loses changes. `durability`, and for
                  registers `safe`, cover the rest.
                - **A prefix of several objects.** `consistent-prefix` judges each read by itself, and a read has one
                  object. For several objects that a transaction reads together, the name means the isolation level
                  `strong-session-prefix`. Plain `prefix` ignores the order of a client's own transactions.
                - **Other objects.** Reads of counters, of queues, and of sets with removals do not tell which changes
                  they saw, and an addition that returns the sum is a read, too. In a run, versions tell, and the session guarantees follow them. The other models ask for
                  more: the store's order must also give every answer, and it does not if an addition was lost or made
                  twice. Then, and in a history without versions, the checker searches for an order, for the models
                  that need nothing else. In another session's view, a `dequeue` takes the item that is first
                  there (any item, if the queue is unordered), even if it returned nothing: two clients that take the same item break `sequential`, but not `pram`. `regular` and `safe`
                  are promises about registers only.
                - **Sets and lists with additions only.** `consistent-prefix` compares reads, in runs, too: of any two
                  reads, one must be a beginning of the other. Under `causal-convergence` a read shows everything that
                  its session knows, new items are at the end of the list, and the session guarantees must hold, too.
                  A single read that shows another client's second item without its first breaks `monotonic-writes`,
                  but no other session guarantee.
                - **Duplicates.** A change that was sent twice and executed twice takes effect twice, for
                  `monotonic-writes`.

                For example, `c1` writes x=1 and then x=2, and `c2` reads 2 and then 1. The second read is older than the
                first, so `monotonic-reads` is violated. If `c3` also wrote x=1, `c2` may have read that write, and the
                promise holds.

                An [*untested*](verdicts.md#untested) model holds, but no single older answer would have broken it: a
                history without a second read keeps `monotonic-reads` and says nothing about the store.
                """);
        EXAMPLES.forEach(this::model);
        besideTheMap();
        isolation();
    }

    private void isolation() {
        page.append("""

                ## Isolation levels

                `anachron check` judges transactions by these levels.

                ```
                """);
        Isolation.USUAL.drawn().values().forEach(this::line);
        line("```");
        line("");
        page.append("""
                A level is broken by a value that was never committed, or by a cycle of transactions in which each has to
                come before the next. There are three reasons for one transaction to come before another: the other
                *overwrote* its write (ww), the other *read* its write (wr), or it *missed* the other's write (rw).

                """);
        line("| level | promise | forbidden cycles | source |");
        line("|---|---|---|---|");
        for (Level level : Isolation.USUAL.levels()) {
            Isolation isolation = Isolation.of(level.promise());
            line("| `" + level.promise().key() + "` | " + isolation.definition() + " | "
                    + isolation.forbids().text() + " | " + level.source() + " |");
        }
        line("");
        page.append("""
                A transaction *reads from* the one that wrote the version it saw. For a list, that is the one that appended the
                last element, and not those that appended the elements before it.

                Every other level also has a `strong-session-` and a `strong-` variant, such as `strong-read-committed`.
                Plain levels ignore time: a store whose readers always see its empty first state is serializable. If each
                transaction has one operation, `strict-serializable` is the same as `linearizable`. Without reads by a
                condition, `repeatable-read` is the same as `serializable`. Databases use these names differently: the
                repeatable read of PostgreSQL and the serializable of Oracle are snapshot isolation.
                """);
    }

    private void besideTheMap() {
        page.append("""

                ## Other promises

                Each of these can be broken almost alone:

                | promise | run that breaks it | also broken |
                |---|---|---|
                | `durability` | `anachron run broken-promises --variant durability` | nothing, as no client reads the lost write |
                | `mutual-exclusion` | `anachron run gc-pause-lock --variant fencing-late-first-write` | nothing |
                | `token-order` (fencing) | `anachron run gc-pause-lock --variant no-fencing` | always `mutual-exclusion`: a write with an older token is taken after the lock was given to another client |
                | greatest age of a value (`delta`) | `anachron run broken-promises --variant staleness-in-time` | `safe` and the models that imply it; `k` stays 2 |
                | greatest number of missed versions (`k`) | `anachron run broken-promises --variant staleness-in-versions` | `safe` and the models that imply it; `delta` stays small |

                The run above that breaks `causal-convergence` without `causal` has logs that have diverged; that also
                breaks `leader-completeness` and `state-machine-safety`. If a log has the changes of a client in the wrong
                order, `monotonic-writes` and `consistent-prefix` break together. The run above breaks only the first,
                because the late change had arrived in time elsewhere.
                """);
    }

    private void model(Example example) {
        Level level = Lattice.MAP.level(Promise.named(example.model()).orElseThrow());
        line("");
        line("## " + example.model());
        line("");
        line(checker(example.model()).map(Checker::definition).orElse("") + " (" + level.source()
                + "; availability under partitions: " + level.availability().text() + "; "
                + (level.local() ? "local: judged object by object" : "about all objects together")
                + ".)");
        history("Forbidden:", example.model(), example.forbids(), Status.INVALID);
        history("Allowed:", example.model(), example.allows(), Status.VALID);
        line("");
        line(
                "See it broken, and nothing but what implies it: `anachron run broken-promises --variant "
                        + example.model() + "`.");
    }

    private void history(String title, String model, String text, Status expected) {
        Verdict verdict = checker(model)
                .orElseThrow()
                .check(new Dossier(
                        HistoryText.parse(text.replace(";", "\n")), new Trace(List.of(), "")));
        assertThat(verdict.status()).as(model + " " + title + " " + text).isEqualTo(expected);
        line("");
        line(title);
        line("");
        line("```");
        for (Operation operation : HistoryText.parse(text.replace(";", "\n")).operations()) {
            line(operation.text() + "   from " + operation.invokedNanos() / 1_000_000 + " to "
                    + operation.returnedNanos() / 1_000_000 + " ms"
                    + (operation.version().position() == 0 || !text.contains("@")
                            ? ""
                            : "; the store's number " + operation.version().position()));
        }
        line("```");
        if (expected == Status.INVALID) {
            line("");
            line("> " + verdict.reason());
        }
    }

    private static Optional<Checker> checker(String name) {
        return Checkers.GENERAL.stream()
                .filter(checker -> checker.promise().key().equals(name))
                .findFirst();
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
