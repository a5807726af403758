package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Histories as people post them in bug reports are judged as far as they can be, and no further.
 */
class PostedHistoriesTest {
    private static final Path SAMPLES = Path.of("src/test/resources/dev/anachron/histories/posted");

    private static final String STALE = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value nil}
            """;

    private static final String STALE_TRANSACTIONS = """
            {:process 0, :type :invoke, :value [[:append :x 1] [:append :y 1]]}
            {:process 0, :type :ok, :value [[:append :x 1] [:append :y 1]]}
            {:process 0, :type :invoke, :value [[:r :x nil]]}
            {:process 0, :type :ok, :value [[:r :x []]]}
            {:process 1, :type :invoke, :value [[:r :x nil]]}
            {:process 1, :type :ok, :value [[:r :x [1]]]}
            """;

    @TempDir
    private Path folder;

    private Ran check(String history, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), history);
        return Ran.of(Stream.concat(Stream.of("check", file.toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    private static String without(String what, String history) {
        String left = what.contains("invoke") ? history.replaceAll(".*:invoke.*\n", "") : history;
        return what.contains("process") ? left.replaceAll(":process \\d, ", "") : left;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        only-results.edn              | 1 | Invalid: serializability is violated.
        log-with-generator.log        | 0 | Valid: linearizability holds
        one-step-transactions.json    | 1 | read 7 twice in cart
        jsonl-set-add.jsonl           | 0 | Valid: nothing-lost holds.
        jsonl-field-in-capitals.jsonl | 2 | :2:98: unknown field 'Value'; did you mean 'value'?
        h-plume-spaces.txt            | 0 | Valid: strong session serializability holds.
        """)
    void theSamplesAreRead(String file, int code, String words) {
        Ran ran = Ran.of("check", SAMPLES.resolve(file).toString());
        assertThat(ran.out() + ran.err()).contains(words);
        assertThat(ran.code()).isEqualTo(code);
    }

    @ParameterizedTest(name = "without {0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        invoke         | serializable                | 0 | holds
        invoke         | strong-session-serializable | 1 | violated
        invoke         | strict-serializable         | 1 | violated
        process        | serializable                | 0 | holds
        process        | strong-session-serializable | 3 | has no :process
        process        | strict-serializable         | 1 | violated
        invoke process | serializable                | 0 | holds
        invoke process | strong-session-serializable | 3 | has no :process
        invoke process | strict-serializable         | 3 | which transactions returned before
        """)
    void transactionsAreJudgedByTheOrderThatIsKnown(
            String what, String level, int code, String words) throws IOException {
        Ran ran = check(without(what, STALE_TRANSACTIONS), "--level", level);
        assertThat(ran.unwrapped()).contains(words);
        assertThat(ran.code()).isEqualTo(code);
    }

    @ParameterizedTest(name = "without {0}, read by {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        invoke         | 1 | linearizable     | 3 | has no :invoke
        invoke         | 1 | safe             | 3 | has no :invoke
        invoke         | 1 | sequential       | 0 | holds
        invoke         | 0 | read-your-writes | 1 | violated
        invoke         | 0 | linearizable     | 1 | It includes sequential
        process        | 0 | linearizable     | 1 | violated
        process        | 0 | read-your-writes | 3 | has no :process
        invoke process | 0 | sequential       | 3 | has no :process
        """)
    void operationsAreJudgedByTheOrderThatIsKnown(
            String what, int reader, String level, int code, String words) throws IOException {
        Ran ran = check(
                without(what, STALE.replace(":process 1", ":process " + reader)), "--level", level);
        assertThat(ran.unwrapped()).contains(words);
        assertThat(ran.code()).isEqualTo(code);
    }

    @Test
    void realTimeCanShowThatAPromiseAboutSessionsHolds() throws IOException {
        assertThat(check(without("process", STALE_TRANSACTIONS.replace("[]", "[1]")))
                        .unwrapped())
                .doesNotContain("undecided");
        assertThat(check(without(
                                "process",
                                STALE.replace(
                                        ":ok, :f :read, :value nil", ":ok, :f :read, :value 1")))
                        .unwrapped())
                .doesNotContain("undecided");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        :write, :value 1       | :read, :value 1
        :write, :value [:k 1]  | :read, :value [:k 1]
        :add, :value 1         | :read, :value #{1}
        :add, :value 2         | :read, :value 2
        :append, :value 1      | :read, :value [1]
        :enqueue, :value 1     | :dequeue, :value 1
        """)
    void aResultMayComeBeforeItsCause(String change, String answer) throws IOException {
        Ran ran = check("{:process 1, :type :ok, :f " + answer + "}\n"
                + "{:process :nemesis, :type :info, :f :start}\n"
                + "{:process 0, :type :ok, :f " + change + "}\n");
        assertThat(ran.unwrapped()).contains("has no :invoke").doesNotContain("violated");
    }

    @Test
    void anEndWithoutAProcessBelongsToTheOperationThatItFits() throws IOException {
        assertThat(check("""
                {:type :invoke, :f :write, :value 1}
                {:type :invoke, :f :write, :value 2}
                {:type :ok, :f :write, :value 2}
                {:type :invoke, :f :read, :value nil}
                {:type :ok, :f :read, :value 2}
                {:type :fail, :f :write, :value 1}
                """).code()).isEqualTo(Exit.OK);
    }

    @Test
    void aRepeatedIndexLeavesTheOrderOfTheFile() throws IOException {
        Ran ran = check(
                STALE.replace(":invoke,", ":invoke, :index 1,").replace(":ok,", ":ok, :index 2,"));
        assertThat(ran.unwrapped())
                .contains("Line 3 repeats :index 1, so the order of the file counts.");
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
    }

    @Test
    void aHistoryMayBeDefinedInCode() throws IOException {
        Ran ran = check(
                "user=> (require '[elle.list-append :as a])\nuser=> (def h (h/history\n  #_=> ["
                        + STALE_TRANSACTIONS
                        + "]))\n(a/check {:consistency-models [:serializable]} h)\n");
        assertThat(ran.unwrapped())
                .contains("3 transactions", "strict serializability is violated");
    }

    @Test
    void theTestAtTheHeadOfALogMayBeLongOrAlone() throws IOException {
        String log = Files.readString(SAMPLES.resolve("log-with-generator.log"));
        String longer = log.replace(
                ":f :start}", ":f :start}" + "\n {:type :invoke, :f :read}".repeat(500));
        assertThat(check(longer).unwrapped()).contains("linearizability holds");
        assertThat(check(log.substring(log.indexOf('\n') + 1)).unwrapped())
                .contains("linearizability holds");
    }

    @Test
    void fieldsThatToolsAddAreAcceptedWithoutAWord() throws IOException {
        String more = STALE.replace(
                "}", ", :node \"n1\", :keys [1], :exception {}, :debug 1, :types 2, :from 3}");
        assertThat(check(more).unwrapped()).contains("violated").doesNotContain("field");
        assertThat(check("""
                {"process": 0, "client": "a", "type": "invoke", "f": "write", "value": 1}
                {"process": 0, "client": "a", "type": "ok", "f": "write", "value": 1}
                """).code()).isEqualTo(Exit.OK);
        assertThat(check(STALE.replace("}", ", :tiem 5}")).unwrapped())
                .contains("The field ':tiem' in line 1 is ignored; did you mean ':time'?");
    }

    @ParameterizedTest
    @CsvSource({
        "PL-3, serializable",
        ":PL-2.99, repeatable-read",
        "PL-2+, parallel-snapshot-isolation",
        "PL-SS, strict-serializable",
        ":strong-serializable, strict-serializable",
        "strong-session-PL-2, strong-session-read-committed",
        "strong-PL-1, strong-read-uncommitted"
    })
    void ellesNamesForLevelsAreAccepted(String name, String ours) throws IOException {
        assertThat(check(STALE_TRANSACTIONS, "--level", name).unwrapped())
                .contains(": " + SubjectNames.parse(ours).noun() + " ");
    }

    @Test
    void aLevelOfElleThatIsNotJudgedNamesAStrongerOne() throws IOException {
        assertThat(check(STALE_TRANSACTIONS, "--level", "PL-3U").err())
                .contains("it holds if serializable does");
    }

    @Test
    void theUnitOfTimeIsNamedAndCanBeSet() throws IOException {
        List<String> lines = new ArrayList<>();
        STALE.lines()
                .forEach(line ->
                        lines.add(line.replace("}", ", :time " + 250 * lines.size() + "}")));
        String timed = String.join("\n", lines);
        assertThat(check(timed).unwrapped()).contains("taken as nanoseconds; --time-unit");
        assertThat(check(timed, "--json").out()).contains("\"notes\"", "taken as nanoseconds");
        assertThat(check(timed, "--time-unit", "ms").unwrapped())
                .contains("taken as milliseconds", "at 0.500 s");
        assertThat(check(timed.replace(":time 500", ":time 500.25"), "--time-unit", "s")
                        .unwrapped())
                .contains("at 500.250 s");
        assertThat(check(timed.replace("750", "1700000000000"), "--time-unit", "s")
                        .err())
                .contains(":4:", "expected a smaller --time-unit");
        assertThat(check(STALE, "--time-unit", "ms").unwrapped())
                .contains("--time-unit has no effect");
        assertThat(check(timed, "--time-unit", "sm").code()).isEqualTo(2);
    }

    @Test
    void theVariantsThatWereNotJudgedAreNamed() {
        String result = folder.resolve("result").toString();
        Ran.of(
                "run",
                SAMPLES.resolve("two-variants.yaml").toString(),
                "--no-report",
                "--out",
                result);
        Ran first = Ran.of("check", result);
        assertThat(first.unwrapped())
                .contains("Not judged: local; add --variant local to judge it.");
        assertThat(first.code()).isEqualTo(Exit.OK);
        assertThat(Ran.of("check", result, "--json").out()).contains("Not judged: local");
        Ran other = Ran.of("check", result, "--variant", "local");
        assertThat(other.unwrapped()).doesNotContain("Not judged: ");
        assertThat(other.code()).isEqualTo(Exit.NOT_MET);
    }

    /** In this table a semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {:process 0 :type :invoke :f :read :time 5};{:process 0 :type :ok :f :read :value nil :time 4} | 0 | first in line 2, by up to 1ns; the order of the file was taken
            {:index 1 :process 0 :type :ok :f :read :value nil :time 4};{:index 0 :process 0 :type :invoke :f :read :time 5} | 0 | first in line 1, by up to 1ns; the order of :index was taken
            {:process 0 :type :ok :f :write :value 1 :time 5};{:process 1 :type :ok :f :write :value 2 :time 3};{:process 0 :type :ok :f :write :value 3 :time 4} | 3 | first in line 3
            INFO jepsen.util - 0 :invoke :write 1;INFO jepsen.util - 1 invoke read nil;INFO jepsen.util - 1 OK read nil;INFO end | 3 | 2 lines look like events and were passed over, the first in line 2
            INFO jepsen.util - 0 :invoke :write 1;INFO my.test - 0 :ok :write 1;INFO end | 3 | Line 2 looks like an event
            {:process 0 :type :invoke :f :write :value 1};INFO jepsen.util - 0 ok write 1 | 3 | Line 2 looks like an event
            INFO starting;INFO jepsen.util - 1 invoke read nil;INFO end | 2 | :2:1: this line is not an operation as Jepsen prints it
            {:proc 0 :type :ok :f :txn :value [[:w :x 1] [:w :y 1]]}       | 2 | unknown field ':proc'; did you mean ':process'?
            {:process-id 0 :type :ok :f :txn :value [[:w :x 1] [:w :y 1]]} | 2 | unknown field ':process-id'; did you mean ':process'?
            {:process 0 :type :invoke :f :write :k :x :value 1}            | 3 | The field ':k' in line 1 is ignored; did you mean ':key'?
            {:process 0 :type :invoke :f :write :v 1}                      | 2 | is :v meant to be it?
            T1: {:process 0 :type :invoke :f :write :value 1}              | 2 | :1:1: 'T1:' comes before the event
            {:process 0 :type :invoke :f :write :value 1};  T1: {:process 0 :type :ok :f :write :value 1} | 2 | :2:3: 'T1:' comes before the event
            """)
    void nothingIsPassedOverInSilence(String lines, int code, String words) throws IOException {
        Ran ran = check(lines.replace(';', '\n') + "\n");
        assertThat(ran.unwrapped() + ran.err()).contains(words);
        assertThat(ran.code()).isEqualTo(code);
    }
}
