package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What {@code check} says of histories that are only made for it; the transcripts have the usual
 * ones.
 */
class CheckTest {
    private static final String STALE = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value nil}
            """;

    @TempDir
    private Path folder;

    private Ran check(String history, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), history);
        String[] words = new String[more.length + 2];
        words[0] = "check";
        words[1] = file.toString();
        System.arraycopy(more, 0, words, 2, more.length);
        return Ran.of(words);
    }

    /**
     * A history is read twice, but a pipe has its content only once. Windows has no {@code mkfifo}.
     */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPipeIsJudgedLikeAFile() throws Exception {
        Ran ofFile = check(STALE);
        Path history = folder.resolve("history");
        Files.move(history, folder.resolve("saved"));
        assertThat(new ProcessBuilder("mkfifo", history.toString()).start().waitFor())
                .isZero();
        new ProcessBuilder("cp", "saved", "history").directory(folder.toFile()).start();

        Ran ofPipe = Ran.of("check", history.toString());

        assertThat(ofPipe.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ofPipe.out()).isEqualTo(ofFile.out());
    }

    @Test
    void aReplyWithoutItsQuestionBreaksWritesFollowReads() throws IOException {
        Ran ran = check("""
                {:process 0, :type :invoke, :f :write, :value [:question 1]}
                {:process 0, :type :ok, :f :write, :value [:question 1]}
                {:process 1, :type :invoke, :f :read, :value [:question nil]}
                {:process 1, :type :ok, :f :read, :value [:question 1]}
                {:process 1, :type :invoke, :f :write, :value [:answer 2]}
                {:process 1, :type :ok, :f :write, :value [:answer 2]}
                {:process 2, :type :invoke, :f :read, :value [:answer nil]}
                {:process 2, :type :ok, :f :read, :value [:answer 2]}
                {:process 2, :type :invoke, :f :read, :value [:question nil]}
                {:process 2, :type :ok, :f :read, :value [:question nil]}
                """, "--level", "writes-follow-reads");
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.unwrapped()).contains("line 1 ", "line 3 ", "line 5 ", "line 7 ", "line 9 ");
    }

    @Test
    void nobodysTextCommandsTheTerminal() throws IOException {
        Ran ran = check(STALE.replace(":value 1", ":value \"\\u001b[31mred\\u0007\""));
        assertThat(ran.unwrapped())
                .contains("p0 write x=\"\\u001b[31mred\\u0007\"")
                .doesNotContain("\u001b", "\u0007");
        Ran bad = check(STALE.replaceFirst(":read", ":re\u0007ad"));
        assertThat(bad.err()).contains("unknown :f :re\\u0007ad").doesNotContain("\u0007");
    }

    /** What stands for the beginning is no operation of anybody. */
    @Test
    void theBeginningIsNotCounted() throws IOException {
        String counted = "2 operations of 2 processes on 1 object";
        assertThat(check(STALE, "--initial", "1").unwrapped()).contains(counted);
        String unwritten = STALE.substring(STALE.indexOf("{:process 1"));
        assertThat(check(unwritten, "--initial", "5").out())
                .contains(
                        "1 operation of 1 process on 1 object", "  at first    initial write x=5");
        assertThat(check(STALE, "--initial", "1", "--json").out()).contains("\"invoked\" : 2");
    }

    @Test
    void whatHeldUntestedIsValidButNotAmongTheStrongest() throws IOException {
        Ran ran = check("""
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                """);
        assertThat(ran.code()).isZero();
        assertThat(ran.unwrapped())
                .startsWith("Valid: linearizability holds, untested.")
                .contains("untested: it held", "Strongest that held: none that was tested.");
    }

    @Test
    void aPromiseAboutRegistersIsNotJudgedOfAnythingElse() throws IOException {
        String set = STALE.replace(":write", ":add")
                .replace(":ok, :f :read, :value nil", ":ok, :f :read, :value #{}");
        Ran ran = check(set, "--level", "regular");
        assertThat(ran.code()).isEqualTo(Exit.UNDECIDED);
        assertThat(ran.unwrapped()).contains("regular  not judged", "a promise about registers");
        assertThat(check(set).unwrapped())
                .contains("linearizability violated", "safe                    not judged");
    }

    @Test
    void whatFollowsIsSaidToFollow() throws IOException {
        assertThat(check(STALE).unwrapped())
                .contains("regular semantics violated, too, since it implies safe semantics.")
                .contains("p1 read x → nil at 0.002 s, but p0's write x=1");
    }

    @Test
    void aReadOfWhatFailedSaysSo() throws IOException {
        Ran ran = check("""
                {:process 2 :type :invoke :f :write :value 7}
                {:process 2 :type :fail :f :write :value 7}
                {:process 1 :type :invoke :f :read :value nil}
                {:process 1 :type :ok :f :read :value 7}
                """, "--level", "regular");
        assertThat(ran.unwrapped()).contains("but the write of 7 had failed.");
    }

    /** Only a value that no operation of the file can have made may be the initial one. */
    @Test
    void anAppendThatFailedIsNotTakenForTheBeginning() throws IOException {
        String list = """
                {:process 0, :type :invoke, :f :append, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 0, :type :fail, :f :append, :value 1}
                {:process 1, :type :ok, :f :read, :value [1]}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value []}
                """;
        assertThat(check(list).unwrapped())
                .contains("append x=1, which failed.")
                .doesNotContain("--initial");
        assertThat(check(list.replace(":fail", ":info")).unwrapped())
                .contains("linearizability violated")
                .doesNotContain("--initial", "which failed");
        assertThat(check(list.replace("[1]", "[2]").replace("[]", "[2]")).unwrapped())
                .contains("say --initial '[ 2 ]'");
    }

    @Test
    void withoutAWriteAfterAReadEqualValuesLeaveNoDoubt() throws IOException {
        Ran ran = check("""
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process 1 :type :invoke :f :read :value nil}
                {:process 1 :type :ok :f :read :value 1}
                {:process 1 :type :invoke :f :read :value nil}
                {:process 1 :type :ok :f :read :value nil}
                """, "--level", "writes-follow-reads");
        assertThat(ran.out() + ran.err()).contains("writes-follow-reads holds, untested");
    }

    @Test
    void whatWasNotJudgedIsNotAmongTheStrongest() throws IOException {
        Ran ran = check("""
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process 1 :type :invoke :f :cas :value [1 2]}
                {:process 1 :type :ok :f :cas :value [1 2]}
                {:process 2 :type :invoke :f :cas :value [1 3]}
                {:process 2 :type :ok :f :cas :value [1 3]}
                """);
        assertThat(ran.out())
                .startsWith("Invalid: linearizability is violated.")
                .contains("regular                    not judged")
                .doesNotContainPattern("Strongest that held: .*(regular|safe)");
        assertThat(ran.unwrapped()).contains("p2 cas x=[1 3] → true, which found p0's write x=1");
    }

    @Test
    void aLockIsAcquiredAndReleased() throws IOException {
        Ran ran = check("""
                {:process 0, :type :invoke, :f :acquire, :value nil}
                {:process 0, :type :ok, :f :acquire, :value nil}
                {:process 11, :type :invoke, :f :acquire, :value nil}
                {:process 11, :type :ok, :f :acquire, :value nil}
                {:process 0, :type :invoke, :f :release, :value nil}
                {:process 0, :type :ok, :f :release, :value nil}
                """);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.unwrapped())
                .contains("p11 acquire x")
                .doesNotContain("put-if-absent", "delete x", "deleting");
    }

    @Test
    void itPrintsTheVerdictTheMapAndTheProof() throws IOException {
        Ran ran = check("""
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok,     :f :write, :value 1}
                {:process 1, :type :invoke, :f :read,  :value nil}
                {:process 1, :type :ok,     :f :read,  :value 1}
                {:process 1, :type :invoke, :f :read,  :value nil}
                {:process 1, :type :ok,     :f :read,  :value nil}
                """);
        assertThat(ran.out().replace(folder + "/history", "history.edn")).isEqualTo("""
                Invalid: linearizability is violated.
                history.edn:
                  as Jepsen writes it, register, 3 operations of 2 processes on 1 object; 0 of
                  unknown outcome, 0 failed
                It does not say when; its events are a millisecond apart here.

                  linearizable                  violated
                  ├─ sequential                 violated
                  │  ├─ causal                  violated
                  │  │  ├─ pram                 violated
                  │  │  │  ├─ monotonic-reads   violated
                  │  │  │  ├─ monotonic-writes  holds, untested
                  │  │  │  └─ read-your-writes  holds, untested
                  │  │  └─ writes-follow-reads  holds, untested
                  │  ├─ causal-convergence      violated
                  │  └─ consistent-prefix       holds, untested
                  ├─ regular                    violated
                  │  └─ safe                    violated
                  └─ convergence                holds, untested

                untested: it held, but so it would with an older value in any one answer, as in
                a history without reads. --json says of each model what was missing.

                Strongest that held: none that was tested.

                linearizability, safe semantics violated: p1 read x → nil at 0.004 s, but p0's
                write x=1 had already been acknowledged at 0.001 s.
                  line 1      p0 write x=1, from 0.000 s to 0.001 s
                  line 5      p1 read x → nil, from 0.004 s to 0.005 s

                monotonic-reads violated: p1 read x → nil at 0.004 s, after p1 read x → 1 at
                0.003 s.
                  line 3      p1 read x → 1, from 0.002 s to 0.003 s
                  line 5      p1 read x → nil, from 0.004 s to 0.005 s

                causal consistency, causal-convergence, PRAM consistency, sequential consistency
                violated, too, since each implies monotonic-reads.
                regular semantics violated, too, since it implies safe semantics.
                """);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
    }

    /** Process 1 reads first, and process 0 last. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        []  | true  | Invalid: nothing-lost is violated. | a final read does not have it
        [1] | true  | Valid: nothing-lost holds.         | every final read has the only element
        []  | false | Valid: nothing-lost holds.         | came back
        """)
    void everyFinalReadCounts(String first, boolean marked, String verdict, String reason)
            throws IOException {
        Ran ran = check("""
            {:process 0, :type :invoke, :f :broadcast, :value 1}
            {:process 0, :type :ok, :f :broadcast, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil, :final? %s}
            {:process 0, :type :invoke, :f :read, :value nil, :final? true}
            {:process 1, :type :ok, :f :read, :value %s}
            {:process 0, :type :ok, :f :read, :value [1]}
            """.formatted(marked, first));
        assertThat(ran.unwrapped()).startsWith(verdict).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | Valid: unique-ids holds.         | Strongest that held: linearizability.
        1 | Invalid: unique-ids is violated. | The id 1 was given twice, to p0 and to p1.
        """)
    void twoIdsAreATest(int second, String verdict, String reason) throws IOException {
        Ran ran = check("""
            {:process 0, :type :invoke, :f :generate, :value nil}
            {:process 0, :type :ok, :f :generate, :value 1}
            {:process 1, :type :invoke, :f :generate, :value nil}
            {:process 1, :type :ok, :f :generate, :value %d}
            """.formatted(second));
        assertThat(ran.unwrapped()).startsWith(verdict).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"consistent-prefix, nil, 1, 1", "consistent-prefix, 1, nil, 0", "prefix, nil, 1, 0"
    })
    void aConsistentPrefixHasTheOrderOfItsClient(String level, String a, String b, int code)
            throws IOException {
        String history = """
            {:process 0, :type :invoke, :f :txn, :value [[:w "a" 1]]}
            {:process 0, :type :ok, :f :txn, :value [[:w "a" 1]]}
            {:process 0, :type :invoke, :f :txn, :value [[:w "b" 1]]}
            {:process 0, :type :ok, :f :txn, :value [[:w "b" 1]]}
            {:process 1, :type :invoke, :f :txn, :value [[:r "a" nil] [:r "b" nil]]}
            {:process 1, :type :ok, :f :txn, :value [[:r "a" %s] [:r "b" %s]]}
            """.formatted(a, b);
        assertThat(check(history, "--level", level).code()).isEqualTo(code);
    }
}
