package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.result.JsonLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any text gives a history or messages with their places, and what we write reads back equal. */
@Tag("long")
@net.jqwik.api.Tag("long")
class ReadersTest {
    private static final String SEED = "20261226";

    private static final List<String> GOOD = List.of("""
            {:index 0, :time 5, :process 0, :type :invoke, :f :cas, :value ["x" [nil "a"]]}
            {:index 1, :time 6, :process 0, :type :ok, :f :cas, :value ["x" [nil "a"]]}
            """, """
            (def h [{:type :ok, :value [[:append :a 7] [:r :b [7]]]} {:type :info, :value [[:w 1 2]]}])
            """, """
            [{"type": "invoke", "f": "add", "value": 1.0}, {"type": "ok", "f": "add", "value": 1}]
            """, """
            INFO  jepsen.util - 0\t:invoke\t:write\t#{1}
            INFO  jepsen.util - 0\t:info\t:write\t#{1}\ttimed out
            """, """
            {"client":"a","process":0,"f":"add","key":"x","argument":"5","invokedNanos":1,"returnedNanos":2,"outcome":"ok"}
            {"client":"b","process":1,"f":"read","key":"x","invokedNanos":3,"returnedNanos":4,"outcome":"ok","value":[5]}
            """, """
            w(1, 1, 0, 0)
            r(1,1,1,-1)
            """);

    @Provide
    Arbitrary<String> pieces() {
        return Arbitraries.of(
                "",
                "{",
                "}",
                "[",
                "]",
                "(",
                ")",
                "\"",
                "\\",
                "\\u",
                "#",
                "##",
                "#_",
                "#{",
                "#<",
                "#\"",
                "^",
                ":",
                ",",
                ";",
                " ",
                "\n",
                "\t",
                "nil",
                "null",
                "-",
                "0",
                "7",
                "1e999999999",
                "100e2147483647",
                "1.5",
                "99999999999999999999",
                ":ok",
                ":invoke",
                "&amp;",
                "\u200c",
                "\u2028",
                "\u0085",
                "\u001b[0m",
                "\0",
                "\ufeff",
                "“",
                "می",
                "😀",
                "jepsen.util 5",
                "INFO");
    }

    @Provide
    Arbitrary<String> texts() {
        return pieces().list().ofMaxSize(8).map(pieces -> String.join("", pieces));
    }

    @Provide
    Arbitrary<String> damaged() {
        return Arbitraries.of(GOOD)
                .flatMap(good -> Arbitraries.integers()
                        .between(0, good.length())
                        .flatMap(at -> Arbitraries.of(0, 1, 4, 1_000)
                                .flatMap(cut -> pieces().map(piece -> good.substring(0, at)
                                        + piece
                                        + good.substring(Math.min(good.length(), at + cut))))));
    }

    @Property(tries = 600, seed = SEED)
    void aDamagedHistoryIsReadOrRefusedWithItsPlace(@ForAll("damaged") String text)
            throws IOException {
        assertOrderly(text);
    }

    @Property(tries = 150, seed = SEED)
    void anyTextIsReadOrRefusedWithItsPlace(@ForAll("texts") String text) throws IOException {
        assertOrderly(text);
        assertOrderly("{:value " + text);
    }

    private static void assertOrderly(String text) throws IOException {
        try {
            inFile(text, file -> {
                ReadTransactions read = TransactionFile.read(
                        new Rereadable(file),
                        HistoryFile.As.IT_SAYS,
                        null,
                        TransactionFile.Single.NONE);
                return read != null ? read : HistoryFile.read(file, HistoryFile.As.IT_SAYS);
            });
        } catch (IllFormedHistoryException e) {
            assertThat(e.problems().get(0).line()).as(e.getMessage()).isPositive();
            assertThat(e.problems().get(0).column()).as(e.getMessage()).isPositive();
        }
    }

    @Property(tries = 100, seed = SEED)
    void aTextStaysWhatItWasInEveryFormat(@ForAll("texts") String some) throws Exception {
        String text = "0" + some;
        Value value = new Value.Text(text);
        String quoted = Value.Text.quoted(text);
        Operation write = operation(0, new Command.Write(text, value), Value.NIL);
        Operation read = operation(1, new Command.Read(text), value);
        String tuple = "[" + quoted + " " + quoted + "]";
        String lines = "0\t:invoke\t:write\t" + tuple + "\n0\t:ok\t:write\t" + tuple + "\n"
                + "1\t:invoke\t:read\t[" + quoted + " nil]\n1\t:ok\t:read\t" + tuple + "\n";
        String edn = lines.replaceAll(
                "(\\d)\t(\\S+)\t(\\S+)\t([^\n]*)", "{:process $1, :type $2, :f $3, :value $4}");
        String log = lines.replaceAll("(\\d\t:)", "INFO  jepsen.util - $1");
        for (String file : List.of(
                JsonLines.history(new History(List.of(write, read))).text(), edn, lines, log)) {
            List<Operation> back = history(file).operations();
            assertThat(back)
                    .as(file)
                    .extracting(Operation::command)
                    .containsExactly(write.command(), read.command());
            assertThat(back.get(1).value()).as(file).isEqualTo(value);
        }
    }

    @Property(tries = 50, seed = SEED)
    void plumesNumbersStayWhatTheyWere(
            @ForAll @LongRange(min = -999_999_999_999_999_999L, max = 999_999_999_999_999_999L)
                    long key,
            @ForAll @LongRange(min = 1, max = 999_999_999_999_999_999L) long value,
            @ForAll boolean spaces)
            throws Exception {
        String line = String.format(
                Locale.ROOT, spaces ? " w ( %d , %d,\t0, 0 ) \n" : "w(%d,%d,0,0)", key, value);
        Transactions read = inFile(
                        line,
                        file -> Objects.requireNonNull(TransactionFile.read(
                                new Rereadable(file),
                                HistoryFile.As.IT_SAYS,
                                null,
                                TransactionFile.Single.ALL)))
                .transactions();
        assertThat(read.keys().text(read.key(0))).isEqualTo(Long.toString(key));
        assertThat(read.values().text(read.value(0))).isEqualTo(Long.toString(value));
    }

    @Tag("brief")
    @Test
    void joinersInKeywordsAndZerosInNamesStay() throws Exception {
        History read = history("""
                {:process "01", :type :invoke, :f :write, :value :می\u200cرود}
                {:process "1", :type :invoke, :f :write, :value :میرود}
                """);
        assertThat(read.operation(0).command()).isNotEqualTo(read.operation(1).command());
    }

    @Tag("brief")
    @Test
    void arraysInJsonLinesAreWhatWasWrittenOrAppended() throws Exception {
        String lines = GOOD.get(4);
        assertThat(history(lines.replace("\"add\"", "\"write\"").replace("\"5\"", "\"[5]\""))
                        .operation(1)
                        .value())
                .isEqualTo(new Value.Listing(List.of(Value.of(5))));
        History texts = history(lines.replace("\"add\"", "\"append\"")
                .replace("\"5\"", "\"\\\"a\\\"\"")
                .replace("[5]", "[\"a\"]"));
        assertThat(texts.operation(0).command().appliedTo(Value.NIL))
                .isEqualTo(texts.operation(1).value());
    }

    private static Operation operation(int id, Command command, Value value) {
        return new Operation(
                id,
                new NodeId("c" + id),
                id,
                command,
                2L * id,
                2L * id + 1,
                Outcome.OK,
                value,
                Version.NONE,
                Version.NONE,
                null);
    }

    private static History history(String text) throws IOException, IllFormedHistoryException {
        return inFile(text, file -> HistoryFile.read(file, HistoryFile.As.IT_SAYS))
                .history();
    }

    private interface Reader<T> {
        T read(Path file) throws IllFormedHistoryException;
    }

    private static <T> T inFile(String text, Reader<T> reader)
            throws IOException, IllFormedHistoryException {
        Path file = Files.createTempFile("history", "");
        try {
            return reader.read(Files.writeString(file, text));
        } finally {
            Files.delete(file);
        }
    }
}
