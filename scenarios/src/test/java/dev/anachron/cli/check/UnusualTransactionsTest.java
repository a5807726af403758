package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of transactions whose keys, order or values are easily misread. */
class UnusualTransactionsTest {
    @TempDir
    private Path folder;

    private Ran check(String history, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), history);
        List<String> words = new ArrayList<>(List.of("check", file.toString()));
        words.addAll(List.of(more));
        return Ran.of(words.toArray(String[]::new));
    }

    /**
     * One transaction of process 0 after the other, as {@code f value} or {@code f begun => ended}.
     */
    private static String one(String... transactions) {
        StringBuilder all = new StringBuilder();
        for (String transaction : transactions) {
            String[] parts = transaction.split(" => ", 2);
            all.append("{:process 0, :type :invoke, :f :txn, :value " + parts[0] + "}\n");
            all.append(
                    "{:process 0, :type :ok, :f :txn, :value " + parts[parts.length - 1] + "}\n");
        }
        return all.toString();
    }

    @Test
    void keysOfDifferentTypesAreDifferentObjects() throws IOException {
        Ran ran = check(one(
                "[[:w :x 1] [:w \"x\" 2]]",
                "[[:r :x nil] [:r \"x\" nil]] => [[:r :x 1] [:r \"x\" 2]]",
                "[[:w nil 1] [:w \"nil\" 2]]",
                "[[:r nil nil] [:r \"nil\" nil]] => [[:r nil 1] [:r \"nil\" 2]]",
                "[[:w 12345678901 1] [:w \"12345678901\" 2]]",
                "[[:r 12345678901 nil] [:r \"12345678901\" nil]]"
                        + " => [[:r 12345678901 1] [:r \"12345678901\" 2]]"));
        assertThat(ran.unwrapped())
                .contains("on 6 objects", "Strongest that held: strict serializability.");
        assertThat(check(one("[[:w :x 1] [:w \"x\" 2]]", "[[:r \"x\" nil]] => [[:r \"x\" 1]]"))
                        .unwrapped())
                .contains("read \"x\" → 1, but no transaction wrote that");
    }

    @Test
    void valuesAndKeysAreComparedAsValues() throws IOException {
        Ran ran = check(
                one(
                        "[[:w {:a 1 :b 2} #{1 [2 {:x 1 :y 2}]}] [:append #{1 2} {:c 1.50 :d 1N}]]"
                                + " => [[:w {:b 2 :a 1} #{[2 {:y 2 :x 1}] 1}] [:append #{2 1} {:d 1 :c 1.5}]]",
                        "[[:r {:b 2, :a 1} nil] [:r #{1 2} nil]]"
                                + " => [[:r {:a 1 :b 2} #{[2 {:x 1 :y 2}] 1}] [:r #{2 1} [{:c 1.5 :d 1}]]]"));
        assertThat(ran.unwrapped())
                .contains("on 2 objects", "Strongest that held: strict serializability.");
        assertThat(check(one(
                                "[[:w :x {:a [1 2]}] [:w :y 1]]",
                                "[[:r :x nil]] => [[:r :x {:a [2 1]}]]"))
                        .unwrapped())
                .contains("no transaction wrote that");
        assertThat(check("""
                                {"process":0,"type":"invoke","f":"txn","value":[["w","k",{"a":1,"b":2}],["r","j",null]]}
                                {"process":0,"type":"ok","f":"txn","value":[["w","k",{"a":1,"b":2}],["r","j",null]]}
                                {"process":1,"type":"invoke","f":"txn","value":[["r","k"]]}
                                {"process":1,"type":"ok","f":"txn","value":[["r","k",{"b":2.0,"a":1}]]}
                                """).unwrapped()).contains("Strongest that held: strict serializability.");
    }

    @Test
    void aReadThatSucceededNeedsAValue() throws IOException {
        assertThat(check(one("[[:w 1 1] [:w 2 1]]", "[[:r 1] [:r 2]]")).err())
                .contains(
                        ":4:",
                        "found [:r 1]; expected [:r key value] with the value that was read");
    }

    @Test
    void theIdOfAWriteDoesNotExplainAnotherValue() throws IOException {
        String write = "[[:w :x 1]] :write-ids [7]";
        String read = "[[:r :x nil]] :write-ids [nil] => ";
        assertThat(check(one(write, read + "[[:r :x 1]] :write-ids [7]")).unwrapped())
                .contains("Strongest that held: strict serializability.");
        assertThat(check(one(write, read + "[[:r :x 2]] :write-ids [7]")).unwrapped())
                .contains("read x → 2, but no transaction wrote that");
        assertThat(check(one(write, read + "[[:r :x 1]]")).err())
                .contains(":4:", "expected :write-ids with an entry for each operation");
    }

    /** The reader answers first, and the writer never does. */
    @Test
    void aRegisterMayHoldAVector() throws IOException {
        Ran ran = check("""
                {:process 0, :type :invoke, :f :txn, :value [[:w :x [1 2]] [:w :y 1]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
                {:process 1, :type :ok, :f :txn, :value [[:r :x [1 2]] [:r :y 1]]}
                """);
        assertThat(ran.unwrapped())
                .contains(
                        "transactions on registers",
                        "Strongest that held: strict serializability.");
    }

    @Test
    void aKeyIsAListOrARegister() throws IOException {
        assertThat(check(one("[[:append :x 1] [:append :y 1]]", "[[:r :y nil] [:w :x 2]]"))
                        .err())
                .contains(":3:", "found :w; expected :append, since line 1 appends to :x");
        assertThat(check(one("[[:w :x 1] [:w :y 1]]", "[[:r :y nil] [:append :x 2]]"))
                        .err())
                .contains(":3:", "found :append; expected :w, since line 1 writes :x as a whole");
        assertThat(check(one(
                                "[[:append :x 1] [:append :y 1]]",
                                "[[:r :x nil] [:r :y nil]] => [[:r :x [1]] [:r :y 1]]"))
                        .err())
                .contains(":4:", "found 1", "expected the list");
    }

    @Test
    void theIndexOrdersTheEvents() throws IOException {
        String late = """
                {:index 2, :process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
                {:index 3, :process 1, :type :ok, :f :txn, :value [[:r :x 1] [:r :y 1]]}
                {:index 0, :process 0, :type :invoke, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                {:index 1, :process 0, :type :ok, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                """;
        assertThat(check(late).unwrapped())
                .contains("Strongest that held: strict serializability.");
        assertThat(check(late.replace(":index 2", ":index 3")).unwrapped())
                .contains("Line 2 repeats :index 3, so the order of the file counts.");
        assertThat(check(late.replaceAll(":index \\d, ", "")).unwrapped())
                .as("without an index the file has the order")
                .doesNotContain("Strongest that held: strict serializability.");
    }

    @Test
    void anEndBelongsToItsBeginning() throws IOException {
        String txn = one("[[:w :x 1] [:w :y 1]]");
        assertThat(check(txn.replaceAll("(?s)(:ok, :f) :txn", "$1 :tnx")).err())
                .contains(":2:", "ends a :tnx, but began a :txn in line 1");
        String bank = """
                {:process 0, :type :invoke, :f :tranfer, :value {:from 0, :to 1, :amount 3}}
                {:process 0, :type :ok, :f :tranfer, :value {:from 0, :to 1, :amount 3}}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value {0 7, 1 13}}
                """;
        assertThat(check(bank, "--model", "bank").err())
                .contains(":1:", "unknown :f :tranfer", "transfer");
        assertThat(check(bank.replace(":f :tranfer", ":ff :transfer"), "--model", "bank")
                        .err())
                .contains(":1:1: this has no :f; expected one", "is :ff meant to be it?");
    }

    @Test
    void everyEventNamesItsProcessAndType() throws IOException {
        String txn = one("[[:w :x 1] [:w :y 1]]");
        assertThat(check(txn.replaceFirst(":process 0, ", "")).err())
                .contains(":1:1: this has no :process; expected one");
        assertThat(check(txn.replaceFirst(":process", ":proces")).err().lines())
                .singleElement()
                .asString()
                .contains(":1:2: unknown field ':proces'; did you mean ':process'?");
        assertThat(check(txn.replace(":process 0", ":process [0]")).err())
                .contains(":1:11: process [0]; expected the number or the name of one");
        assertThat(check(txn.replaceFirst(":type", ":typ")).err())
                .contains(":1:14: unknown field ':typ'; did you mean ':type'?");
        assertThat(check(txn.replaceFirst(":ok", ":okay")).err())
                .contains(":2:20: unknown :type :okay; expected one of :invoke, :ok");
    }

    @Test
    void timesThatContradictTheOrderAreNamed() throws IOException {
        String history = """
                {:process 0, :time 900000000, :type :invoke, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                {:process 0, :time 1000000000, :type :ok, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                {:process 1, :time 0, :type :invoke, :f :txn, :value [[:r :x nil]]}
                {:process 1, :time 100000000, :type :ok, :f :txn, :value [[:r :x nil]]}
                """;
        assertThat(check(history).err()).contains(":4:1: by its :time, this happened long before");
        assertThat(check(history.replace(":time 100000000,", ":time 1100000000,"))
                        .unwrapped())
                .contains("first in line 3, by up to 1s; the order of the file was taken.");
        assertThat(check(history.replace(":time 0,", ":time 999000000,")
                                .replace(":time 100000000,", ":time 1100000000,"))
                        .unwrapped())
                .contains("first in line 3, by up to 1ms;");
    }

    @Test
    void aMissingBracketIsNamed() throws IOException {
        String txn = one("[[:w :x 1] [:w :y 1]]");
        assertThat(check(txn.replaceFirst("]]}", "]}")).err())
                .contains(":1:65: found '}'; expected ']' for what begins in column 45");
    }

    @Test
    void aBankWithoutReadsOrWithHugeBalancesIsNotJudged() throws IOException {
        assertThat(check("""
                        {:process 0, :type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 3}}
                        {:process 0, :type :ok, :f :transfer, :value {:from 0, :to 1, :amount 3}}
                        """).unwrapped()).contains("no-overdraft    holds, untested");
        assertThat(check("""
                        {:process 0, :type :invoke, :f :read, :value nil}
                        {:process 0, :type :ok, :f :read, :value {:a 9223372036854775808 :b 0}}
                        """).err())
                .contains("found 9223372036854775808; expected a whole number of 64 bits");
    }

    @Test
    void aBeginSaysWhatItDoes() throws IOException {
        String history = one("[[:w :x 1] [:w :y 1]]")
                + "{:process 0, :type :invoke, :f :txn}\n{:process 0, :type :fail, :f :txn}\n";
        assertThat(check(history).err()).contains(":3:", "no :value", "[:r key value]");
    }
}
